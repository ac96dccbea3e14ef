import { once } from "node:events";
import { connect } from "node:net";
import { afterEach, describe, expect, it } from "vitest";
import { WebSocketServer } from "ws";
import type { Channel, Listener, Network } from "../network.ts";
import { createNodeRuntime } from "./index.ts";

const network: Network = createNodeRuntime().network;
const listeners: Listener[] = [];
afterEach(async () => {
  for (const listener of listeners.splice(0)) await listener.close();
});

async function listening(promise: Promise<Listener>): Promise<Listener> {
  const listener = await promise;
  listeners.push(listener);
  return listener;
}

function echo(channel: Channel): void {
  channel.setSink({ onData: (chunk) => channel.write(chunk), onDrain: () => undefined, onClose: () => undefined });
}

/** Collects bytes until `count` have arrived. */
function collect(channel: Channel, count: number): Promise<number[]> {
  const { promise, resolve, reject } = Promise.withResolvers<number[]>();
  const bytes: number[] = [];
  channel.setSink({
    onData(chunk) {
      bytes.push(...chunk);
      if (bytes.length >= count) resolve(bytes);
    },
    onDrain: () => undefined,
    onClose: (error) => reject(error ?? new Error("closed")),
  });
  // Avoid an unhandled rejection in tests that do not wait for the bytes.
  promise.catch(() => undefined);
  return promise;
}

const local = { host: "127.0.0.1", port: 0 };

describe("the network of Node", () => {
  it("passes on a request with a chunked body that a handler can copy", async () => {
    const fetch = async (request: Request): Promise<Response> => new Response(await new Request(request).text());
    const { port } = await listening(network.listenHttp(local, { fetch, upgrade: () => undefined }));
    const init = { method: "PUT", body: new Blob(["ab", "c"]).stream(), duplex: "half" } as RequestInit;
    expect(await (await globalThis.fetch(`http://127.0.0.1:${port}/`, init)).text()).toBe("abc");
  });

  it("sends bytes over TCP, even from many writes at once", async () => {
    const { port } = await listening(network.listen(local, echo));
    const channel = await network.connect({ transport: "tcp", host: "127.0.0.1", port });
    const got = collect(channel, 9);
    channel.write(Uint8Array.of(1, 2), Uint8Array.of(3));
    channel.write(Uint8Array.of(4));
    channel.write(Uint8Array.of(5, 6, 7, 8, 9));
    expect(await got).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
    channel.close();
  });

  it("sends small and large writes in order", async () => {
    const { port } = await listening(network.listen(local, echo));
    const channel = await network.connect({ transport: "tcp", host: "127.0.0.1", port });
    const pieces = [1, 5000, 2, 3, 9000, 4].map((size, i) => new Uint8Array(size).fill(i));
    const expected = pieces.flatMap((p) => [...p]);
    const got = collect(channel, expected.length);
    for (const piece of pieces) channel.write(piece);
    expect(await got).toEqual(expected);
    channel.close();
  });

  it("calls `onDrain` once a full queue has space again", async () => {
    const { port } = await listening(network.listen(local, (c) => collect(c, 1)));
    const channel = await network.connect({ transport: "tcp", host: "127.0.0.1", port });
    const drained = Promise.withResolvers<void>();
    channel.setSink({ onData: () => undefined, onDrain: () => drained.resolve(), onClose: () => undefined });
    const chunk = new Uint8Array(512 * 1024);
    expect(channel.write(chunk)).toBe(true);
    // The system takes some data at once.
    expect(Array.from({ length: 100 }).some(() => !channel.write(chunk))).toBe(true);
    await drained.promise;
    channel.destroy();
  });

  it("sends each write as one WebSocket message", async () => {
    const handlers = {
      fetch: async () => new Response("ok"),
      upgrade: (url: URL) => (url.pathname === "/ws" ? { messageBytesMax: 1 << 20, accept: echo } : undefined),
    };
    const { port } = await listening(network.listenHttp(local, handlers));
    const channel = await network.connect({ transport: "websocket", url: `ws://127.0.0.1:${port}/ws` });
    const chunks: number[] = [];
    const done = Promise.withResolvers<void>();
    channel.setSink({
      onData(chunk) {
        chunks.push(chunk.length);
        if (chunks.length === 2) done.resolve();
      },
      onDrain: () => undefined,
      onClose: () => undefined,
    });
    channel.write(new Uint8Array(10), new Uint8Array(100_000));
    channel.write(new Uint8Array(7));
    await done.promise;
    expect(chunks).toEqual([100_010, 7]);
    channel.close();
    await expect(network.connect({ transport: "websocket", url: `ws://127.0.0.1:${port}/other` })).rejects.toThrow(
      /ConnectFailed/,
    );
    expect(await (await fetch(`http://127.0.0.1:${port}/`)).text()).toBe("ok");
  });

  it("masks WebSocket messages of every length with changing keys, and sends them before a close", async () => {
    const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
    await once(server, "listening");
    const accepted = once(server, "connection");
    const channel = await network.connect({ transport: "websocket", url: `ws://127.0.0.1:${server.address().port}` });
    const [socket, request] = await accepted;
    const received = [];
    const wire = [];
    socket.on("message", (data) => received.push(data.toString("hex")));
    request.socket.prependListener("data", (chunk) => wire.push(Buffer.from(chunk)));
    const lengths = [...Array(100).fill(4), 0, 1, 2, 3, 5, 125, 126, 127, 65_535, 65_536, 65_537];
    const messages = lengths.map((length) => Buffer.from(Array.from({ length }, (_, i) => i % 251)));
    const expected = messages.map((bytes) => bytes.toString("hex"));
    channel.setSink({ onData: () => undefined, onDrain: () => undefined, onClose: () => undefined });
    for (const bytes of messages) channel.write(bytes.subarray(0, 3), bytes.subarray(3));
    channel.close();
    channel.write(Uint8Array.of(1));
    await once(socket, "close");
    server.close();
    expect(received).toEqual(expected);
    expect(messages.map((bytes) => bytes.toString("hex"))).toEqual(expected);
    const keys = Array.from({ length: 100 }, (_, i) => Buffer.concat(wire).readInt32BE(10 * i + 2));
    expect(new Set(keys).size).toBeGreaterThan(90);
  });

  it.each(["", "payload"])("answers a request that offers HTTP/2, with the body %j", async (body) => {
    const fetch = async (request: Request): Promise<Response> =>
      new Response(`${request.method} ${await request.text()}`);
    const { port } = await listening(network.listenHttp(local, { fetch, upgrade: () => undefined }));
    const channel = await network.connect({ transport: "tcp", host: "127.0.0.1", port });
    const method = body === "" ? "GET" : "POST";
    const expected = `${method} ${body}`;
    const answer = Promise.withResolvers<void>();
    let text = "";
    channel.setSink({
      onData(chunk) {
        text += new TextDecoder().decode(chunk);
        if (text.includes(expected)) answer.resolve();
      },
      onDrain: () => undefined,
      onClose: () => answer.reject(new Error(text)),
    });
    const head = [`${method} / HTTP/1.1`, "Host: localhost", "Connection: Upgrade, HTTP2-Settings", "Upgrade: h2c"];
    head.push("HTTP2-Settings: AAMAAABkAAQAoAAAAAIAAAAA", `Content-Length: ${body.length}`, "", body);
    channel.write(new TextEncoder().encode(head.join("\r\n")));
    await answer.promise;
    expect(text).toMatch(/^HTTP\/1.1 200/);
    channel.close();
  });

  it("does not leak event listeners while a client offers HTTP/2 again and again on one connection", async () => {
    const warnings: Error[] = [];
    const onWarning = (warning: Error): void => void warnings.push(warning);
    process.on("warning", onWarning);
    const fetch = async (): Promise<Response> => new Response("done");
    const { port } = await listening(network.listenHttp(local, { fetch, upgrade: () => undefined }));
    const channel = await network.connect({ transport: "tcp", host: "127.0.0.1", port });
    let answer = Promise.withResolvers<void>();
    channel.setSink({
      onData: (chunk) => new TextDecoder().decode(chunk).includes("done") && answer.resolve(),
      onDrain: () => undefined,
      onClose: () => undefined,
    });
    const head = ["GET / HTTP/1.1", "Host: localhost", "Connection: Upgrade, HTTP2-Settings", "Upgrade: h2c"];
    head.push("HTTP2-Settings: AAMAAABkAAQAoAAAAAIAAAAA", "", "");
    for (let i = 0; i < 20; i++) {
      answer = Promise.withResolvers<void>();
      channel.write(new TextEncoder().encode(head.join("\r\n")));
      await answer.promise;
    }
    process.off("warning", onWarning);
    expect(warnings).toEqual([]);
    channel.close();
  });

  it("disconnects an HTTP client that does not read its response", async () => {
    const disconnected = Promise.withResolvers<void>();
    const body = new ReadableStream({
      pull: (stream) => stream.enqueue(new Uint8Array(1_000_000)),
      cancel: () => disconnected.resolve(),
    });
    const fetch = async (): Promise<Response> => new Response(body);
    const { port } = await listening(network.listenHttp({ ...local, unreadAnswerMs: 20 }, { fetch }));
    const socket = connect(port, "127.0.0.1").on("error", () => undefined);
    socket.write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
    await disconnected.promise;
    socket.destroy();
  });

  it.each([
    ["Content-Length: 12582912", "", ""],
    ["Transfer-Encoding: chunked", "c00000\r\n", "\r\n0\r\n\r\n"],
  ])("delivers an early response to a client that first sends its whole body with %s", async (header, start, end) => {
    const fetch = async (request) => {
      await request.body.getReader().read();
      return new Response("too large", { status: 413, headers: { connection: "close" } });
    };
    const { port } = await listening(network.listenHttp(local, { fetch }));
    const socket = connect(port, "127.0.0.1").pause();
    socket.write(`PUT / HTTP/1.1\r\nHost: localhost\r\n${header}\r\n\r\n${start}`);
    socket.write(Buffer.alloc(0xc00000));
    socket.write(end, () => socket.resume());
    const chunks = [];
    socket.on("data", (chunk) => chunks.push(chunk));
    await once(socket, "close");
    expect(chunks.join("")).toMatch(/^HTTP\/1.1 413 .*too large/s);
  });

  it("rejects listening on a port in use with an error that names the port", async () => {
    const { port } = await listening(network.listen(local, echo));
    await expect(network.listen({ host: "127.0.0.1", port }, echo)).rejects.toMatchObject({
      code: "AddressInUse",
      message: `AddressInUse: port ${port} on 127.0.0.1 is in use`,
    });
  });

  it("rejects a connection attempt if no listener exists at the address, or if the attempt is aborted", async () => {
    const listener = await network.listen(local, echo);
    await listener.close();
    const address = { transport: "tcp", host: "127.0.0.1", port: listener.port } as const;
    await expect(network.connect(address)).rejects.toMatchObject({ code: "ConnectFailed" });
    await expect(network.connect(address, { signal: AbortSignal.abort() })).rejects.toMatchObject({ code: "Aborted" });
  });

  it("closes the channels of a listener together with the listener", async () => {
    const listener = await listening(network.listen(local, echo));
    const channel = await network.connect({ transport: "tcp", host: "127.0.0.1", port: listener.port });
    const closed = Promise.withResolvers<void>();
    channel.setSink({ onData: () => undefined, onDrain: () => undefined, onClose: () => closed.resolve() });
    await listener.close();
    await closed.promise;
    expect(channel.write(Uint8Array.of(1))).toBe(false);
  });
});
