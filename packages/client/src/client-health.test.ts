import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { FinalError } from "./errors/final-error.ts";
import { raise } from "./testing/consumer-fixture.ts";
import { outcome, startFixture } from "./testing/fixture.ts";

const topic = "persistent://public/default/t";
const HEALTHY = { ready: true, state: "open", disconnected: [] };

/** Starts a client without a logger, and collects what it prints. */
async function start() {
  const printed: string[] = [];
  for (const level of ["warn", "error"] as const) vi.spyOn(console, level).mockImplementation((t) => printed.push(t));
  onTestFinished(() => void vi.restoreAllMocks());
  return { ...(await startFixture({ producerIdleTimeoutMs: 0 })), printed };
}

describe("health and the default log", () => {
  it("name a lasting disconnection with its cause", async () => {
    const { client, broker, clock, printed } = await start();
    await client.subscribe({ topic, subscription: "s" });
    broker.on(CommandType.CONNECT, (_, connection) => {
      const body = { requestId: 0, error: ServerError.AuthenticationError, message: "the token has expired" };
      connection.send({ type: CommandType.ERROR, body });
      return true;
    });
    const since = clock.now();
    broker.connection.drop();
    await clock.advance(4000);
    expect([client.health().stalls, printed]).toEqual([undefined, []]);
    await clock.advance(4000);
    const reason = expect.stringContaining("the token has expired");
    expect(printed).toEqual([reason]);
    expect(client.health().stalls).toEqual([{ kind: "disconnected", topic, subscription: "s", reason, since }]);
    broker.off(CommandType.CONNECT);
    await clock.advance(30_000);
    expect([client.health(), printed]).toEqual([HEALTHY, [reason, expect.stringContaining("has ended after")]]);
  });

  it("name a disconnection after 5 s, also between two periodic checks", async () => {
    const { client, broker, clock, printed } = await start();
    await client.subscribe({ topic, subscription: "s" });
    await clock.advance(500);
    broker.on(CommandType.CONNECT, () => true);
    broker.connection.drop();
    await clock.advance(5200);
    expect(printed).toEqual([expect.stringContaining("has no connection")]);
  });

  it.each([
    ["IncompatibleSchema", false],
    ["AuthorizationError", true],
  ])("name a producer of client.send that gets %s, until it is idle", async (code, ready) => {
    const { client, broker, clock, printed } = await start();
    broker.refuse(CommandType.PRODUCER, ServerError[code]);
    const reason = expect.stringContaining(code);
    for (const expected of [true, ready]) {
      void outcome(client.send(topic, "x"));
      await clock.advance(100);
      expect(client.health()).toMatchObject({ ready: expected, stalls: [{ kind: "producer", topic, reason }] });
    }
    await clock.advance(30_000);
    expect([client.health().ready, printed]).toEqual([true, [reason]]);
    await clock.advance(30_000);
    expect(client.health()).toEqual(HEALTHY);
  });

  it("name sends without a receipt, across their timeouts", async () => {
    const { client, broker, clock, printed } = await start();
    const producer = await client.createProducer({ topic, sendTimeoutMs: 3000, batchingEnabled: false });
    const since = clock.now();
    broker.autoReceipts = false;
    for (let i = 0; i < 3; i++) {
      void outcome(producer.send("x"));
      await clock.advance(5000);
    }
    expect(client.health()).toMatchObject({ ready: true, stalls: [{ kind: "send", topic, since }] });
    broker.autoReceipts = true;
    await producer.send("x");
    expect([client.health(), printed.length]).toEqual([HEALTHY, 2]);
  });

  it.each(["TopicNotFound", "ProducerBlockedQuotaExceededError"])("ignore idle producers after %s", async (code) => {
    const { client, broker, clock, settle, printed } = await start();
    const deadLetterPolicy = { maxRedeliverCount: 1 };
    const consumer = await client.subscribe({ topic, subscription: "s", type: "Shared", deadLetterPolicy });
    void consumer.run(() => Promise.reject(new FinalError("never")));
    await settle();
    broker.deliver({ consumerId: 0, entryId: 0, texts: ["a"] });
    void client.send("other", "x");
    await settle();
    await clock.advance(2000);
    expect([broker.sent.map(({ texts }) => texts[0]).sort(), printed.length]).toEqual([["a", "x"], 2]);
    broker.refuse(CommandType.PRODUCER, ServerError[code]);
    broker.connection.drop();
    await clock.advance(10_000);
    expect(client.health()).toEqual(HEALTHY);
  });

  it("name a key whose messages wait behind a failed one", async () => {
    const { client, broker, clock } = await start();
    const options = { type: "Key_Shared", negativeAckRedeliveryDelayMs: 4000 } as const;
    const consumer = await client.subscribe({ topic, subscription: "s", ...options });
    void consumer.run((_, { attempt }) => (attempt === 1 ? raise() : undefined));
    for (const entryId of [0, 1]) broker.deliver({ entryId, texts: ["a"], metadata: { partitionKey: "k" } });
    await clock.advance(3000);
    expect(client.health()).toMatchObject({ ready: true, stalls: [{ kind: "failingKey", key: "k" }] });
    await clock.advance(1500);
    expect(client.health()).toEqual(HEALTHY);
  });
});
