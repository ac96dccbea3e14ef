import type { Socket } from "node:net";
import { pipeline } from "node:stream/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import type { ClientRuntime } from "@pulsewire/runtime";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { startCluster } from "@pulsewire/server";
import { afterAll, describe, it } from "vitest";
import { Gateway } from "../../../packages/server/src/gateway/gateway.ts";
import { TcpRelay } from "../../support/tcp-relay.ts";

/** Takes four keep-alive intervals in each direction. */
const MESSAGE_BYTES = 2_400_000;
const BYTES_PER_MS = 600;

const node = createNodeRuntime();
const cluster = await startCluster({ settings: { keepAliveIntervalSeconds: 1 } });
const gateway = await Gateway.open({
  ...node,
  serviceUrl: cluster.serviceUrl,
  adminUrl: cluster.adminUrl,
  allow: ["127.0.0.1"],
  host: "127.0.0.1",
  port: 0,
  httpPort: 0,
  allowedHosts: [],
  allowedOrigins: [],
  connectionsMax: 100,
  onRejected: () => undefined,
});
afterAll(async () => {
  await gateway.close();
  await cluster.close();
});

async function* throttled(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) {
    yield chunk;
    await sleep(chunk.length / BYTES_PER_MS);
  }
}

function joinSlowly(near: Socket, far: Socket): void {
  void Promise.allSettled([pipeline(near, throttled, far), pipeline(far, throttled, near)]);
}

/** Returns a runtime that connects only to one port. A browser's runtime does not see parts of WebSocket messages. */
function through(port: number, isBrowser: boolean, onClose: () => void): ClientRuntime {
  const open: typeof node.network.connect = async (address) => {
    const channel = await node.network.connect(
      address.transport === "websocket"
        ? { ...address, url: `ws://127.0.0.1:${port}/ws/binary` }
        : { transport: "tcp", host: "127.0.0.1", port },
    );
    const setSink = channel.setSink.bind(channel);
    channel.setSink = (sink) =>
      setSink({
        ...sink,
        onProgress: () => isBrowser || sink.onProgress?.(),
        onClose: (error) => {
          onClose();
          sink.onClose(error);
        },
      });
    return channel;
  };
  return { ...node, network: { ...node.network, connect: open } };
}

describe.concurrent.each([
  ["server", cluster],
  ["gateway", gateway],
])("a slow link to the %s", (name, target) => {
  it.for([
    ["TCP", 1000],
    ["TCP", 30_000],
    ["WebSocket", 1000],
    ["browser", 1000],
    ["browser", 30_000],
  ] as const)(
    "stays open for a large message: %s, with a ping every %i ms",
    { timeout: 60_000 },
    async ([way, keepAliveIntervalMs], { expect, onTestFinished }) => {
      const serviceUrl = way === "TCP" ? target.serviceUrl : target.webSocketUrl;
      const link = await TcpRelay.open(serviceUrl, { join: joinSlowly });
      onTestFinished(() => link.close());
      let closed = 0;
      const runtime = through(link.port, way === "browser", () => closed++);
      await using client = new PulsarClient({ serviceUrl, keepAliveIntervalMs, runtime });
      const topic = `${name}-${way}-${keepAliveIntervalMs}`;
      const consumer = await client.subscribe({ topic, subscription: "s" });
      await (await client.createProducer({ topic })).send(new Uint8Array(MESSAGE_BYTES));
      expect((await consumer.receive(20_000)).data.length).toBe(MESSAGE_BYTES);
      await consumer.getLastMessageId();
      expect(closed).toBe(0);
    },
  );
});
