import { setImmediate as turn } from "node:timers/promises";
import { defineTopic, jsonSchema, MessageId, PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { watch$ } from "@pulsewire/client/rxjs";
import { CommandType, encodeOffer } from "@pulsewire/protocol";
import { type Channel, ManualClock, type Network, pause } from "@pulsewire/runtime";
import { startCluster } from "@pulsewire/server";
import { firstValueFrom } from "rxjs";
import { describe, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { createTestRuntime } from "../../../packages/server/src/broker/connection/protocol-client-fixture.ts";
import { FrameSplitter, typeOf } from "../../../packages/server/src/gateway/frame-splitter.ts";
import { Gateway } from "../../../packages/server/src/gateway/gateway.ts";

const TRIP_MS = 100;
const chat = defineTopic("chat", { schema: jsonSchema(z.object({ text: z.string() })) });
const typesIn = (message: Uint8Array) => new FrameSplitter().push(message).map(typeOf);

/** Starts a cluster with a message in `chat`, and a page whose upgrades and messages each take one round trip. */
async function setUp(entrance: string, { brokers = 1, partitions = 0, dropsOffer = false, usesOfToken = 100 } = {}) {
  const clock = new ManualClock({ drain: turn });
  const runtime = { ...createTestRuntime(), clock };
  const finish = async <T>(work: Promise<T>): Promise<T> => {
    let isDone = false;
    void Promise.allSettled([work]).then(() => {
      isDone = true;
    });
    while (!isDone) await clock.advance(5);
    return work;
  };
  const presented: string[] = [];
  const authenticate = async (_: string, data: Uint8Array): Promise<string> => {
    const token = Buffer.from(data).toString();
    if (token !== "") presented.push(token);
    if (presented.filter((other) => other === token).length > usesOfToken) throw new Error("expired");
    return "guest";
  };
  const settings =
    partitions === 0 ? {} : ({ allowAutoTopicCreationType: "partitioned", defaultNumPartitions: partitions } as const);
  const cluster = await finish(startCluster({ runtime, brokers, settings, authenticator: { authenticate } }));
  const { serviceUrl, adminUrl } = cluster;
  const gateway = await Gateway.open({
    ...{ ...runtime, serviceUrl, adminUrl, host: "127.0.0.1", port: 0, httpPort: 0, allow: ["127.0.0.1"] },
    ...{ allowedHosts: [], allowedOrigins: [], connectionsMax: 100, onRejected: () => undefined },
  });
  const service = new PulsarClient({ serviceUrl, runtime });
  const publish = () => service.send(chat, { text: "hello" });
  await finish(publish());

  const seen = { sockets: [] as Channel[], tokens: 0, sent: [] as Uint8Array[], received: [] as Uint8Array[] };
  const connect: Network["connect"] = async (address) => {
    await pause(clock, TRIP_MS);
    const channel = await runtime.network.connect(address);
    const write = channel.write.bind(channel);
    const setSink = channel.setSink.bind(channel);
    channel.write = (head, body = new Uint8Array()) => {
      let message = Buffer.concat([head, body]);
      if (dropsOffer && typeOf(message) === CommandType.CONNECT) {
        message = message.subarray(0, 8 + message.readUInt32BE(4));
        message.writeUInt32BE(message.length - 4);
      }
      seen.sent.push(message);
      clock.setTimer(TRIP_MS, () => write(message));
      return true;
    };
    channel.setSink = (sink) =>
      setSink({
        ...sink,
        onData: (message) => {
          seen.received.push(message);
          sink.onData(message);
        },
      });
    seen.sockets.push(channel);
    return channel;
  };
  const url = (entrance === "server" ? cluster : gateway).webSocketUrl.replace(/,[^/]+/, "");
  const page = new PulsarClient({
    serviceUrl: url,
    runtime: { ...runtime, network: { ...runtime.network, connect } },
    authentication: tokenAuthentication(() => `token-${++seen.tokens}`),
  });
  onTestFinished(async () => {
    for (const part of [page, service, gateway, cluster]) await finish<unknown>(part.close());
  });
  /** Resolves with the cost of some work of the page, while a service keeps publishing. */
  const costOf = async (work: Promise<unknown>) => {
    const startMs = clock.now();
    const ticker = clock.setTicker(TRIP_MS / 2, () => void publish());
    await finish(work).finally(() => ticker.cancel());
    return { trips: Math.floor((clock.now() - startMs) / TRIP_MS), sockets: seen.sockets.length, tokens: seen.tokens };
  };
  return { page, seen, finish, costOf, presented, runtime, url };
}

const read = async (page: PulsarClient, startMessageId: MessageId) =>
  (await page.createReader({ topic: "chat", startMessageId })).readNext();
const watch = async (page: PulsarClient, startMessageId: MessageId) =>
  expect((await firstValueFrom(watch$(page, { topic: chat, startMessageId }))).value).toEqual({ text: "hello" });

describe.each(["server", "gateway"])("a page that connects to the %s", (entrance) => {
  describe.each(["earliest", "latest"] as const)("and starts at %s", (start) => {
    it.each([
      ["bytes", 0, read],
      ["values", 0, watch],
      ["values", 4, watch],
    ] as const)("has its first message after four round trips: %s, %i partitions", async (_, partitions, first) => {
      const { page, costOf } = await setUp(entrance, { partitions });
      expect(await costOf(first(page, MessageId[start]))).toEqual({ trips: 4, sockets: 1, tokens: 1 });
    });
  });

  it("has its first receipt after four round trips", async () => {
    const { page, costOf } = await setUp(entrance);
    expect(await costOf(page.send(chat, { text: "hi" }))).toEqual({ trips: 4, sockets: 1, tokens: 1 });
  });

  it.each([0, 4])("needs no more round trips for a topic with setup and %i partitions", async (partitions) => {
    const { page, costOf } = await setUp(entrance, { partitions });
    const topic = defineTopic("chat", { schema: chat.schema, setup: {} });
    expect(await costOf(firstValueFrom(watch$(page, { topic })))).toEqual({ trips: 4, sockets: 1, tokens: 1 });
  });

  it("does not create a topic with setup, but still one without, in the same offer", async () => {
    const { page, finish } = await setUp(entrance, { partitions: 2 });
    const [owned, plain] = [defineTopic("owned", { setup: {} }), defineTopic("plain")];
    const results = await finish(Promise.allSettled([page.send(owned, "a"), page.send(plain, "b")]));
    expect(results).toMatchObject([{ reason: { code: "TopicNotFound" } }, { status: "fulfilled" }]);
    await expect(finish(page.getPartitionsForTopic("owned"))).rejects.toMatchObject({ code: "TopicNotFound" });
  });

  it("gives no call the early answer to a question that differs in creating the topic", async () => {
    const { page, finish } = await setUp(entrance);
    const results = await finish(Promise.allSettled([page.getPartitionsForTopic("new"), page.send("new", "b")]));
    expect(results).toMatchObject([{ reason: { code: "TopicNotFound" } }, { status: "fulfilled" }]);
  });

  it("needs six round trips and one token for the partitions of several brokers", async () => {
    const { page, costOf } = await setUp(entrance, { brokers: 2, partitions: 16 });
    expect(await costOf(watch(page, MessageId.latest))).toEqual({ trips: 6, sockets: 2, tokens: 1 });
  });

  it.each([false, true])("joins frames only if its offer arrives; dropped: %s", async (dropsOffer) => {
    const { page, seen, finish } = await setUp(entrance, { dropsOffer });
    const producer = await finish(page.createProducer({ topic: "keys", batchingType: "KeyBased" }));
    await finish(Promise.all(Array.from({ length: 100 }, (_, i) => producer.send({ data: "x", key: `${i}` }))));
    for (const messages of [seen.sent, seen.received]) {
      if (dropsOffer) expect(new Set(messages.map((message) => typesIn(message).length))).toEqual(new Set([1]));
      else expect(messages.length).toBeLessThan(20);
    }
  });

  it.each([null, { topics: "a" }, { topics: [1] }, { schemas: Array(17).fill("a") }])(
    "is served without the extension after the offer %j",
    async (offer) => {
      const { runtime, url } = await setUp(entrance);
      const channel = await runtime.network.connect({ transport: "websocket", url });
      const received: unknown[] = [];
      channel.setSink({ onData: (message) => received.push(typesIn(message)), onDrain: String, onClose: String });
      channel.write(encodeOffer({ type: CommandType.CONNECT, body: { clientVersion: "test" } }, offer as never));
      await runtime.clock.settle();
      expect(received).toEqual([[CommandType.CONNECTED]]);
    },
  );
});

it("asks for another token if the shared one has expired", async () => {
  const { page, costOf, presented } = await setUp("server", { dropsOffer: true, usesOfToken: 1 });
  await costOf(read(page, MessageId.earliest));
  expect(presented).toEqual(["token-1", "token-1", "token-2"]);
});

it("asks for another token when it reconnects", async () => {
  const { page, seen, finish, presented } = await setUp("server", { dropsOffer: true });
  await finish(page.send(chat, { text: "before" }));
  seen.sockets[1]?.destroy();
  await finish(page.send(chat, { text: "after" }));
  expect(presented).toEqual(["token-1", "token-1", "token-2"]);
});
