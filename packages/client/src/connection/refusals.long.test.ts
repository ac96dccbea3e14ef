import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { PulsarClientOptions } from "../core/client-options.ts";
import { outcome } from "../testing/fixture.ts";
import { type OutageFixture, startOutageFixture } from "../testing/outage-fixture.ts";

const SUBSCRIPTION = { topic: "t", subscription: "s" };
const { AuthorizationError, ConsumerAssignError, ConsumerBusy, NotAllowedError, ServiceNotReady, TooManyRequests } =
  ServerError;
/** Number of attempts in 30 s if the delay doubles from 100 ms. */
const DOUBLING = 8;

async function startWith(partitions: number, options?: PulsarClientOptions): Promise<OutageFixture> {
  const fixture = await startOutageFixture(options);
  fixture.broker.on(CommandType.PARTITIONED_METADATA, ({ requestId }, connection) => {
    connection.send({ type: CommandType.PARTITIONED_METADATA_RESPONSE, body: { requestId, partitions, response: 0 } });
    return true;
  });
  return fixture;
}

/** Refuses the requests of a type, and ends the connection. Returns the topics of the refused requests. */
function refuse(
  { broker }: OutageFixture,
  type: typeof CommandType.LOOKUP | typeof CommandType.SUBSCRIBE | typeof CommandType.PRODUCER,
  error: ServerError,
  applies: (topic: string) => boolean = () => true,
): string[] {
  const refused: string[] = [];
  broker.on(type, ({ requestId, topic }, connection) => {
    if (!applies(topic)) return false;
    refused.push(topic);
    connection.send({ type: CommandType.ERROR, body: { requestId, error, message: "on purpose" } });
    return true;
  });
  broker.connections.at(-1)?.drop();
  return refused;
}

describe("after a refusal", () => {
  it.each([
    ["an overloaded broker", CommandType.LOOKUP, TooManyRequests],
    ["a topic without an owner", CommandType.LOOKUP, ServiceNotReady],
    ["a topic that is not loaded", CommandType.SUBSCRIBE, ServiceNotReady],
    ["a limit of consumers", CommandType.SUBSCRIBE, ConsumerBusy],
    ["a subscribe rate", CommandType.SUBSCRIBE, NotAllowedError],
    ["a revoked permission", CommandType.LOOKUP, AuthorizationError],
  ] as const)("a waiting consumer backs off, is named, and goes on: %s", async (_, type, error) => {
    const fixture = await startWith(0);
    const { client, broker, after } = fixture;
    const receiving = (await client.subscribe(SUBSCRIPTION)).receive();
    const refused = refuse(fixture, type, error);
    expect(await after(30_000, receiving)).toBe("pending");
    expect(refused).toHaveLength(DOUBLING + 1);
    const stalls = [{ kind: "disconnected", reason: expect.stringContaining("on purpose") }];
    expect(client.health()).toMatchObject({ ready: false, stalls });
    broker.off(type);
    await after(25_000, receiving);
    broker.deliver({ entryId: 0, texts: ["m"] });
    expect(await after(0, receiving)).toBe("resolved");
  });

  it("the delays follow the options", async () => {
    const delays: number[] = [];
    const fixture = await startWith(0, {
      startingBackoffIntervalMs: 2000,
      maxBackoffIntervalMs: 9000,
      onConnectionChange: (change) => change.state === "retrying" && delays.push(change.delayMs),
    });
    const receiving = (await fixture.client.subscribe(SUBSCRIPTION)).receive();
    refuse(fixture, CommandType.LOOKUP, TooManyRequests);
    await fixture.after(20_000, receiving);
    expect(delays.map((ms) => Math.ceil(ms / 1000))).toEqual([2, 4, 8, 9]);
  });

  it("one partition asks for the others, which follow it at once", async () => {
    const fixture = await startWith(20);
    const { client, broker, clock } = fixture;
    await client.subscribe(SUBSCRIPTION);
    const refused = refuse(fixture, CommandType.LOOKUP, TooManyRequests);
    await clock.advance(1000);
    refused.length = 0;
    await clock.advance(29_000);
    expect(refused).toHaveLength(5);
    broker.off(CommandType.LOOKUP);
    while (client.health().disconnected.length === 20) await clock.advance(500);
    expect(client.health().ready).toBe(true);
  });

  it.each([ServiceNotReady, TooManyRequests])(
    "refused partitions do not hold up one that is back: %i",
    async (error) => {
      const fixture = await startWith(16);
      const { client, clock } = fixture;
      await client.subscribe(SUBSCRIPTION);
      let isBack = false;
      refuse(fixture, CommandType.SUBSCRIBE, error, (topic) => !isBack || !topic.endsWith("-15"));
      await clock.advance(20_000);
      isBack = true;
      await clock.advance(error === ServiceNotReady ? 6000 : 32_000);
      expect(client.health().disconnected).toHaveLength(15);
    },
  );

  it("a new call gets an attempt at once", async () => {
    const fixture = await startWith(0);
    const consumer = await fixture.client.subscribe(SUBSCRIPTION);
    refuse(fixture, CommandType.LOOKUP, TooManyRequests);
    await fixture.clock.advance(28_000);
    fixture.broker.off(CommandType.LOOKUP);
    expect(await fixture.after(100, consumer.unsubscribe())).toBe("resolved");
  });

  it.each([0, 1, 2])("partition %i does not keep a send to another one waiting", async (stuck) => {
    const fixture = await startWith(3);
    const partition = (stuck + 1) % 3;
    const producer = await fixture.client.createProducer({ topic: "t", messageRouter: () => partition });
    let isBack = false;
    refuse(fixture, CommandType.PRODUCER, ServiceNotReady, (topic) => !isBack || topic.endsWith(`-${stuck}`));
    const sending = producer.send("m");
    expect(await fixture.after(15_000, sending)).toBe("pending");
    isBack = true;
    expect(await fixture.after(3000, sending)).toBe("resolved");
  });

  it.each(["send", "client.send", "subscribe"])(
    "%s backs off under overload, but tries before its limit",
    async (call) => {
      const fixture = await startWith(0);
      const { client, broker, after } = fixture;
      const producer = call === "send" ? await client.createProducer({ topic: "t" }) : undefined;
      const refused = refuse(fixture, CommandType.LOOKUP, TooManyRequests);
      const calling =
        call === "subscribe" ? client.subscribe(SUBSCRIPTION) : (producer?.send("m") ?? client.send("t", "m"));
      expect(await after(28_000, calling)).toBe("pending");
      expect(refused.length).toBeLessThanOrEqual(DOUBLING + 1);
      broker.off(CommandType.LOOKUP);
      expect(await after(1900, calling)).toBe("resolved");
    },
  );

  it("the delay does not continue that of an outage before it", async () => {
    const fixture = await startWith(0);
    const { client, broker, clock, fail, heal } = fixture;
    void outcome((await client.subscribe(SUBSCRIPTION)).receive());
    const refused = refuse(fixture, CommandType.LOOKUP, ServiceNotReady);
    await clock.advance(5000);
    fail("refused");
    await clock.advance(20_000);
    heal();
    refused.length = 0;
    while (refused.length === 0) await clock.advance(50);
    broker.off(CommandType.LOOKUP);
    await clock.advance(100);
    expect(client.health().ready).toBe(true);
  });

  it("a consumer waits for the hash ranges of its own lost connection", async () => {
    const fixture = await startWith(0);
    const keySharedPolicy = { mode: "Sticky", ranges: [[0, 65_535]] } as const;
    await fixture.client.subscribe({ ...SUBSCRIPTION, type: "Key_Shared", keySharedPolicy });
    refuse(fixture, CommandType.SUBSCRIBE, ConsumerAssignError);
    await fixture.clock.advance(1000);
    fixture.broker.off(CommandType.SUBSCRIBE);
    await fixture.clock.advance(1000);
    expect(fixture.client.health().ready).toBe(true);
  });

  it.each([
    ["AuthorizationError", AuthorizationError],
    ["NotAllowedError", NotAllowedError],
  ])("a producer outlasts %s, and rejects sends only while it lasts", async (code, error) => {
    const fixture = await startWith(0);
    const { client, broker, after } = fixture;
    const producer = await client.createProducer({ topic: "t" });
    for (const [lengthMs, result] of [
      [3000, "pending"],
      [7000, code],
    ] as const) {
      refuse(fixture, CommandType.PRODUCER, error);
      expect(await after(lengthMs, producer.send("m"))).toBe(result);
      broker.off(CommandType.PRODUCER);
      expect(await after(1100, producer.send("m"))).toBe("resolved");
    }
  });

  it("the log has no stack of the client's own code", async () => {
    const lines: string[] = [];
    const log = (line: string): void => void lines.push(line);
    const fixture = await startWith(0, { logger: { debug: log, info: log, warn: log, error: log } });
    await fixture.client.subscribe(SUBSCRIPTION);
    fixture.fail("refused");
    await fixture.clock.advance(10_000);
    expect(lines).toContainEqual(expect.stringContaining("has no connection: ConnectionError: ConnectFailed"));
    expect(lines.filter((line) => line.includes("\n"))).toEqual([]);
  });
});

describe("a connection that the broker throttles", () => {
  type Neighbour = (fixture: OutageFixture) => Promise<unknown>;
  const NEIGHBOURS: [string, Neighbour][] = [
    ["a consumer", ({ client }) => client.subscribe({ topic: "other", subscription: "s" })],
    ["a producer", ({ client }) => client.createProducer({ topic: "other" })],
  ];

  it.each(NEIGHBOURS)("is kept for %s, whatever times out", async (_, open) => {
    const fixture = await startWith(0, { operationTimeoutMs: 4000 });
    const { client, broker, after } = fixture;
    await open(fixture);
    const producer = await client.createProducer({ topic: "t", sendTimeoutMs: 3000 });
    const { channel } = broker.connection;
    channel.pause();
    for (let i = 0; i < 3; i++) expect(await after(3010, producer.send({ data: "m", sequenceId: 1 }))).toBe("Timeout");
    expect(await after(4010, client.getPartitionsForTopic("t"))).toBe("Timeout");
    expect(await after(10_000, client.send("third", "m"))).toBe("Timeout");
    channel.resume();
    expect(await after(100, producer.send({ data: "m", sequenceId: 2 }))).toBe("resolved");
    expect(client.health().disconnected).toEqual([]);
    expect(broker.of(CommandType.PRODUCER).filter(({ topic }) => topic.endsWith("/t"))).toHaveLength(1);
  });

  it.each([0, 30_000])("is replaced if it stays silent, with a keep-alive of %i ms", async (keepAliveIntervalMs) => {
    const { client, fail, heal, after } = await startWith(0, { keepAliveIntervalMs });
    await client.subscribe(SUBSCRIPTION);
    const producer = await client.createProducer({ topic: "t", sendTimeoutMs: 3000 });
    fail("silent");
    heal();
    expect(await after(64_000, producer.send("m"))).toBe("Timeout");
    expect(await after(100, producer.send("m"))).toBe("resolved");
  });
});
