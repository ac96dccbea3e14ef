import { expect, test } from "vitest";
import { type Command, CommandType, encodeFrame, FrameWriter, ServerError } from "./index.ts";

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");

test("frames that share a buffer have the same bytes as single frames", () => {
  const writer = new FrameWriter();
  const commands = Array.from({ length: 300 }, (_, requestId): Command => {
    const message = "é".repeat(requestId % 100 === 50 ? 10_000 : requestId);
    return { type: CommandType.ERROR, body: { requestId, error: ServerError.UnknownError, message } };
  });
  const frames = commands.map((command, entrySize) => writer.encode(command, entrySize));
  expect(frames.map(hex)).toEqual(commands.map(encodeFrame).map(hex));
});
