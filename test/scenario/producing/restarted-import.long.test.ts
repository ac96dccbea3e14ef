import { expect, it } from "vitest";
import { range } from "../service-fixture.ts";
import { start } from "./waiting-places.ts";

const ROWS = range(36).map((index) => ({ data: `${index}`, key: `customer-${index % 9}` }));

it("stores each row once if a named import dies after its first entry and starts again", async () => {
  const { t, client, done } = await start({}, { brokerDeduplicationEnabled: true });
  await t.admin.topics.createPartitioned("rows", 3);
  await t.admin.subscriptions.create("rows", "s", "earliest");
  const options = { topic: "rows", producerName: "import", initialSequenceId: -1 };
  const dying = t.createClient();
  const first = await dying.createProducer(options);
  const passed = t.cluster.faults.commands.hold("SEND", { count: 1 });
  const lost = t.cluster.faults.commands.drop("SEND");
  const sends = ROWS.map((row) => first.send(row));
  const ended = Promise.allSettled(sends);
  await t.time.advance(100);
  lost[Symbol.dispose]();
  passed.release();
  await done(Promise.any(sends));
  await done(Promise.all([dying.close({ drain: true, timeoutMs: 0 }), ended]));

  const second = await done(client.createProducer(options));
  await done(Promise.all(ROWS.map((row) => second.send(row))));
  const stored = (await t.messages("rows")).map((message) => message.text());
  expect(stored.toSorted((a, b) => a - b)).toEqual(ROWS.map(({ data }) => data));
});
