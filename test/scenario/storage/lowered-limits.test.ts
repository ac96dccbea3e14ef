import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it, onTestFinished } from "vitest";

it("reads offloaded and local messages that exceed a lowered maxMessageSize", async () => {
  const folder = mkdtempSync(join(tmpdir(), "offload-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const settings = {
    managedLedgerOffloadDriver: "filesystem",
    fileSystemURI: pathToFileURL(folder).href,
    managedLedgerOffloadDeletionLagMs: 0,
  };
  const options = { clock: "virtual", network: "memory", settings };
  await using before = await startTestCluster(options);
  await before.cluster.seed([{ topic: "t", subscriptions: ["s"], messages: [{ value: "a".repeat(50_000) }] }]);
  await before.admin.topics.unload("t");
  await before.admin.topics.offload("t", await before.client.send("t", "b".repeat(60_000)));
  await expect.poll(async () => (await before.admin.topics.offloadStatus("t")).status, { interval: 5 }).toBe("SUCCESS");
  await before.time.advance(300_000);
  const from = await before.snapshot();
  await using after = await startTestCluster({ ...options, settings: { ...settings, maxMessageSize: 45_000 }, from });
  expect((await after.messages("t")).map((message) => message.text().length)).toEqual([50_000, 60_000]);
});
