import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { startCluster } from "@pulsewire/server";
import { expect, onTestFinished, test } from "vitest";
import { Cluster } from "../../../packages/console/src/cluster/access/cluster.ts";
import { partsOf } from "../../../packages/console/src/cluster/changes/examined-topics.ts";
import { openingOf } from "../../../packages/console/src/cluster/messages/feed-start.ts";
import { deletionLoss } from "../../../packages/workbench/src/topics/loss.ts";
import { parseTopic, type TopicRef } from "../../../packages/workbench/src/topics/topic-name.ts";

test("the console names offloaded data in its list of messages and before a deletion", async () => {
  const folder = mkdtempSync(join(tmpdir(), "offload-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const settings = { managedLedgerOffloadDriver: "filesystem", fileSystemURI: pathToFileURL(folder).href };
  await using server = await startCluster({ settings });
  await server.seed([{ topic: "t", subscriptions: ["s"], messages: [{ value: "old" }] }]);
  const cluster = new Cluster(server.adminUrl, undefined);
  await using client = await cluster.client();
  const { topics } = cluster.admin;
  const { storageSize } = await topics.stats("t");
  await topics.unload("t");
  await topics.offload("t", await (await client.createProducer({ topic: "t" })).send("new"));
  await expect.poll(async () => (await topics.offloadStatus("t")).status).toBe("SUCCESS");

  const topic = parseTopic("t") as TopicRef;
  const contents = deletionLoss((await partsOf(cluster, [topic])) ?? []);
  expect(contents).toMatchObject({ entries: 2, offloadedBytes: storageSize });
  const { notes } = await openingOf(cluster, topic.name, { kind: "oldest" });
  expect(notes).toEqual([expect.stringContaining("tiered storage")]);
});
