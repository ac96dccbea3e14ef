import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MessageId, stringSchema } from "@pulsewire/client";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { ClusterSnapshot } from "@pulsewire/server";
import { startTestCluster, type TestClusterOptions } from "@pulsewire/server/testing";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { restoreBackup } from "../../packages/server/src/cluster/data-folder/backup/restore-backup.ts";
import { CLICKS, EVENTS, ORDERS, PAYMENTS, PRICES } from "./content.ts";
import { RECORDS, RELEASES, readArchive, writeFiles } from "./release.ts";

/** The release without transactions, compaction, scalable topics, backups and snapshots. */
const FIRST = "0.1.0";

let scratch: string;
let dataDir: string;
beforeEach(() => {
  scratch = mkdtempSync(join(tmpdir(), "pulsewire-release-"));
  dataDir = join(scratch, "data");
});
afterEach(() => rmSync(scratch, { recursive: true, force: true }));

/** Starts a cluster and checks that it has everything that `writeContent` wrote, and accepts more. */
async function expectContent(release: string, options: TestClusterOptions): Promise<void> {
  const errors: unknown[] = [];
  await using t = await startTestCluster({ ...options, onError: (error) => errors.push(error) });
  const get = async (path: string): Promise<unknown> => (await fetch(`${t.adminUrl}/admin/v2/${path}`)).json();
  expect(await get("tenants/shop")).toMatchObject({ adminRoles: ["owner"] });
  expect(await get("namespaces/shop/eu/retention")).toEqual({ retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
  expect(await get("persistent/shop/eu/orders/maxProducers")).toBe(7);
  expect(await get("schemas/shop/eu/orders/schema")).toMatchObject({ type: "STRING", version: 0 });
  expect((await t.messages(EVENTS)).map((message) => message.text()).sort()).toEqual(["event 0", "event 1"]);

  const schema = stringSchema();
  const orders = await t.messages(ORDERS, { schema });
  expect(orders.map(({ value, key, properties }) => [value, key, properties])).toEqual(
    [0, 1, 2, 3, 4, 5].map((i) => [`order ${i}`, `k${i}`, { number: String(i) }]),
  );
  const producer = await t.client.createProducer({ topic: ORDERS, producerName: "checkout", schema });
  expect(producer.lastSequenceId).toBe(5);
  await producer.send({ value: "order 6" });
  const consumer = await t.client.subscribe({ topic: ORDERS, subscription: "billing", type: "Shared", schema });
  const unacknowledged: string[] = [];
  while (unacknowledged.at(-1) !== "order 6") unacknowledged.push((await consumer.receive()).value);
  expect(unacknowledged).toEqual(["order 1", "order 3", "order 5", "order 6"]);
  if (release !== FIRST) {
    const firstOf = async (topic: string, readCompacted = false): Promise<string> => {
      const reader = await t.client.createReader({ topic, startMessageId: MessageId.earliest, readCompacted });
      return (await reader.readNext()).text();
    };
    expect([await firstOf(PAYMENTS), await firstOf(PRICES, true), await firstOf(CLICKS)]).toEqual([
      "commit",
      "new price",
      "click",
    ]);
  }
  expect(errors).toEqual([]);
}

describe.each(RELEASES)("what release %s has stored opens whole", (release) => {
  const pathOf = (name: string): string => join(RECORDS, release, name);

  it.each(["data", "crashed-data"])("a data directory (%s)", async (name) => {
    writeFiles(dataDir, readArchive(pathOf(`${name}.json.gz`)));
    await expectContent(release, { dataDir });
  });

  if (release === FIRST) return;

  it("a backup", async () => {
    const from = join(scratch, "backup");
    writeFiles(from, readArchive(pathOf("backup.json.gz")));
    const { clock, random } = createNodeRuntime();
    await restoreBackup({ from, to: dataDir, clock, random });
    await expectContent(release, { dataDir });
  });

  it("a snapshot", async () => {
    await expectContent(release, { from: await ClusterSnapshot.load(pathOf("snapshot.bin")) });
  });
});
