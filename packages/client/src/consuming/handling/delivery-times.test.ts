import { expect, it, vi } from "vitest";
import { start } from "../../testing/consumer-fixture.ts";

async function run() {
  const f = await start();
  const got = [];
  void f.consumer.run((message) => void got.push(message.text()));
  await f.settle();
  const startMs = f.clock.now();
  let entryId = 0;
  /** The times count from the start of the test. */
  const deliver = (text, publishMs, deliverAtMs) => {
    const metadata = { partitionKey: "k", publishTime: startMs + publishMs, deliverAtTime: startMs + deliverAtMs };
    f.broker.deliver({ entryId: entryId++, texts: [text], metadata });
    return f.settle();
  };
  return { ...f, got, deliver, startMs };
}

it("a message that is due follows an earlier one whose timer is late", async () => {
  const f = await run();
  await f.deliver("first", 0, 1000);
  await f.deliver("later", 0, 9000);
  const now = vi.spyOn(f.clock, "now").mockReturnValue(f.startMs + 1005);
  await f.deliver("overdue", 0, 500);
  await f.deliver("second", 0, 1000);
  expect(f.got).toEqual(["overdue"]);
  now.mockRestore();
  await f.clock.advance(1000);
  expect(f.got).toEqual(["overdue", "first", "second"]);
});

it("equal times keep their order if the sender's clock is a little ahead", async () => {
  const f = await run();
  for (const [text, publishMs] of Object.entries({ a: 0, b: 300, c: 900 })) await f.deliver(text, publishMs, 5000);
  await f.clock.advance(4999);
  expect(f.got).toEqual([]);
  await f.clock.advance(1);
  expect(f.got).toEqual(["a", "b", "c"]);
});

it("a sender's clock that is far ahead does not extend a delay", async () => {
  const f = await run();
  await f.deliver("right", 0, 60_000);
  await f.deliver("ahead", 3_600_000, 3_605_000);
  await f.clock.advance(4999);
  expect(f.got).toEqual([]);
  await f.clock.advance(1);
  expect(f.got).toEqual(["ahead"]);
});
