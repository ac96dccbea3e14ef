// Replaces the processes of `examples/service` one by one with a version whose union of events has another member.
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it, onTestFinished } from "vitest";
import { root } from "../../support/bundle.ts";
import { startRealBroker } from "../../support/real-broker.ts";
import { startPostgres } from "../postgres.ts";
import { ServiceDatabase } from "./service-database.ts";
import { createServiceTopics, ServiceFleet } from "./service-fleet.ts";

const CUSTOMERS = Array.from({ length: 40 }, (_, i) => `customer-${i}`);
const PATIENCE = { timeout: 120_000, interval: 100 };

/** Returns a folder with the sources of the service before it knew cancellations. */
async function earlierSources(): Promise<string> {
  await mkdir(join(root, ".cache"), { recursive: true });
  const folder = await mkdtemp(join(root, ".cache", "service-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await cp(join(root, "examples/service/src"), folder, { recursive: true });
  const topics = await readFile(join(folder, "topics.ts"), "utf8");
  expect(topics).toContain(", Cancelled]");
  await writeFile(join(folder, "topics.ts"), topics.replace(", Cancelled]", "]"));
  return folder;
}

it("the example service gains an event type in a rolling deployment, in order and without a dead letter", async () => {
  const broker = await startRealBroker([], { hasDefaults: true });
  onTestFinished(() => broker.stop());
  const admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });
  await createServiceTopics(admin, 2);
  await admin.topics.create("orders-billing-DLQ");
  await using postgres = await startPostgres();
  const database = await ServiceDatabase.create(postgres);
  using fleet = new ServiceFleet({ PULSAR_URL: broker.serviceUrl, DATABASE_URL: postgres.url });
  const expected = new Map(CUSTOMERS.map((customer): [string, string[]] => [customer, []]));
  const order = (round: number, reason?: string): Promise<unknown> =>
    Promise.all(
      [...expected].map(async ([customer, writes]) => {
        const id = `${customer}.${round}`;
        await fleet.place({ id, customer, amount: round });
        await fleet.place({ type: "paid", id, customer, paidAt: new Date(round * 1000) });
        writes.push(id, `${id} ${round}`);
        if (reason === undefined) return;
        await fleet.place({ type: "cancelled", id, customer, reason });
        writes.push(`${id} ${round} ${reason}`);
      }),
    );

  const earlier = await earlierSources();
  await fleet.start(earlier);
  await fleet.start(earlier);
  await order(1);
  expect(await admin.schemas.list("orders")).toHaveLength(1);

  await fleet.start();
  await order(2, "late");
  // Both old workers meet the new event. They know the events that follow it, and must still hold them back.
  for (const old of [0, 1]) await expect.poll(() => fleet.logs[old], PATIENCE).toMatch(/type: Invalid/);
  await order(3);
  await fleet.stop("SIGTERM");
  await Promise.all([fleet.start(), order(4, "broken")]);
  await fleet.stop("SIGTERM");
  await order(5, "unwanted");

  const backlog = async () => (await admin.topics.partitionedStats("orders")).subscriptions.billing?.msgBacklog;
  await expect.poll(backlog, PATIENCE).toBe(0);
  expect(await database.writes()).toEqual(expected);
  expect((await admin.topics.stats("orders-billing-DLQ")).msgInCounter).toBe(0);
  expect(await admin.schemas.list("orders")).toHaveLength(2);
});
