import { once } from "node:events";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { WebSocket, WebSocketServer } from "ws";
import { WebSocketChannel } from "./websocket-channel.ts";

const ENDS = { remoteAddress: "remote", localAddress: "local", peerCertificate: undefined };

/** Connects a channel at one end of a WebSocket to plain `ws` at the other. */
async function connect(side, hasRaw = true) {
  const listener = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  await once(listener, "listening");
  const client = new WebSocket(`ws://127.0.0.1:${listener.address().port}`);
  const [[server, request], [response]] = await Promise.all([
    once(listener, "connection"),
    once(client, "upgrade"),
    once(client, "open"),
  ]);
  onTestFinished(() => {
    for (const socket of [client, server]) socket.terminate();
    listener.close();
  });
  const [own, raw, peer] = side === "client" ? [client, response.socket, server] : [server, request.socket, client];
  const channel = new WebSocketChannel(own, hasRaw ? raw : undefined, side, ENDS);
  const closed = Promise.withResolvers();
  const sink = { onData: vi.fn(), onDrain: vi.fn(), onClose: vi.fn((...reason) => closed.resolve(reason)) };
  const arrived = [];
  peer.on("message", (data, isBinary) => arrived.push(isBinary ? data : String(data)));
  return { channel, own, raw, peer, sink, arrived, closed: closed.promise };
}

describe.each([
  ["client", true],
  ["client", false],
  ["server", true],
])("the channel of a %s, with access to its socket: %s", (side, hasRaw) => {
  it("sends one message for each write, in order, and then its close status", async () => {
    const { channel, peer, sink, arrived } = await connect(side, hasRaw);
    channel.setSink(sink);
    const head = Buffer.from("head");
    const bodies = [undefined, Buffer.from("body"), Buffer.alloc(20_000, "large"), Buffer.alloc(20_000, "other")];
    expect([...bodies.map((body) => channel.write(head, body)), channel.writeText("text")]).toEqual(
      Array(5).fill(true),
    );
    channel.close({ code: 4000, reason: "done" });
    channel.write(head);
    const [code, reason] = await once(peer, "close");
    expect([code, String(reason), arrived.pop()]).toEqual([4000, "done", "text"]);
    expect(arrived.map((data) => data.toString())).toEqual(bodies.map((body) => `head${body ?? ""}`));
    expect(sink.onDrain).not.toHaveBeenCalled();
  });

  it.each(["write", "writeText"])("reports a full socket to %s, and drains once, when all is sent", async (write) => {
    const { channel, peer, sink, closed } = await connect(side, hasRaw);
    const drained = Promise.withResolvers();
    sink.onDrain.mockImplementation(() => drained.resolve(channel.queuedBytes));
    channel.setSink(sink);
    peer.pause();
    const piece = write === "write" ? Buffer.alloc(256 * 1024) : "a".repeat(256 * 1024);
    while (channel[write](piece));
    expect(channel.queuedBytes).toBeGreaterThanOrEqual(1024 * 1024);
    peer.resume();
    expect(await drained.promise).toBe(0);
    channel.write(Buffer.from("after"));
    channel.close();
    await closed;
    expect(sink.onDrain).toHaveBeenCalledOnce();
  });
});

it("keeps messages until it has a sink, and while it is paused", async () => {
  const { channel, own, peer, sink, closed } = await connect("server");
  expect(own.isPaused).toBe(true);
  peer.send(Buffer.from("binary"));
  peer.send("text");
  peer.close();
  Object.assign(sink, { onText: vi.fn(), onProgress: vi.fn() });
  channel.setSink(sink);
  channel.pause();
  expect(own.isPaused).toBe(true);
  channel.resume();
  expect(await closed).toEqual([]);
  expect([sink.onData.mock.calls, sink.onText.mock.calls]).toEqual([[[Buffer.from("binary")]], [["text"]]]);
  expect(sink.onProgress).toHaveBeenCalled();
});

it("writes the messages of each tick together", async () => {
  const { channel, raw, peer } = await connect("client");
  for (let tick = 0; tick < 2; tick++) {
    channel.write(Buffer.from("a"));
    channel.write(Buffer.from("b"));
    expect(raw.writableCorked).toBe(1);
    await once(peer, "message");
  }
});

it("reports the answer to a ping", async () => {
  const { channel, sink } = await connect("server");
  channel.setSink(sink);
  await expect(new Promise((resolve) => channel.ping(() => resolve("pong")))).resolves.toBe("pong");
});

it("closes with an error after an invalid frame, or a text that the sink does not take", async () => {
  const invalid = await connect("server");
  invalid.channel.setSink(invalid.sink);
  invalid.peer.send(Buffer.from("unmasked"), { mask: false });
  expect(await invalid.closed).toMatchObject([{ code: "WS_ERR_EXPECTED_MASK" }]);
  const text = await connect("server");
  text.channel.setSink(text.sink);
  text.peer.send("text");
  expect((await text.closed)[0].message).toContain("text message");
});

it("reports its first error to a sink that comes after the end, and refuses writes", async () => {
  const { channel, own, sink, closed } = await connect("client");
  const error = new Error("first");
  channel.destroy(error);
  channel.destroy(new Error("second"));
  await once(own, "close");
  channel.setSink(sink);
  expect(sink.onClose).not.toHaveBeenCalled();
  expect(await closed).toEqual([error]);
  expect([channel.write(Buffer.from("a")), channel.writeText("a")]).toEqual([false, false]);
});
