import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { setImmediate } from "node:timers/promises";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { SocketChannel } from "./socket-channel.ts";
import { SocketReader } from "./socket-reader.ts";

/** Connects a channel with a plain socket. */
async function setUp() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const reader = new SocketReader();
  const socket = connect({ host: "127.0.0.1", port: (server.address() as AddressInfo).port, onread: reader });
  const [accepted] = await Promise.all([once(server, "connection"), once(socket, "connect")]);
  const peer: Socket = accepted[0];
  onTestFinished(() => {
    socket.destroy();
    peer.destroy();
    server.close();
  });
  const channel = new SocketChannel(socket, reader);
  const chunks: Uint8Array[] = [];
  const closed = Promise.withResolvers<void>();
  const listen = (framed = false) =>
    channel.setSink({
      framed,
      onData: (chunk) => chunks.push(chunk),
      onDrain: vi.fn(),
      onClose: () => closed.resolve(),
    });
  /** Sends bytes to the channel, and gives it a turn to read them. */
  const arrive = async (bytes: Uint8Array | string) => {
    await new Promise((resolve) => peer.write(bytes, resolve));
    await setImmediate();
    await setImmediate();
  };
  const received = async () => {
    peer.end();
    await closed.promise;
    return Buffer.concat(chunks);
  };
  return { socket, peer, channel, chunks, listen, arrive, received };
}

describe("a channel with a reader", () => {
  it("delivers chunks of any size in buffers of their own", async () => {
    const { chunks, listen, arrive, received } = await setUp();
    listen();
    const sent = [1, 64, 65, 1000, 262_143, 262_144, 262_145, 3, 1_000_000, 5].map((size) => randomBytes(size));
    for (const bytes of sent) await arrive(bytes);
    expect((await received()).equals(Buffer.concat(sent))).toBe(true);
    expect(chunks.map(({ buffer }) => buffer.byteLength)).toEqual(chunks.map(({ length }) => length));
  });

  it("delivers a frame of several reads in one chunk if the sink expects frames", async () => {
    const { chunks, listen, arrive, received } = await setUp();
    listen(true);
    const frame = randomBytes(600_000);
    frame.writeUInt32BE(frame.length - 4);
    await arrive(frame);
    expect((await received()).equals(frame)).toBe(true);
    expect([chunks[0]?.length, chunks.at(-1)?.length]).toEqual([0, 600_000]);
  });

  it("keeps the bytes of simultaneous connections apart", async () => {
    const transfer = async () => {
      const { listen, arrive, received } = await setUp();
      const sent = randomBytes(3_000_000);
      listen();
      await arrive(sent);
      return (await received()).equals(sent);
    };
    expect(await Promise.all([transfer(), transfer()])).toEqual([true, true]);
  });

  it("keeps bytes that arrive before it has a sink", async () => {
    const { channel, listen, arrive, received } = await setUp();
    await arrive("a");
    channel.resume();
    await arrive("b");
    listen();
    expect(String(await received())).toBe("ab");
  });

  it.each(["before", "after"])("delivers nothing while it is paused %s it gets a sink", async (when) => {
    const { channel, chunks, listen, arrive, received } = await setUp();
    if (when === "before") channel.pause();
    listen();
    if (when === "after") channel.pause();
    await arrive("a");
    expect(chunks).toEqual([]);
    channel.resume();
    expect(String(await received())).toBe("a");
  });
});

it("a channel sends at once after an answer to a single message, and combines those of a burst", async () => {
  const { socket, peer, channel, chunks, listen } = await setUp();
  listen();
  const write = vi.spyOn(socket, "write");
  const writesOf = async (...messages: string[]) => {
    write.mockClear();
    for (const text of messages) channel.write(Buffer.from("#"), Buffer.from(text));
    const atOnce = write.mock.calls.length;
    chunks.length = 0;
    peer.write("answer");
    await vi.waitUntil(() => chunks.length > 0, { interval: 1, timeout: 30_000 });
    return { atOnce, total: write.mock.calls.length };
  };
  expect(await writesOf("a")).toEqual({ atOnce: 0, total: 1 });
  expect(await writesOf("b")).toEqual({ atOnce: 1, total: 1 });
  expect(await writesOf("c", "d", "e")).toEqual({ atOnce: 1, total: 2 });
  expect(await writesOf("f", "g", "h")).toEqual({ atOnce: 0, total: 1 });
  channel.close();
  expect((await peer.toArray()).join("")).toBe("#a#b#c#d#e#f#g#h");
});

it("only an outgoing channel sends within a turn, each time 128 KiB wait, and in order", async () => {
  const { socket, peer, channel } = await setUp();
  const pieces = [100_000, 31_071, 1, 5, 140_000, 7].map((size) => randomBytes(size));
  const writtenAfter = (to: SocketChannel, from: Socket): number[] =>
    pieces.map((piece) => {
      to.write(piece);
      return from.bytesWritten;
    });
  expect(writtenAfter(channel, socket)).toEqual([0, 0, 131_072, 131_072, 271_077, 271_077]);
  const other = await setUp();
  expect(writtenAfter(new SocketChannel(other.peer), other.peer)).toEqual([0, 0, 0, 0, 0, 0]);
  channel.close();
  expect(Buffer.concat(await peer.toArray()).equals(Buffer.concat(pieces))).toBe(true);
});

it("an accepted channel waits for the end of the turn, even if messages alternate with answers", async () => {
  const { socket, peer } = await setUp();
  const accepted = new SocketChannel(peer);
  accepted.setSink({ onData: vi.fn(), onDrain: vi.fn(), onClose: vi.fn() });
  for (const written of [0, 2, 4]) {
    accepted.write(Buffer.from("#"), Buffer.from("a"));
    expect(peer.bytesWritten).toBe(written);
    socket.write("answer");
    await once(peer, "data");
  }
});

it("a closing channel sends its queued bytes, and ignores later ones", async () => {
  const { peer, channel } = await setUp();
  channel.write(new Uint8Array(20_000_000));
  channel.close();
  expect(channel.write(Uint8Array.of(1))).toBe(false);
  expect(await peer.reduce((sum, chunk) => sum + chunk.length, 0)).toBe(20_000_000);
});
