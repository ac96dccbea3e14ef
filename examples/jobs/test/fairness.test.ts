import { expect, test } from "vitest";
import { runFairly } from "../src/fairness.ts";
import { acme, globex } from "../src/topics.ts";
import { ids, startWorkers } from "./workers.ts";

test("a lone tenant gets all places, and a second one does not wait for its backlog", async () => {
  const { t, clients, send } = await startWorkers();
  const started = [];
  const running = [];
  const handler = ({ value: { id } }) => {
    started.push(id);
    return new Promise((finish) => running.push(finish));
  };
  const pass = () => t.time.advance(100, { timeoutMs: 0 }); // Does not wait for the running jobs.
  for (const client of clients) await runFairly(client, [acme, globex], handler, 2);

  await send(acme, ...ids("acme", 200));
  await expect.poll(() => running).toHaveLength(6);
  await send(globex, ...ids("globex", 9));
  await pass();
  for (let round = 0; round < 3; round++) {
    expect(running).toHaveLength(6);
    for (const finish of running.splice(0)) finish();
    await pass();
    await expect.poll(() => running).toHaveLength(6);
  }

  // The tenants have shared the 18 places of these three rounds equally.
  expect(started.slice(6).filter((id) => id.startsWith("globex"))).toHaveLength(9);
  expect(started).toHaveLength(24);
});

test("a failed job frees its place, and becomes a dead letter of its tenant", async () => {
  const { t, clients, send } = await startWorkers();
  const done = [];
  const handler = ({ value: { id } }) => {
    if (id.startsWith("bad")) throw new Error("no paper");
    done.push(id);
  };
  for (const client of clients) await runFairly(client, [acme, globex], handler, 1);
  await send(acme, ...ids("bad", 4));
  await t.time.advance(60_000);
  await send(globex, "good");
  await t.settle();
  expect(done).toEqual(["good"]);
  expect(await t.messages("reports-acme-workers-DLQ")).toHaveLength(4);
});
