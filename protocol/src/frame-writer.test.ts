import { expect, test } from "vitest";
import {
  type Command,
  CommandType,
  encodeEntryHead,
  encodeFrame,
  FrameWriter,
  MessageFrameWriter,
  ServerError,
} from "./index.ts";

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

test("the heads of messages that share a buffer have the bytes of a command and an entry's head", () => {
  const writer = new MessageFrameWriter();
  const payload = Uint8Array.of(1, 2, 3);
  const heads = Array.from({ length: 300 }, (_, sequenceId) => {
    const command = { type: CommandType.SEND, body: { producerId: 1, sequenceId } };
    const partitionKey = "é".repeat(sequenceId % 100 === 50 ? 10_000 : sequenceId);
    const metadata = { producerName: "p", sequenceId, publishTime: 1, partitionKey };
    const entry = encodeEntryHead(metadata, payload);
    const expected = hex(encodeFrame(command, entry.length + payload.length)) + hex(entry);
    return { written: writer.encode(command, metadata, payload), expected };
  });
  expect(heads.map(({ written }) => hex(written))).toEqual(heads.map(({ expected }) => expected));
});
