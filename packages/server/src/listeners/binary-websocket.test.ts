import { CommandType, encodeAcceptance, encodeFrame, encodeOffer } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/runtime";
import { expect, it, vi } from "vitest";
import { BinaryWebSocket } from "./binary-websocket.ts";

const CONNECT = { type: CommandType.CONNECT, body: { clientVersion: "test" } };
const CONNECTED = encodeFrame({ type: CommandType.CONNECTED, body: { serverVersion: "test" } });
const offer = (...topics) => encodeOffer(CONNECT, { topics, schemas: [] });
const hex = (...pieces) => Buffer.concat(pieces).toString("hex");
const settle = () => new ManualClock().settle();

/** Accepts a WebSocket whose client has sent a first message. */
function accept(first) {
  const sent = [];
  const received = [];
  const socket = {
    hasRoom: true,
    queuedBytes: 100,
    write: (head, body = new Uint8Array()) => sent.push(hex(head, body)) > 0 && socket.hasRoom,
    setSink: (sink) => Object.assign(socket, { events: sink }),
    writeText: vi.fn(() => true),
    pause: vi.fn(),
    resume: vi.fn(),
    close: (status) => sent.push(status),
    destroy: (error) => sent.push(error),
  };
  const sink = { onData: (bytes) => received.push(hex(bytes)), onDrain: vi.fn(), onClose: vi.fn() };
  const channel = new BinaryWebSocket(socket);
  channel.setSink(sink);
  socket.events.onData(first);
  return { channel, socket, sink, sent, received };
}

it("sends each frame in a message of its own, unless the first message has an offer", () => {
  const { channel, socket, sent, received } = accept(encodeFrame(CONNECT));
  socket.events.onData(offer("t"));
  channel.write(Uint8Array.of(1), Uint8Array.of(2));
  channel.write(Uint8Array.of(3));
  socket.events.onDrain();
  expect([channel.isExtended, channel.queuedBytes, sent]).toEqual([false, 100, ["0102", "03"]]);
  expect(received).toEqual([hex(encodeFrame(CONNECT)), hex(offer("t"))]);
});

it("accepts an offer before it sends anything else, and joins frames", async () => {
  const { channel, sent, received } = accept(offer());
  channel.write(CONNECTED);
  expect([channel.isExtended, channel.queuedBytes]).toEqual([true, 100 + encodeAcceptance().length + CONNECTED.length]);
  await settle();
  expect([sent, received]).toEqual([[hex(encodeAcceptance(), CONNECTED)], [hex(offer())]]);
});

it("has room again once a full socket has drained", async () => {
  const { channel, socket, sink } = accept(offer());
  socket.hasRoom = false;
  await settle();
  const answers = [channel.write(CONNECTED)];
  sink.onDrain.mockImplementation(() => answers.push(channel.write(CONNECTED)));
  socket.events.onDrain();
  expect(answers).toEqual([false, true]);
});

it.each([
  ["close", { code: 1001 }],
  ["destroy", new Error("broken")],
])("sends the joined frames before %s", (end, reason) => {
  const { channel, sent } = accept(offer());
  channel[end](reason);
  expect(sent).toEqual([hex(encodeAcceptance()), reason]);
});

it("makes the early requests after the write of each answer, wherever its frame is split", async () => {
  const { channel, received } = accept(offer("t"));
  channel.write(CONNECTED.subarray(0, 5), CONNECTED.subarray(5));
  expect(received).toHaveLength(1);
  await settle();
  channel.write(encodeFrame({ type: CommandType.PARTITIONED_METADATA_RESPONSE, body: { requestId: 0 } }));
  await settle();
  const requests = [
    { type: CommandType.PARTITIONED_METADATA, body: { topic: "t", requestId: 0, metadataAutoCreationEnabled: true } },
    { type: CommandType.LOOKUP, body: { topic: "t", requestId: 2 } },
  ];
  expect(received.slice(1)).toEqual(requests.map((request) => hex(encodeFrame(request))));
});

it("makes no early request once the socket has closed", async () => {
  const { channel, socket, sink, received } = accept(offer("t"));
  const error = new Error("reset");
  channel.write(CONNECTED);
  socket.events.onClose(error);
  await settle();
  expect([received.length, sink.onClose.mock.calls]).toEqual([1, [[error]]]);
});

it("passes on an invalid frame, and then makes no early request", async () => {
  const { channel, sent, received } = accept(offer("t"));
  const invalid = Uint8Array.of(0, 0, 0, 5, 0, 0, 0, 9, 0);
  channel.write(invalid);
  channel.write(CONNECTED);
  await settle();
  expect([sent, received.length]).toEqual([[hex(encodeAcceptance(), invalid, CONNECTED)], 1]);
});

it("passes on texts, pauses and progress", () => {
  const { channel, socket, sink } = accept(offer());
  expect([channel.writeText("x"), socket.writeText.mock.calls]).toEqual([true, [["x"]]]);
  channel.pause();
  expect([socket.pause.mock.calls.length, socket.resume.mock.calls.length]).toEqual([1, 0]);
  channel.resume();
  expect(socket.resume).toHaveBeenCalledOnce();
  socket.events.onProgress();
  sink.onProgress = vi.fn();
  socket.events.onProgress();
  expect(sink.onProgress).toHaveBeenCalledOnce();
});
