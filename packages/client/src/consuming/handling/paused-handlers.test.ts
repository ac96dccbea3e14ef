import { expect, it } from "vitest";
import { UnavailableError } from "../../errors/unavailable-error.ts";
import { acknowledging, messages$ } from "../../rxjs/index.ts";
import { acks, start } from "../../testing/consumer-fixture.ts";

const OPTIONS = { type: "Exclusive", acknowledgmentGroupTimeMs: 0 };

it.each([
  ["run", (consumer, handle) => void consumer.run(handle)],
  ["acknowledging", (consumer, handle) => messages$(consumer).pipe(acknowledging(handle)).subscribe()],
])("%s starts no queued message during a pause, and continues in order", async (_, use) => {
  const f = await start(OPTIONS);
  const work = Promise.withResolvers();
  const started = [];
  use(f.consumer, (message) => started.push(message.text()) && work.promise);
  f.broker.deliver({ entryId: 0, texts: ["a", "b", "c"] });
  await f.settle();
  f.consumer.pause({ handlers: true });
  work.resolve();
  await f.clock.advance(1000);
  expect(started).toEqual(["a"]);
  f.consumer.resume();
  await f.settle();
  expect(started).toEqual(["a", "b", "c"]);
});

it("a drain starts no message during an outage, although the rest of its batch waits", async () => {
  const f = await start({ ...OPTIONS, batchIndexAckEnabled: false });
  const started = [];
  const handle = async (message) => {
    started.push(message.text());
    if (message.text() === "slow") await Promise.withResolvers().promise;
    if (message.text() === "a") throw new UnavailableError("on purpose", { retryAfterMs: 1000 });
  };
  void f.consumer.run(handle, { concurrency: 2 });
  f.broker.deliver({ entryId: 0, texts: ["slow", "a", "b"] });
  await f.settle();
  const closing = f.consumer.close({ drain: true, timeoutMs: 5000 });
  await f.clock.advance(6000);
  expect([started, acks(f), await closing]).toEqual([["slow", "a"], [], { drained: false }]);
});
