import { once } from "node:events";
import { PulsarClient } from "@pulsewire/client";
import { CommandType, encodeFrame } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/runtime";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { pulsarHandlers, startTestCluster, type TestCluster } from "@pulsewire/server/msw";
import { setupServer } from "msw/node";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { WebSocket } from "ws";
import { Gateway } from "../../../packages/server/src/gateway/gateway.ts";

// msw keeps a listener on one channel for each connection that it has ever intercepted.
await vi.hoisted(async () => (await import("node:events")).setMaxListeners(100));

const frame = (type: number, body: object = {}): Uint8Array => encodeFrame({ type, body } as never);
const CONNECT = frame(CommandType.CONNECT, { clientVersion: "test", protocolVersion: 21 });
const SEND = frame(CommandType.SEND, { producerId: 1, sequenceId: 0 });
const PRODUCER = frame(CommandType.PRODUCER, { topic: "t", producerId: 1, requestId: 1 });
const INCOMPLETE = Uint8Array.of(0, 0, 0, 9, 0);

/** A mistake, the frames that precede it and get an answer each, and the expected close code and reason. */
const MISTAKES: [string, Uint8Array[], Uint8Array | string, number, RegExp][] = [
  ["text", [], '{"type":"CONNECT"}', 1003, /binary frames.*\/ws\/v2$/],
  ["text after CONNECT", [CONNECT], "ping", 1003, /binary frames/],
  ["JSON as bytes", [], new TextEncoder().encode('{"type":2}'), 1009, /big-endian uint32$/],
  ["a size of 0", [], new Uint8Array(4), 1002, /then the command$/],
  ["no commandSize", [], Uint8Array.of(0, 0, 0, 5, 8, 18, 146, 1, 0), 1002, /then the command$/],
  ["a command before CONNECT", [], frame(CommandType.PING), 1002, /PING.*send CONNECT first/],
  ["a second CONNECT", [CONNECT], CONNECT, 1002, /twice/],
  ["a little-endian size", [CONNECT], Uint8Array.of(9, 0, 0, 0), 1009, /big-endian uint32$/],
  ["an unknown command", [CONNECT], Uint8Array.of(0, 0, 0, 6, 0, 0, 0, 2, 8, 120), 1002, /120.*same number$/],
  ["a missing field", [CONNECT], Uint8Array.of(0, 0, 0, 8, 0, 0, 0, 4, 8, 11, 90, 0), 1002, /has no .*PulsarApi/],
  ["a command of brokers", [CONNECT], frame(CommandType.CONNECTED, { serverVersion: "x" }), 1002, /only brokers/],
  ["SEND without PRODUCER", [CONNECT], SEND, 1002, /send PRODUCER first/],
  ["SEND without an entry", [CONNECT, PRODUCER], SEND, 1002, /add metadataSize/],
];

const gatewayClock = new ManualClock();
let t: TestCluster;
let gateway: Gateway;
beforeAll(async () => {
  t = await startTestCluster();
  await t.admin.topics.create("t");
  gateway = await Gateway.open({
    ...{ ...createNodeRuntime(), clock: gatewayClock, serviceUrl: t.serviceUrl, adminUrl: t.adminUrl },
    ...{ host: "127.0.0.1", port: 0, httpPort: 0, allow: ["127.0.0.1"], allowedHosts: [], allowedOrigins: [] },
    connectionsMax: 100,
    onRejected: () => undefined,
  });
});
afterAll(async () => {
  await gateway.close();
  await t.close();
});

async function open(url: string, answered: Uint8Array[] = [], Socket = WebSocket) {
  const socket = new Socket(url);
  onTestFinished(() => socket.close());
  const next = (type: "open" | "message") => new Promise((resolve) => socket.addEventListener(type, resolve));
  const closed = new Promise((resolve) =>
    socket.addEventListener("close", ({ code, reason }) => resolve([code, reason])),
  );
  await next("open");
  for (const message of answered) {
    socket.send(message);
    await next("message");
  }
  return { socket, closed };
}

describe.each([
  ["a broker", () => t.webSocketUrl],
  ["a gateway", () => gateway.webSocketUrl],
])("%s", (_, url) => {
  it.each(MISTAKES)("explains %s", async (_, answered, mistake, code, reason) => {
    const { socket, closed } = await open(url(), answered);
    socket.send(mistake);
    expect(await closed).toEqual([code, expect.stringMatching(reason)]);
  });

  it.each([
    ["too large", Buffer.alloc(6 * 1024 * 1024), {}, 1009, /limit of \d+ bytes/],
    ["not UTF-8", Buffer.of(0xff), { binary: false }, 1007, /binary message/],
    ["not masked", Buffer.of(1), { mask: false }, 1002, /not masked/],
  ])("explains a message that is %s", async (_, message, options, code, reason) => {
    const { socket, closed } = await open(url());
    socket.send(message, options);
    expect(await closed).toEqual([code, expect.stringMatching(reason)]);
  });

  it("still accepts a frame in two messages", async () => {
    const { socket } = await open(url());
    socket.send(CONNECT.subarray(0, 6));
    socket.send(CONNECT.subarray(6));
    const [answer] = await once(socket, "message");
    expect(answer[9]).toBe(CommandType.CONNECTED);
  });

  it("releases the producer of a client that ignores the close frame, and then cuts its socket", async () => {
    const { socket } = await open(url(), [CONNECT, PRODUCER]);
    const raw = (socket as unknown as { _socket: import("node:net").Socket })._socket;
    raw.removeAllListeners("data").resume();
    const ended = once(raw, "end");
    socket.send("text");
    await expect.poll(async () => (await t.admin.topics.stats("t")).publishers).toEqual([]);
    await ended;
  });
});

it("a gateway explains a first frame that stays incomplete", async () => {
  const { socket, closed } = await open(gateway.webSocketUrl);
  socket.send(INCOMPLETE);
  socket.ping();
  await once(socket, "pong");
  await gatewayClock.advance(10_000);
  expect(await closed).toEqual([1002, expect.stringContaining("totalSize")]);
});

it("a fault cuts the connection without a close frame", async () => {
  const { closed } = await open(t.webSocketUrl, [CONNECT]);
  t.cluster.faults.broker(0).disconnectClients();
  expect(await closed).toEqual([1006, ""]);
});

it("our client reconnects after a close code", async () => {
  const { network, ...runtime } = createNodeRuntime();
  const channels: Awaited<ReturnType<typeof network.connect>>[] = [];
  const connect: typeof network.connect = async (...address) => {
    const channel = await network.connect(...address);
    channels.push(channel);
    return channel;
  };
  await using client = new PulsarClient({
    serviceUrl: t.webSocketUrl,
    runtime: { ...runtime, network: { ...network, connect } },
  });
  const producer = await client.createProducer({ topic: "again" });
  const before = channels.length;
  for (const channel of channels) channel.writeText("text");
  await producer.send("after");
  expect(channels.length).toBeGreaterThan(before);
});

describe("a cluster in memory, behind msw,", () => {
  const URL_OF_THE_APP = "wss://pulsar.example.com/ws/binary";

  async function mocked(answered: Uint8Array[]) {
    const cluster = await startTestCluster({ network: "memory", clock: "virtual" });
    await cluster.admin.topics.create("t");
    const server = setupServer(...pulsarHandlers(cluster, { webSocketUrl: URL_OF_THE_APP }));
    server.listen({ onUnhandledFrame: "error" });
    onTestFinished(() => cluster.close().then(() => server.close()));
    return { cluster, ...(await open(URL_OF_THE_APP, answered, globalThis.WebSocket as never)) };
  }

  it.each(MISTAKES.slice(0, 4))("explains %s", async (_, answered, mistake, code, reason) => {
    const { socket, closed } = await mocked(answered);
    socket.send(mistake);
    expect(await closed).toEqual([code, expect.stringMatching(reason)]);
  });

  it.each([
    ["a missing PONG", new Uint8Array(0), 1008, "answer each PING"],
    ["an incomplete frame", INCOMPLETE, 1002, "totalSize"],
  ])("explains %s when its keep-alive expires", async (_, rest, code, reason) => {
    const { cluster, closed } = await mocked([Uint8Array.of(...CONNECT, ...rest)]);
    await cluster.time.advance(61_000);
    expect(await closed).toEqual([code, expect.stringContaining(reason)]);
  });
});
