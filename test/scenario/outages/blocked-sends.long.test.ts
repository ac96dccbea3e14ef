import { defineTopic } from "@pulsewire/client";
import { expect, it } from "vitest";
import { startJobs } from "./outage-fixture.ts";

const invoices = defineTopic("public/mail/invoices", { sendTimeoutMs: 1000 });

it.each([
  ["producer_exception", { probe: () => true }, []],
  ["producer_exception", false, [0]],
  ["producer_request_hold", { probe: () => true }, []],
  ["producer_request_hold", false, [0]],
])(
  "with a full quota under %s and the breaker %o, the dead letters are %j",
  async (policy, circuitBreaker, letters) => {
    const { t, client, send, start, stored, dead, done } = await startJobs();
    await t.admin.namespaces.create("public/mail");
    await t.admin.namespaces.setBacklogQuota("public/mail", { limitSize: 1000, limitTime: -1, policy });
    const mailer = await client.subscribe({ topic: invoices, subscription: "mailer" });
    await done(client.send(invoices, "x".repeat(5000)));
    await Promise.all([t.admin.topics.unload(invoices.name), t.time.advance(2000)]);
    await send(1);
    await start("run", { circuitBreaker }, () => client.send(invoices, "invoice"));
    await t.time.advance(15_000, { timeoutMs: 0 });
    expect([stored, dead]).toEqual([[], letters]);
    await mailer.unsubscribe();
    await t.time.advance(30_000, { timeoutMs: 0 });
    expect([...stored, ...dead]).toEqual([0]);
  },
);

it.each([
  ["an open producer", true, 1000],
  ["a new producer", false, 1000],
  ["a new producer with a longer limit than its lookup", false, 60_000],
])("uses no attempt for a send of %s to a cluster that is down", async (_, isOpen, sendTimeoutMs) => {
  const { t, send, start, dead, stalls } = await startJobs();
  const other = await startJobs({ operationTimeoutMs: 2000 });
  const topic = defineTopic("invoices", { sendTimeoutMs });
  if (isOpen) await other.done(other.client.send(topic, "first"));
  await other.t.cluster.faults.broker(0).kill();
  const [error] = await Promise.all([
    other.client.send(topic, "late").catch((one) => one),
    other.t.time.advance(61_000),
  ]);
  await send(1);
  await start("run", { circuitBreaker: { probe: () => true } }, () =>
    Promise.reject(new Error("no invoice", { cause: error })),
  );
  await t.time.advance(5000);
  expect([dead, stalls()]).toEqual([[], ["outage"]]);
});
