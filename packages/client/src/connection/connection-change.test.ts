import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { PulsarClientOptions } from "../core/client-options.ts";
import { MessageId } from "../messages/message-id.ts";
import { outcome, startFixture } from "../testing/fixture.ts";
import type { ConnectionChange } from "./connection-change.ts";

const TOPIC = "persistent://public/default/t";

async function start(options: Partial<PulsarClientOptions> = {}) {
  const lines: string[] = [];
  const changes: ConnectionChange[] = [];
  const log = (text: string): void => void lines.push(text);
  const fixture = await startFixture({
    logger: { debug: () => undefined, info: log, warn: log, error: log },
    onConnectionChange: (change) => void changes.push(change),
    ...options,
  });
  const consumer = await fixture.client.subscribe({ topic: "t", subscription: "billing" });
  return { ...fixture, consumer, lines, changes, states: () => changes.map(({ state }) => state) };
}

describe("connection changes", () => {
  it("are logged in one line each, with the topic and the subscription", async () => {
    const { broker, clock, lines, changes, states } = await start();
    broker.connection.drop();
    await clock.advance(1000);
    expect(lines).toEqual([
      expect.stringMatching(`^${TOPIC}: subscription billing disconnected: `),
      expect.stringMatching(`^${TOPIC}: subscription billing connected again after \\d+ ms$`),
    ]);
    expect(states()).toEqual(["connected", "disconnected", "connected"]);
    expect(changes[1]).toMatchObject({ topic: TOPIC, subscription: "billing", error: { retryable: true } });
  });

  it("report each failed attempt, but log them at growing intervals", async () => {
    const { broker, clock, lines, states } = await start();
    await broker.stop();
    await clock.advance(600_000);
    const retries = lines.filter((line) => line.includes("retrying in"));
    expect(states().filter((state) => state === "retrying").length).toBeGreaterThan(retries.length);
    expect(retries.length).toBeGreaterThan(5);
    expect(retries.length).toBeLessThan(15);
  });

  it("report a consumer that cannot reconnect", async () => {
    const { broker, clock, consumer, client, states, lines } = await start();
    broker.refuse(CommandType.SUBSCRIBE, 19);
    broker.connection.drop();
    await clock.advance(1000);
    expect(states()).toEqual(["connected", "disconnected", "failed"]);
    expect(lines.at(-1)).toContain("subscription billing failed and will not reconnect: ");
    expect(client.health().ready).toBe(false);
    await consumer.close();
    expect(client.health().ready).toBe(true);
  });

  it("do not include the reconnection after a seek", async () => {
    const { consumer, states, lines } = await start();
    await consumer.seek(0);
    expect([states(), lines]).toEqual([["connected"], []]);
  });

  it("continue after an error of onConnectionChange", async () => {
    const { consumer, lines } = await start({
      onConnectionChange: () => {
        throw new Error("on purpose");
      },
    });
    expect(consumer.isConnected).toBe(true);
    expect(lines).toEqual(["onConnectionChange failed: Error: on purpose"]);
  });
});

describe("client.health", () => {
  it("is ready while all producers and consumers are connected", async () => {
    const { broker, clock, client } = await start();
    await client.createProducer({ topic: "u" });
    expect(client.health()).toEqual({ ready: true, state: "open", disconnected: [] });
    broker.connection.drop();
    await clock.settle();
    expect(client.health()).toEqual({
      ready: false,
      state: "open",
      disconnected: [
        { topic: TOPIC, subscription: "billing", error: expect.objectContaining({ code: "ConnectionClosed" }) },
        {
          topic: "persistent://public/default/u",
          subscription: undefined,
          error: expect.objectContaining({ code: "ConnectionClosed" }),
        },
      ],
    });
    await clock.advance(1000);
    expect(client.health().ready).toBe(true);
  });

  it("is not ready while a producer, consumer or reader is being created", async () => {
    const { broker, client, settle } = await start();
    const answers: (() => void)[] = [];
    broker.on(CommandType.PRODUCER, ({ requestId }, connection) => {
      const body = { requestId, producerName: "p", lastSequenceId: -1 };
      return answers.push(() => connection.send({ type: CommandType.PRODUCER_SUCCESS, body })) > 0;
    });
    broker.on(CommandType.SUBSCRIBE, ({ requestId }, connection) => {
      return answers.push(() => connection.send({ type: CommandType.SUCCESS, body: { requestId } })) > 0;
    });
    for (const create of [
      () => client.createProducer({ topic: "u" }),
      () => client.subscribe({ topic: "u", subscription: "v" }),
      () => client.createReader({ topic: "u", startMessageId: MessageId.latest }),
    ]) {
      const creating = create();
      expect(client.health()).toEqual({ ready: false, state: "open", disconnected: [] });
      await settle();
      expect(client.health().ready).toBe(false);
      answers.pop()?.();
      await creating;
      expect(client.health().ready).toBe(true);
    }
  });

  it("is ready again after a producer could not be created", async () => {
    const { broker, client } = await start();
    broker.refuse(CommandType.PRODUCER, 19);
    const creating = outcome(client.createProducer({ topic: "u" }));
    expect(client.health().ready).toBe(false);
    expect(await creating).not.toBe("resolved");
    expect(client.health().ready).toBe(true);
  });

  it("is not ready while the client drains, and after it is closed", async () => {
    const { broker, client, consumer, settle } = await start();
    broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await consumer.receive();
    const closing = client.close({ drain: true });
    expect(client.health()).toMatchObject({ ready: false, state: "draining" });
    await consumer.acknowledge(message);
    await settle();
    await closing;
    expect(client.health()).toEqual({ ready: false, state: "closed", disconnected: [] });
  });

  it("needs a function as onConnectionChange", async () => {
    expect(await outcome(startFixture({ onConnectionChange: "log" as never }))).toBe("InvalidConfiguration");
  });
});
