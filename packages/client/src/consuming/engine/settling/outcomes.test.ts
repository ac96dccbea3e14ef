import { describe, expect, it } from "vitest";
import { acknowledging, messages$ } from "../../../rxjs/index.ts";
import { raise } from "../../../testing/consumer-fixture.ts";
import { startFixture } from "../../../testing/fixture.ts";

/** Returns an object whose other methods do nothing. */
const stub = (methods) => new Proxy(methods, { get: (target, name) => target[name] ?? (() => undefined) });

/** Delivers two messages, and records what the observer passes on about each. */
async function observe(options = {}) {
  const events = [[], []];
  const errors = [];
  const observed = stub({
    taken: ({ messageId }) => events[messageId.entryId].push("started"),
    attemptEnded: ({ entryId }, outcome) => events[entryId].push(outcome),
    processing: (_, run) => run(),
  });
  const producer = stub({ sending: (message) => ({ message, sending: stub({}) }) });
  const f = await startFixture({
    telemetry: stub({ consumer: () => observed, producer: () => producer }),
    logger: stub({ error: (text) => errors.push(text) }),
  });
  const consumer = await f.client.subscribe({ topic: "t", subscription: "s", type: "Key_Shared", ...options });
  await f.settle();
  for (const [entryId, text] of ["bad", "good"].entries()) f.broker.deliver({ entryId, texts: [text] });
  await f.settle();
  return { ...f, consumer, events, errors };
}

const handle = (message) => (message.text() === "bad" ? raise() : undefined);

describe("the observer", () => {
  it.each([
    ["run", {}, (consumer) => consumer.run(handle)],
    ["runBatches", {}, (consumer) => consumer.runBatches((all) => all.map(handle), { maxWaitMs: 0 })],
    ["acknowledging", {}, (consumer) => messages$(consumer).pipe(acknowledging(handle)).subscribe()],
    ["a listener", { messageListener: (m, consumer) => handle(m) ?? consumer.acknowledge(m) }, () => undefined],
  ])("learns one outcome for each attempt of %s, and logs the error once", async (_, options, consume) => {
    const { consumer, clock, events, errors } = await observe(options);
    consume(consumer);
    await clock.advance(10);
    expect(events).toEqual([
      ["started", "negative"],
      ["started", "succeeded"],
    ]);
    expect(errors).toEqual([expect.stringContaining("on purpose")]);
  });

  it.each([
    ["deadLetter", "negative"],
    ["acknowledge", "negative"],
    ["stop", "returned"],
  ])("takes the decision %s for no success", async (decision, outcome) => {
    const { consumer, clock, events, errors } = await observe({ deadLetterPolicy: { maxRedeliverCount: 3 } });
    consumer.run(handle, { onError: () => decision }).catch(() => undefined);
    await clock.advance(10);
    expect(events[0]).toEqual(["started", outcome]);
    expect(errors).toEqual(decision === "deadLetter" ? [expect.stringMatching(/dead letter.*on purpose/)] : []);
  });

  it("learns of each retry from a copy, and of no outcome for the dead letter", async () => {
    const { consumer, clock, events } = await observe({
      negativeAckRedeliveryDelayMs: 100,
      deadLetterPolicy: { maxRedeliverCount: 1 },
    });
    void consumer.run(handle);
    await clock.advance(1000);
    expect(events[0]).toEqual(["started", "negative", "started", "negative"]);
    expect(consumer.stats().acknowledged).toBe(2);
  });

  it("learns of a timeout after receive, and counts a repeated acknowledgement once", async () => {
    const { consumer, clock, events } = await observe({ ackTimeoutMs: 1000 });
    await consumer.receive();
    const good = await consumer.receive();
    await consumer.acknowledge([good, good.messageId]);
    await clock.advance(1500);
    expect(events).toEqual([
      ["started", "timeout"],
      ["started", "succeeded"],
    ]);
  });
});
