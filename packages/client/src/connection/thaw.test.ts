import { CommandType } from "@pulsewire/protocol";
import { lastValueFrom, of } from "rxjs";
import { describe, expect, it } from "vitest";
import { FullClient } from "../client.ts";
import { stringSchema } from "../index.ts";
import { sendTo } from "../rxjs/send-to.ts";
import { FakeBroker } from "../testing/fake-broker.ts";
import { isSettled, memoryRuntime, outcome } from "../testing/fixture.ts";

const TWO_INTERVALS_MS = 60_000;

/** `freeze` moves the date but runs no timer. With `isDropped`, nothing gets through the open connections afterwards. */
async function start(options = {}) {
  const { clock, network: inner, runtime } = memoryRuntime();
  let frozenMs = 0;
  Object.assign(clock, { systemMs: () => clock.now() + frozenMs });
  const broker = await FakeBroker.start(inner);
  const channels = [];
  const connect = async (...all) => channels[channels.push(await inner.connect(...all)) - 1];
  const warnings = [];
  const note = (text) => void warnings.push(text);
  const logger = { debug: () => undefined, info: () => undefined, warn: note, error: note };
  const client = new FullClient(
    { serviceUrl: broker.url, logger, ...options },
    { ...runtime, network: { ...inner, connect } },
  );
  const freeze = (ms, isDropped = true) => {
    frozenMs += ms;
    if (isDropped) for (const channel of channels) channel.write = () => true;
  };
  const endsAtOnce = async (call) => {
    await clock.advance(20);
    return isSettled(call);
  };
  return { clock, broker, client, freeze, endsAtOnce, warnings, connects: () => broker.of(CommandType.CONNECT).length };
}

const UNBATCHED = { topic: "t", batchingEnabled: false };

describe("after a freeze of two keep-alive intervals", () => {
  it("a producer sends over a new connection at once, without a warning or a repeat", async () => {
    const { broker, client, freeze, endsAtOnce, warnings } = await start();
    const producer = await client.createProducer(UNBATCHED);
    await producer.send("before");
    freeze(TWO_INTERVALS_MS);
    expect(await endsAtOnce(producer.send("after"))).toBe(true);
    expect(broker.sent.flatMap(({ texts }) => texts)).toEqual(["before", "after"]);
    expect(warnings).toEqual([]);
  });

  it.each([
    ["a send", (_, producer) => producer.send("after")],
    ["client.send", (client) => client.send("t", "after")],
    ["a send with its own schema", (_, producer) => producer.send({ value: "after", schema: stringSchema() })],
    ["sendTo", (_, producer) => lastValueFrom(of("a", "after").pipe(sendTo(producer, { maxInFlight: 1 })))],
  ])("a close waits for the new connection of %s", async (_, send) => {
    const { clock, broker, client, freeze, endsAtOnce } = await start();
    const producer = await client.createProducer(UNBATCHED);
    await endsAtOnce(client.send("t", "before"));
    freeze(TWO_INTERVALS_MS);
    broker.on(CommandType.GET_OR_CREATE_SCHEMA, ({ requestId }, connection) => {
      const body = { requestId, schemaVersion: new Uint8Array(8) };
      connection.send({ type: CommandType.GET_OR_CREATE_SCHEMA_RESPONSE, body });
      return true;
    });
    const sent = outcome(send(client, producer));
    await Promise.all([client.close(), clock.advance(1000)]);
    expect(await sent).toBe("resolved");
    expect(broker.sent.at(-1).texts).toEqual(["after"]);
  });

  it("a close gives up on the new connection after 3 s, although attempts have failed", async () => {
    const { clock, broker, client, freeze } = await start();
    const producer = await client.createProducer(UNBATCHED);
    freeze(TWO_INTERVALS_MS);
    broker.on(CommandType.CONNECT, (_, connection) => connection.drop() ?? true);
    const sent = outcome(producer.send("after"));
    await clock.advance(500);
    expect(producer.isConnected).toBe(false);
    const closing = producer.close();
    await clock.advance(2999);
    expect(await isSettled(closing)).toBe(false);
    await clock.advance(1);
    expect(await sent).toBe("AlreadyClosed");
  });

  it("a ping that has waited in the socket does not save the connection", async () => {
    const { clock, broker, client, freeze, endsAtOnce } = await start();
    const producer = await client.createProducer(UNBATCHED);
    freeze(TWO_INTERVALS_MS);
    broker.connection.send({ type: CommandType.PING, body: {} });
    await clock.settle();
    expect(await endsAtOnce(producer.send("after"))).toBe(true);
  });

  it("neither does the answer to a ping from before the freeze", async () => {
    const { clock, broker, client, freeze, endsAtOnce } = await start();
    const producer = await client.createProducer(UNBATCHED);
    broker.on(CommandType.PING, () => undefined);
    await clock.advance(30_000);
    freeze(TWO_INTERVALS_MS);
    broker.connection.send({ type: CommandType.PONG, body: {} });
    await clock.settle();
    expect(await endsAtOnce(producer.send("after"))).toBe(true);
  });

  it("a consumer that has closed does not keep the connection", async () => {
    const { client, freeze, endsAtOnce } = await start();
    const producer = await client.createProducer(UNBATCHED);
    await (await client.subscribe({ topic: "t", subscription: "s" })).close();
    freeze(TWO_INTERVALS_MS);
    expect(await endsAtOnce(producer.send("after"))).toBe(true);
  });

  it("a new producer and a close do not wait for the old connection", async () => {
    const { client, freeze, endsAtOnce } = await start();
    const first = await client.createProducer(UNBATCHED);
    freeze(TWO_INTERVALS_MS);
    expect(await endsAtOnce(client.send("other", "after"))).toBe(true);
    freeze(TWO_INTERVALS_MS);
    expect(await endsAtOnce(first.close())).toBe(true);
  });

  it("client.send does not wait for the idle producer that the thaw closes", async () => {
    const { clock, broker, client, freeze, endsAtOnce } = await start({ producerIdleTimeoutMs: 4000 });
    expect(await endsAtOnce(client.send("t", "before"))).toBe(true);
    await clock.advance(4500);
    freeze(TWO_INTERVALS_MS);
    await clock.advance(500);
    expect(await endsAtOnce(client.send("t", "after"))).toBe(true);
    expect(broker.sent.flatMap(({ texts }) => texts)).toEqual(["before", "after"]);
  });
});

describe("a connection stays", () => {
  it.each([
    ["after a shorter freeze", {}, {}, TWO_INTERVALS_MS - 1],
    ["with keepAliveIntervalMs: 0", { keepAliveIntervalMs: 0 }, {}, 10 * TWO_INTERVALS_MS],
    ["with an exclusive producer", {}, { accessMode: "Exclusive" }, TWO_INTERVALS_MS],
  ])("%s", async (_, ofClient, ofProducer, ms) => {
    const { client, freeze, connects } = await start(ofClient);
    const producer = await client.createProducer({ ...UNBATCHED, ...ofProducer });
    freeze(ms, false);
    await producer.send("after");
    expect(connects()).toBe(1);
  });

  it("if it has a consumer", async () => {
    const { client, freeze, connects } = await start();
    await client.subscribe({ topic: "t", subscription: "s" });
    const producer = await client.createProducer(UNBATCHED);
    freeze(TWO_INTERVALS_MS, false);
    await producer.send("after");
    expect(connects()).toBe(1);
  });

  it("while its last consumer closes, so that the acknowledgements arrive", async () => {
    const { broker, client, freeze } = await start();
    const consumer = await client.subscribe({ topic: "t", subscription: "s" });
    broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await consumer.receive();
    freeze(TWO_INTERVALS_MS, false);
    void consumer.acknowledge(message);
    await consumer.close();
    expect(broker.types.slice(-2)).toEqual([CommandType.ACK, CommandType.CLOSE_CONSUMER]);
  });

  it("if another producer waits for a receipt", async () => {
    const { clock, broker, client, freeze, connects } = await start();
    const throttled = await client.createProducer({ ...UNBATCHED, topic: "throttled" });
    const producer = await client.createProducer(UNBATCHED);
    broker.autoReceipts = false;
    void throttled.send("waits");
    await clock.settle();
    broker.autoReceipts = true;
    freeze(TWO_INTERVALS_MS, false);
    await producer.send("after");
    expect(connects()).toBe(1);
  });

  it("if it has answered a ping since the freeze", async () => {
    const { clock, client, freeze, connects } = await start();
    const producer = await client.createProducer(UNBATCHED);
    freeze(TWO_INTERVALS_MS, false);
    await clock.advance(30_000);
    await producer.send("after");
    expect(connects()).toBe(1);
  });
});
