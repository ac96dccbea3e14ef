import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ClusterSnapshot } from "@pulsewire/server";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { expect, onTestFinished, test } from "vitest";

/** Consumes and acknowledges the three messages, and waits until the topic has deleted their ledger. */
async function consumeAll(t: TestCluster): Promise<string[]> {
  await using consumer = await t.client.subscribe({ topic: "t", subscription: "s" });
  const texts: string[] = [];
  while (texts.length < 3) {
    const message = await consumer.receive(5000);
    texts.push(message.text());
    await consumer.acknowledge(message);
  }
  await t.time.advance(300_000);
  await expect.poll(async () => (await t.admin.topics.stats("t")).offloadedStorageSize).toBe(0);
  await t.settle();
  return texts;
}

test("clusters from a snapshot with offloaded ledgers are independent of each other and of the original", async () => {
  const folder = mkdtempSync(join(tmpdir(), "offload-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const objects = (): string[] => readdirSync(folder).filter((name) => name.includes("-ledger-"));
  const settings = {
    managedLedgerOffloadDriver: "filesystem",
    fileSystemURI: pathToFileURL(folder).href,
    managedLedgerOffloadDeletionLagMs: 0,
  };
  const options = { clock: "virtual", settings } as const;
  await using t = await startTestCluster(options);
  await t.cluster.seed([{ topic: "t", subscriptions: ["s"], messages: [{ value: "a" }, { value: "b" }] }]);
  await t.admin.topics.unload("t");
  await t.admin.topics.offload("t", await (await t.client.createProducer({ topic: "t" })).send("c"));
  await expect.poll(async () => (await t.admin.topics.offloadStatus("t")).status).toBe("SUCCESS");
  await t.time.advance(300_000);
  const from = await t.snapshot();
  const written = objects();
  expect(written).not.toEqual([]);

  await using first = await startTestCluster({ ...options, from });
  const second = ClusterSnapshot.fromBytes((await first.snapshot()).toBytes());
  expect(await consumeAll(first)).toEqual(["a", "b", "c"]);
  expect(objects()).toEqual(written);
  expect(await consumeAll(t)).toEqual(["a", "b", "c"]);
  await expect.poll(objects).toEqual([]);
  for (const snapshot of [from, second]) {
    await using clone = await startTestCluster({ ...options, from: snapshot });
    expect(await consumeAll(clone)).toEqual(["a", "b", "c"]);
  }
});
