import { AsyncLocalStorage } from "node:async_hooks";
import { CommandType } from "@pulsewire/protocol";
import { createNodeClientRuntime } from "@pulsewire/runtime/node";
import { describe, expect, it, onTestFinished } from "vitest";
import { FullClient } from "../../client.ts";
import type { Message } from "../../messages/message.ts";
import { acknowledging, mergeMapByKey, messages$ } from "../../rxjs/index.ts";
import { acks, redelivered, start } from "../../testing/consumer-fixture.ts";
import { FakeBroker } from "../../testing/fake-broker.ts";
import { isSettled, memoryRuntime, startFixture } from "../../testing/fixture.ts";
import type { Consumer } from "../options/consumer.ts";

const WAYS = ["run", "listener", "for await", "RxJS"] as const;
const { clock: nodeClock } = createNodeClientRuntime();
const OPTIONS = { topic: "t", subscription: "s" };

async function consume(
  client: FullClient,
  way: (typeof WAYS)[number],
  handle: (m: Message, c: Consumer) => Promise<void>,
) {
  if (way === "listener") return client.subscribe({ ...OPTIONS, messageListener: handle });
  const consumer = await client.subscribe(OPTIONS);
  const loop = async () => {
    for await (const message of consumer) await handle(message, consumer);
  };
  if (way === "run") void consumer.run((message) => handle(message, consumer));
  else if (way === "for await") void loop();
  else
    messages$(consumer)
      .pipe(acknowledging((message) => handle(message, consumer)))
      .subscribe();
  return consumer;
}

describe.each(WAYS)("the application's code in %s", (way) => {
  it("runs in the async context in which it was started", async () => {
    const { clock, network, runtime } = memoryRuntime();
    const broker = await FakeBroker.start(network);
    const client = new FullClient({ serviceUrl: broker.url }, { ...createNodeClientRuntime(), ...runtime });
    const storage = new AsyncLocalStorage<string>();
    // Until then, it slows down each promise of all later test files.
    onTestFinished(() => storage.disable());
    const seen: unknown[] = [];
    await storage.run("request", () => client.createProducer({ topic: "t" }));
    await storage.run("worker", () => consume(client, way, async () => void seen.push(storage.getStore())));
    for (const entryId of [0, 1]) {
      await clock.advance(1);
      storage.run("socket", () => broker.deliver({ entryId, texts: ["a", "b"] }));
    }
    await clock.advance(1);
    expect(seen).toEqual(Array(4).fill("worker"));
  });

  it("lets the event loop run between short synchronous calls", async () => {
    const { clock, network, runtime } = memoryRuntime();
    const broker = await FakeBroker.start(network);
    let [workedMs, turns] = [0, 0];
    const busy = Object.assign(Object.create(clock), {
      now: () => clock.now(),
      setTimer: clock.setTimer.bind(clock),
      setTicker: clock.setTicker.bind(clock),
      monotonicMs: () => clock.monotonicMs() + workedMs,
      soon: (callback: () => void) =>
        nodeClock.soon(() => {
          turns++;
          callback();
        }),
    });
    const client = new FullClient({ serviceUrl: broker.url }, { ...runtime, clock: busy });
    const callsByTurn = new Map<number, number>();
    const done = Promise.withResolvers<void>();
    await consume(client, way, async () => {
      workedMs += 25;
      callsByTurn.set(turns, (callsByTurn.get(turns) ?? 0) + 1);
      if (workedMs === 25 * 100) done.resolve();
    });
    broker.deliver({ entryId: 0, texts: Array(100).fill("a") });
    await done.promise;
    expect(Math.max(...callsByTurn.values())).toBeLessThanOrEqual(20);
  });
});

describe.each(["run", "listener"] as const)("a handler of %s", (way) => {
  it.each<[string, (consumer: Consumer, client: FullClient) => Promise<unknown>]>([
    ["close", (consumer) => consumer.close()],
    ["close({ drain: true })", (consumer) => consumer.close({ drain: true })],
    ["unsubscribe", (consumer) => consumer.unsubscribe()],
    ["client.close", (_, client) => client.close()],
    ["client.close({ drain: true })", async (_, client) => client.close({ drain: true })],
  ])("can await %s without waiting for itself", async (_, close) => {
    const { client, broker, settle } = await startFixture();
    const closed = Promise.withResolvers<void>();
    await consume(client, way, async (_message, consumer) => {
      await new Promise<void>(nodeClock.soon);
      await close(consumer, client);
      closed.resolve();
    });
    await settle();
    broker.deliver({ entryId: 0, texts: ["a"] });
    await closed.promise;
    expect(broker.of(CommandType.ACK)).toEqual([]);
  });
});

it("a handler that awaits close still waits for the other handlers", async () => {
  const f = await start({ acknowledgmentGroupTimeMs: 0 });
  const [gate, closed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const handler = async (message: Message): Promise<void> => {
    if (message.text() === "slow") return gate.promise;
    await undefined;
    await f.consumer.close();
    closed.resolve();
  };
  void f.consumer.run(handler, { concurrency: 2 });
  f.broker.deliver({ entryId: 0, texts: ["slow"] });
  f.broker.deliver({ entryId: 1, texts: ["closes"] });
  await f.clock.advance(1000);
  expect(await isSettled(closed.promise)).toBe(false);
  gate.resolve();
  await closed.promise;
  expect(acks(f)).toEqual([["individual", "0"]]);
});

describe("starting, stopping and starting again in one tick", () => {
  it("works for run", async () => {
    const f = await start();
    const [stopping, texts] = [new AbortController(), [] as string[]];
    const first = f.consumer.run(() => texts.push("first"), { signal: stopping.signal });
    stopping.abort();
    void f.consumer.run((message) => texts.push(message.text()));
    await first;
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.settle();
    expect(texts).toEqual(["a"]);
  });

  it("works for an iterator", async () => {
    const f = await start();
    const first = f.consumer[Symbol.asyncIterator]();
    const ended = first.next();
    void first.return();
    const next = f.consumer[Symbol.asyncIterator]().next();
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    expect([(await ended).done, (await next).value?.text()]).toEqual([true, "a"]);
  });

  it("works for the consumers of an Exclusive subscription", async () => {
    const { client, broker } = await startFixture();
    void client.subscribe(OPTIONS).then((consumer) => consumer.close());
    await client.subscribe(OPTIONS);
    const { SUBSCRIBE, CLOSE_CONSUMER } = CommandType;
    const commands = broker.types.filter((type) => type === SUBSCRIBE || type === CLOSE_CONSUMER);
    expect(commands).toEqual([SUBSCRIBE, CLOSE_CONSUMER, SUBSCRIBE]);
  });

  it("opens one consumer for an observable", async () => {
    const { client, broker, settle } = await startFixture();
    messages$(client, OPTIONS).subscribe().unsubscribe();
    messages$(client, OPTIONS).subscribe();
    await settle();
    expect(broker.of(CommandType.SUBSCRIBE)).toHaveLength(1);
  });
});

it.each(["acknowledging", "mergeMapByKey"])(
  "the ack timeout does not run while a message waits in %s",
  async (name) => {
    const f = await start({ type: "Shared", ackTimeoutMs: 1000, acknowledgmentGroupTimeMs: 0 });
    const work = () => new Promise<void>((resolve) => f.clock.setTimer(600, resolve));
    const deliveries = messages$(f.consumer);
    if (name === "acknowledging") deliveries.pipe(acknowledging(work)).subscribe();
    else deliveries.pipe(mergeMapByKey((d) => work().then(() => d.acknowledge()), { keyOf: () => "k" })).subscribe();
    for (let entryId = 0; entryId < 5; entryId++) f.broker.deliver({ entryId, texts: ["a"] });
    await f.clock.advance(5000);
    expect([acks(f).length, redelivered(f)]).toEqual([5, []]);
  },
);

it("a late negative acknowledgement does not fail the next attempt, or an acknowledged message", async () => {
  const limits = { negativeAckRedeliveryDelayMs: 10, deadLetterPolicy: { maxRedeliverCount: 1 } };
  const f = await start({ type: "Key_Shared", ...limits });
  const pause = (ms: number) => new Promise<void>((resolve) => f.clock.setTimer(ms, resolve));
  const handler = async (message: Message, { attempt }: { attempt: number }): Promise<void> => {
    await pause(attempt === 1 ? 150 : 80);
    if (attempt === 2) await f.consumer.acknowledge(message);
    f.consumer.negativeAcknowledge(message);
  };
  void f.consumer.run(handler, { handlerTimeoutMs: 100, onError: () => undefined });
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  await f.clock.advance(1000);
  expect([acks(f), f.broker.sent, redelivered(f)]).toEqual([[["individual", "0"]], [], []]);
});

it("a handler that closes its consumer at once lets the other handlers finish", async () => {
  const f = await start({ acknowledgmentGroupTimeMs: 0 });
  const gate = Promise.withResolvers<void>();
  const running = f.consumer.run((m) => (m.text() === "slow" ? gate.promise : f.consumer.close()), { concurrency: 2 });
  f.broker.deliver({ entryId: 0, texts: ["slow"] });
  f.broker.deliver({ entryId: 1, texts: ["closes"] });
  await f.settle();
  gate.resolve();
  await running;
  expect(acks(f)[0]).toEqual(["individual", "0"]);
});

it("a handler can throw a value that has no text", async () => {
  const f = await start();
  void f.consumer.run(() => Promise.reject(Object.create(null)));
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  await f.settle();
  expect(f.lines).toEqual([expect.stringContaining("a value without a text")]);
});

it("redeliverUnacknowledgedMessages moves a message to the dead-letter topic after its last delivery", async () => {
  const f = await start({ type: "Shared", deadLetterPolicy: { maxRedeliverCount: 2 } });
  for (const redeliveryCount of [0, 1, 2]) {
    f.broker.deliver({ entryId: 0, texts: ["a"], redeliveryCount });
    await f.consumer.receive();
    expect(f.broker.sent).toEqual([]);
    f.consumer.redeliverUnacknowledgedMessages();
    await f.settle();
  }
  expect(f.broker.sent.map(({ texts }) => texts)).toEqual([["a"]]);
});

it("a message keeps its delay and its attempts if its batch is redelivered while the application has it", async () => {
  const f = await start({
    type: "Shared",
    negativeAckRedeliveryDelayMs: 100,
    deadLetterPolicy: { maxRedeliverCount: 1 },
  });
  f.broker.deliver({ entryId: 0, texts: ["a", "b"] });
  f.consumer.negativeAcknowledge(await f.consumer.receive());
  const b = await f.consumer.receive();
  await f.clock.advance(100);
  f.broker.deliver({ entryId: 0, texts: ["a", "b"], redeliveryCount: 1 });
  await f.settle();
  f.consumer.negativeAcknowledge(b);
  expect(await f.drain()).toEqual(["a"]);
  await f.clock.advance(100);
  expect([await f.drain(), f.broker.sent]).toEqual([["b"], []]);
});

describe("while the first attempts of run are in progress", () => {
  async function running() {
    const f = await start({ type: "Shared", acknowledgmentGroupTimeMs: 0, negativeAckRedeliveryDelayMs: 10 });
    const [gate, started] = [Promise.withResolvers<void>(), [] as Message[]];
    void f.consumer.run((message) => (started.push(message) > 0 ? gate.promise : undefined), { concurrency: 3 });
    await f.clock.advance(1000);
    for (const entryId of [0, 1]) f.broker.deliver({ entryId, texts: [`m${entryId}`] });
    await f.settle();
    expect(started).toHaveLength(2);
    const finish = () => {
      gate.resolve();
      return f.clock.advance(100);
    };
    return { f, started, finish };
  }

  it("a negative acknowledgement by id fails only its message", async () => {
    const { f, started, finish } = await running();
    f.consumer.negativeAcknowledge((started[0] as Message).messageId);
    await finish();
    expect([acks(f), redelivered(f)]).toEqual([[["individual", "1"]], [[0]]]);
  });

  it("a seek keeps them from acknowledging", async () => {
    const { f, finish } = await running();
    await Promise.all([f.consumer.seek(0), f.clock.advance(1000)]);
    await finish();
    expect(acks(f)).toEqual([]);
  });

  it("nothing happens, so a negative acknowledgement after their success is ignored", async () => {
    const { f, started, finish } = await running();
    await finish();
    f.consumer.negativeAcknowledge(started[0] as Message);
    await f.clock.advance(100);
    expect([acks(f).length, redelivered(f)]).toEqual([2, []]);
  });
});
