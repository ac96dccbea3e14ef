import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { type Cluster, startCluster } from "@pulsewire/server";
import { expect, onTestFinished, test } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";

const adminOf = ({ adminUrl }: Cluster): PulsarAdmin => new PulsarAdmin({ serviceUrl: adminUrl });

/** Offloads one more ledger of a topic, which has the subscription `s`. */
async function offload(cluster: Cluster, topic: string): Promise<void> {
  const admin = adminOf(cluster);
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  await (await client.subscribe({ topic, subscription: "s" })).close();
  await client.send(topic, "old");
  await admin.topics.unload(topic);
  await admin.topics.offload(topic, await client.send(topic, "new"));
  await expect.poll(async () => (await admin.topics.offloadStatus(topic)).status).toBe("SUCCESS");
}

test("a restored cluster deletes only its own objects, also after a restart and a second restore", async () => {
  const root = mkdtempSync(join(tmpdir(), "offload-"));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const objects = (): string[] => readdirSync(join(root, "bucket")).filter((name) => name.includes("-ledger-"));
  const settings = {
    managedLedgerOffloadDriver: "filesystem",
    fileSystemURI: pathToFileURL(join(root, "bucket")).href,
    forceDeleteNamespaceAllowed: true,
  };
  const start = (name: string) => startCluster({ dataDir: join(root, name), settings });
  const copy = async (cluster: Cluster, name: string): Promise<void> => {
    await cluster.backUp(join(root, `${name}-backup`));
    expect((await runCli("restore", join(root, `${name}-backup`), join(root, name)))[0]).toBe(0);
  };
  const topics = ["deleted", "truncated", "consumed", "public/gone/t"];
  /** Removes the ledgers of each topic in another way. Each has an own object by then, whose end shows the deletion. */
  const removeAll = async (cluster: Cluster): Promise<void> => {
    const admin = adminOf(cluster);
    for (const topic of topics) await offload(cluster, topic);
    await admin.topics.delete("deleted", { force: true });
    await admin.topics.truncate("truncated");
    await admin.subscriptions.skipAll("consumed", "s");
    await admin.topics.unload("consumed");
    await admin.request("POST", "/admin/v2/persistent/public/default/consumed/trim");
    await admin.namespaces.delete("public/gone", { force: true });
  };

  await using original = await start("original");
  await adminOf(original).namespaces.create("public/gone");
  for (const topic of topics) await offload(original, topic);
  const ofOriginal = objects();
  await copy(original, "first");
  {
    await using first = await start("first");
    for (const topic of topics) await offload(first, topic);
    await copy(first, "second");
  }
  const ofBoth = objects();
  expect(ofBoth.length).toBeGreaterThan(ofOriginal.length);

  for (const [name, left] of [
    ["second", ofBoth],
    ["first", ofOriginal],
  ] as const) {
    await using restored = await start(name);
    await removeAll(restored);
    await expect.poll(objects).toEqual(left);
  }
  await removeAll(original);
  await expect.poll(objects).toEqual([]);
});
