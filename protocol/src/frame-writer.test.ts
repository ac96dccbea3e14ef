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
  const entryOf = (size) => new Uint8Array(size).fill(size);
  const groups = commands.flatMap((command, size) => {
    writer.add(command, size);
    writer.addEntry(entryOf(size));
    return writer.isFull || size % 10 === 9 ? [writer.flush()] : [];
  });
  const expected = commands.flatMap((command, size) => [encodeFrame(command, size), entryOf(size)]);
  expect(groups.map(hex).join("")).toBe(expected.map(hex).join(""));
  expect(writer.isEmpty).toBe(true);
});

test("a command that cannot be encoded leaves no bytes among the others", () => {
  const writer = new FrameWriter();
  const success = { type: CommandType.SUCCESS, body: { requestId: 1 } };
  writer.add(success);
  expect(() => writer.add({ type: CommandType.ERROR, body: { requestId: 1, error: 0 } })).toThrow();
  writer.add(success);
  expect(hex(writer.flush())).toBe(hex(encodeFrame(success)).repeat(2));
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
