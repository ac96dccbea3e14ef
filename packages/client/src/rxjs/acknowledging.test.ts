import { CommandType } from "@pulsewire/protocol";
import { lastValueFrom, NEVER, retry, Subject, share, take, toArray } from "rxjs";
import { describe, expect, it, vi } from "vitest";
import type { Message } from "../messages/message.ts";
import { MessageId } from "../messages/message-id.ts";
import { acknowledged, consumerOf, deliver, fixture, open, permits } from "../testing/rxjs-fixture.ts";
import { acknowledging, messages$ } from "./index.ts";

describe("acknowledging()", () => {
  it("acknowledges successful messages and negatively acknowledges failed ones", async () => {
    const consumer = await consumerOf({ acknowledgmentGroupTimeMs: 0 });
    const nack = vi.spyOn(consumer, "negativeAcknowledge");
    const errors: string[] = [];
    const out: string[] = [];
    messages$(consumer)
      .pipe(
        acknowledging(
          async (m: Message) => {
            if (m.text() === "bad") throw new Error("no good");
            return m.text().toUpperCase();
          },
          { onError: (error, m) => errors.push(`${m.text()}: ${(error as Error).message}`) },
        ),
      )
      .subscribe((text) => out.push(text));
    deliver(["a", "bad", "c"]);
    await fixture.settle();
    expect(out).toEqual(["A", "C"]);
    expect(errors).toEqual(["bad: no good"]);
    expect(acknowledged()).toEqual([0, 2]);
    expect(nack.mock.calls.map(([m]) => (m as Message).text())).toEqual(["bad"]);
  });

  it("accepts a function that throws or returns undefined", async () => {
    const consumer = await consumerOf({ acknowledgmentGroupTimeMs: 0 });
    const nack = vi.spyOn(consumer, "negativeAcknowledge");
    messages$(consumer)
      .pipe(
        acknowledging<never>((m) => {
          if (m.text() === "bad") throw new Error("thrown");
        }),
      )
      .subscribe();
    deliver(["bad", "good"]);
    await fixture.settle();
    expect(acknowledged()).toEqual([1]);
    expect(nack).toHaveBeenCalledTimes(1);
  });

  it.each([
    ["returns", (work) => work],
    ["resolves with", async (work) => work],
  ])("runs an observable of another library that the function %s", async (_, give) => {
    const consumer = await consumerOf({ acknowledgmentGroupTimeMs: 0 });
    const foreign = (message) => ({
      "@@observable": () => ({
        subscribe(observer) {
          if (message.text() === "bad") observer.error(new Error("no good"));
          else observer.complete();
          return { unsubscribe: () => undefined };
        },
      }),
    });
    messages$(consumer)
      .pipe(acknowledging((message) => give(foreign(message)), { onError: () => undefined }))
      .subscribe();
    deliver(["bad", "good"]);
    await fixture.settle();
    expect(acknowledged()).toEqual([1]);
  });

  it("emits a Redux-like store that the function resolves with, and acknowledges the message", async () => {
    const consumer = await consumerOf({ acknowledgmentGroupTimeMs: 0 });
    const store = { getState: () => 0, dispatch: vi.fn(), subscribe: vi.fn(), "@@observable": () => NEVER };
    const out: unknown[] = [];
    messages$(consumer)
      .pipe(acknowledging(async () => store))
      .subscribe((value) => out.push(value));
    deliver(["a", "b"]);
    await fixture.settle();
    expect(out).toEqual([store, store]);
    expect(acknowledged()).toEqual([0, 1]);
  });

  it("waits for an observable of RxJS that the function resolves with, even if it has a state", async () => {
    const consumer = await consumerOf({ acknowledgmentGroupTimeMs: 0 });
    const work = Object.assign(new Subject(), { getState: () => 0 });
    messages$(consumer)
      .pipe(acknowledging(async () => work))
      .subscribe();
    deliver(["a"]);
    await fixture.settle();
    expect(acknowledged()).toEqual([]);
    work.complete();
    await fixture.settle();
    expect(acknowledged()).toEqual([0]);
  });

  it("treats a plain value from the function as a failure", async () => {
    const consumer = await consumerOf({ acknowledgmentGroupTimeMs: 0 });
    const errors: string[] = [];
    const work = ((m: Message) => (m.text() === "good" ? undefined : m.text() === "5" ? 5 : m.text())) as never;
    messages$(consumer)
      .pipe(acknowledging(work, { onError: (error) => errors.push(String(error)) }))
      .subscribe();
    deliver(["5", "text", "good"]);
    await fixture.settle();
    expect(errors.length).toBe(2);
    expect(errors[0]).toMatch(/InvalidConfiguration: .* must return a promise, an observable or undefined, not 5/);
    expect(acknowledged()).toEqual([2]);
  });

  it("acknowledges the subscriber's last message, and messages that are being processed when it unsubscribes", async () => {
    const consumer = await consumerOf({ acknowledgmentGroupTimeMs: 0 });
    const gate = Promise.withResolvers<void>();
    const one = messages$(consumer).pipe(
      acknowledging(
        async (m) => {
          if (m.text() === "slow") await gate.promise;
          return m.text();
        },
        { concurrency: 2 },
      ),
      take(1),
    );
    const first = lastValueFrom(one);
    deliver(["slow", "quick"]);
    expect(await first).toBe("quick");
    await fixture.settle();
    expect(acknowledged()).toEqual([1]);
    gate.resolve();
    await fixture.settle();
    expect(acknowledged()).toEqual([0, 1]);
  });

  it("leaves a message unacknowledged if its observable was interrupted", async () => {
    const consumer = await consumerOf({ acknowledgmentGroupTimeMs: 0 });
    const subscription = messages$(consumer)
      .pipe(acknowledging(() => NEVER))
      .subscribe();
    deliver(["a"]);
    await fixture.settle();
    subscription.unsubscribe();
    await fixture.settle();
    expect(acknowledged()).toEqual([]);
  });

  it("returns unprocessed messages to the queue in order when the subscriber unsubscribes", async () => {
    const consumer = await consumerOf({ type: "Exclusive", receiverQueueSize: 20, acknowledgmentGroupTimeMs: 0 });
    deliver(Array.from({ length: 20 }, (_, i) => `m${i}`));
    const three = messages$(consumer).pipe(
      acknowledging(async (m) => m.text()),
      take(3),
      toArray(),
    );
    expect(await lastValueFrom(three)).toEqual(["m0", "m1", "m2"]);
    await fixture.settle();
    expect(consumer.queuedMessages).toBe(17);
    const rest: string[] = [];
    while (rest.length < 17) rest.push((await consumer.receive()).text());
    expect(rest).toEqual(Array.from({ length: 17 }, (_, i) => `m${i + 3}`));
    expect(acknowledged()).toEqual([0, 1, 2]);
    // Expect one permit for each message, even if the message was returned and received again.
    expect(permits()).toBe(40);
  });

  it("returns interrupted messages to a waiting receive when the subscriber unsubscribes", async () => {
    const consumer = await consumerOf();
    const running = messages$(consumer)
      .pipe(acknowledging(() => NEVER, { order: "key" }))
      .subscribe();
    const [x, y] = [{ partitionKey: "x" }, { partitionKey: "y" }];
    deliver(["x1", "y1", "x2", "y2"], [x, y, x, y]);
    await fixture.settle();
    const waiting = consumer.receive();
    running.unsubscribe();
    expect((await waiting).text()).toBe("x1");
    await fixture.settle();
    const rest = [await consumer.receive(), await consumer.receive(), await consumer.receive()];
    expect(rest.map((m) => m.text())).toEqual(["y1", "x2", "y2"]);
  });

  it("does not return messages to the queue if the broker redelivers them", async () => {
    const consumer = await consumerOf();
    const running = messages$(consumer)
      .pipe(acknowledging(() => NEVER))
      .subscribe();
    deliver(["a", "b"]);
    await fixture.settle();
    consumer.redeliverUnacknowledgedMessages();
    running.unsubscribe();
    await fixture.settle();
    expect(consumer.queuedMessages).toBe(0);
  });

  it("returns unprocessed messages to a reader, which continues with them after a reconnection", async () => {
    await open();
    const reader = await fixture.client.createReader({ topic: "t", startMessageId: MessageId.earliest });
    const running = messages$(reader)
      .pipe(acknowledging(() => NEVER))
      .subscribe();
    deliver(["a", "b", "c"]);
    await fixture.settle();
    running.unsubscribe();
    await fixture.settle();
    expect((await reader.readNext()).text()).toBe("a");
    fixture.broker.connection.drop();
    await fixture.clock.advance(1000);
    const again = fixture.broker.of(CommandType.SUBSCRIBE).at(-1)?.startMessageId;
    expect([again?.ledgerId, again?.entryId]).toEqual([1, 0]);
  });

  it("ends with the first failure if stopOnError is set", async () => {
    const consumer = await consumerOf();
    const running = lastValueFrom(
      messages$(consumer).pipe(acknowledging(() => Promise.reject(new Error("enough")), { stopOnError: true })),
    );
    deliver(["a"]);
    await expect(running).rejects.toThrow("enough");
  });

  it("processes one message at a time by default, or as many as configured", async () => {
    const consumer = await consumerOf();
    const gates = Array.from({ length: 6 }, () => Promise.withResolvers<void>());
    const started: string[] = [];
    messages$(consumer)
      .pipe(
        acknowledging(
          (m) => {
            started.push(m.text());
            return gates[started.length - 1]?.promise;
          },
          { concurrency: 2 },
        ),
      )
      .subscribe();
    deliver(["a", "b", "c"]);
    await fixture.settle();
    expect(started).toEqual(["a", "b"]);
    gates[0]?.resolve();
    await fixture.settle();
    expect(started).toEqual(["a", "b", "c"]);
  });

  it("keeps the order of each key while processing other keys in parallel", async () => {
    const consumer = await consumerOf();
    const gates = new Map<string, PromiseWithResolvers<void>>();
    const started: string[] = [];
    messages$(consumer)
      .pipe(
        acknowledging(
          (m) => {
            started.push(m.text());
            const gate = Promise.withResolvers<void>();
            gates.set(m.text(), gate);
            return gate.promise;
          },
          { concurrency: 8, order: "key" },
        ),
      )
      .subscribe();
    const [x, y] = [{ partitionKey: "x" }, { partitionKey: "y" }];
    deliver(["x1", "x2", "y1", "x3", "free1", "free2"], [x, x, y, x, {}, {}]);
    await fixture.settle();
    expect(started).toEqual(["x1", "y1", "free1", "free2"]);
    gates.get("x1")?.reject(new Error("on purpose"));
    await fixture.clock.advance(59_999);
    expect(started).toHaveLength(4);
    await fixture.clock.advance(1);
    expect(started.slice(4)).toEqual(["x1"]);
    gates.get("x1")?.resolve();
    await fixture.settle();
    expect(started.at(-1)).toBe("x2");
    expect(started).not.toContain("x3");
  });

  it("does not acknowledge deliveries that the application has already settled", async () => {
    const consumer = await consumerOf({ acknowledgmentGroupTimeMs: 0 });
    const nack = vi.spyOn(consumer, "negativeAcknowledge");
    messages$(consumer)
      .pipe(
        acknowledging<never>((_, delivery) => {
          delivery.negativeAcknowledge();
        }),
      )
      .subscribe();
    deliver(["a"]);
    await fixture.settle();
    expect(nack).toHaveBeenCalledTimes(1);
    expect(acknowledged()).toEqual([]);
  });

  it("stops requesting messages until processing of some messages has finished", async () => {
    const consumer = await consumerOf({ receiverQueueSize: 10 });
    messages$(consumer, { maxInFlight: 3 })
      .pipe(acknowledging(() => NEVER))
      .subscribe();
    deliver(Array.from({ length: 10 }, (_, i) => `m${i}`));
    await fixture.settle();
    expect(consumer.queuedMessages).toBe(7);
    expect(permits()).toBe(10);
  });
});

describe("acknowledging() with order by key", () => {
  const [x, y] = [{ partitionKey: "x" }, { partitionKey: "y" }];
  const ORDERED = { order: "key" } as const;

  it("processes one message at a time in the order of the topic", async () => {
    const consumer = await consumerOf();
    const texts = ["x1", "x2", "x3", "y1", "y2"];
    const done = lastValueFrom(
      messages$(consumer).pipe(
        acknowledging(async (m) => m.text(), ORDERED),
        take(5),
        toArray(),
      ),
    );
    deliver(texts, [x, x, x, y, y]);
    expect(await done).toEqual(texts);
  });

  it("keeps the delay of a failed message when the subscriber subscribes again", async () => {
    const consumer = await consumerOf({ negativeAckRedeliveryDelayMs: 1000 });
    const started: string[] = [];
    const fail = async (m: Message) => Promise.reject(new Error(String(started.push(m.text()))));
    messages$(consumer)
      .pipe(acknowledging(fail, { ...ORDERED, stopOnError: true }), retry(10))
      .subscribe({ error: () => undefined });
    deliver(["x1", "x2"], [x, x]);
    await fixture.clock.advance(1500);
    expect(started).toEqual(["x1", "x1"]);
  });

  it("lets a new subscriber wait for a message that the previous one is still processing", async () => {
    const consumer = await consumerOf({ negativeAckRedeliveryDelayMs: 10 });
    const [gate, started] = [Promise.withResolvers<void>(), [] as string[]];
    const stream = messages$(consumer).pipe(
      acknowledging(async (m) => (started.push(m.text()) === 1 ? gate.promise : undefined), ORDERED),
    );
    const first = stream.subscribe();
    deliver(["x1", "x2", "y1"], [x, x, y]);
    await fixture.settle();
    first.unsubscribe();
    stream.subscribe();
    await fixture.settle();
    gate.reject(new Error("on purpose"));
    await fixture.clock.advance(10);
    expect(started).toEqual(["x1", "y1", "x1", "x2"]);
  });

  it("does not delay draining with messages that wait behind a failed one", async () => {
    const consumer = await consumerOf();
    messages$(consumer)
      .pipe(acknowledging(() => Promise.reject(new Error("on purpose")), ORDERED))
      .subscribe();
    deliver(["x1", "x2"], [x, x]);
    await fixture.settle();
    expect(await consumer.close({ drain: true })).toEqual({ drained: true });
  });
});

it("each operator of a shared observable processes every message", async () => {
  const consumer = await consumerOf({ acknowledgmentGroupTimeMs: 0 });
  const shared = messages$(consumer).pipe(share());
  const texts = () =>
    lastValueFrom(
      shared.pipe(
        acknowledging(async (m) => m.text()),
        take(3),
        toArray(),
      ),
    );
  const both = Promise.all([texts(), texts()]);
  deliver(["a", "b", "c"]);
  expect(await both).toEqual(Array(2).fill(["a", "b", "c"]));
  expect([...new Set(acknowledged())]).toEqual([0, 1, 2]);
});
