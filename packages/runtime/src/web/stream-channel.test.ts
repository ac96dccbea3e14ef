import { describe, expect, it, vi } from "vitest";
import { StreamChannel } from "./stream-channel.ts";
import { connectSocket } from "./worker-socket.ts";

/** Returns a channel, the other ends of its streams, and the events of its sink. */
function open() {
  const incoming = new TransformStream<Uint8Array, Uint8Array>();
  const outgoing = new TransformStream<Uint8Array, Uint8Array>();
  const socket = { readable: incoming.readable, writable: outgoing.writable, close: vi.fn(async () => undefined) };
  const channel = new StreamChannel(socket, "tcp", "broker:6650");
  const received: number[] = [];
  const drained = Promise.withResolvers<void>();
  const closed = Promise.withResolvers<Error | undefined>();
  channel.setSink({
    onData: (chunk) => void received.push(...chunk),
    onDrain: () => drained.resolve(),
    onClose: (error) => closed.resolve(error),
  });
  const peer = { writer: incoming.writable.getWriter(), reader: outgoing.readable.getReader() };
  return { channel, socket, peer, received, drained: drained.promise, closed: closed.promise };
}

describe("StreamChannel", () => {
  it("sends the queued frames in one write before it closes", async () => {
    const { channel, socket, peer, closed } = open();
    channel.write(Uint8Array.of(1), Uint8Array.of(2));
    channel.write(Uint8Array.of(3));
    channel.close();
    expect(channel.write(Uint8Array.of(4))).toBe(false);
    expect(socket.close).not.toHaveBeenCalled();
    expect((await peer.reader.read()).value).toEqual(Uint8Array.of(1, 2, 3));
    expect(await closed).toBeUndefined();
    expect(socket.close).toHaveBeenCalledOnce();
  });

  it("reports a full queue, and when it has space again", async () => {
    const { channel, peer, drained } = open();
    expect(channel.write(new Uint8Array(2_000_000))).toBe(false);
    expect(channel.queuedBytes).toBe(2_000_000);
    await peer.reader.read();
    await drained;
    expect(channel.queuedBytes).toBe(0);
  });

  it("delivers nothing while it is paused, and the rest before it reports the end", async () => {
    const { channel, peer, received, closed } = open();
    channel.pause();
    await peer.writer.write(Uint8Array.of(1));
    await peer.writer.close();
    expect(received).toEqual([]);
    channel.resume();
    expect(await closed).toBeUndefined();
    expect(received).toEqual([1]);
  });

  it("reports the error of either direction", async () => {
    const reset = new Error("reset");
    const reading = open();
    await reading.peer.writer.abort(reset);
    expect(await reading.closed).toBe(reset);
    const writing = open();
    await writing.peer.reader.cancel(reset);
    writing.channel.write(Uint8Array.of(1));
    expect(await writing.closed).toBe(reset);
  });
});

it.each([{ ca: "x" }, { cert: "x" }, { allowInsecure: true }, { verifyHostname: false }, { serverName: "other" }])(
  "a socket of workerd rejects the TLS setting %j, which it cannot apply",
  async (tls) => {
    const connecting = connectSocket({ transport: "tls", host: "127.0.0.1", port: 1, tls }, {});
    await expect(connecting).rejects.toThrow(`does not support the option tls.${Object.keys(tls)[0]}`);
  },
);
