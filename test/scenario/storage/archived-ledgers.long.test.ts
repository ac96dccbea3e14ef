// A lifecycle rule has moved the old ledgers of a topic to a class of S3 that needs a restore.
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, onTestFinished, test } from "vitest";
import { Cluster } from "../../../packages/console/src/cluster/access/cluster.ts";
import { planSkip } from "../../../packages/console/src/cluster/subscriptions/skip-plan.ts";
import { S3Server } from "../../../packages/server/src/offload/stores/s3-server-fixture.ts";
import { runsAll } from "../../support/suite-options.ts";

const HOUR_MS = 3_600_000;
const PATH = "/admin/v2/persistent/public/default/t";

/** Stores "old 0" to "old 3" in a ledger that is open for an hour and then archived, and "new" an hour later. */
async function start(settings = {}) {
  const bucket = await S3Server.start();
  onTestFinished(() => bucket[Symbol.asyncDispose]());
  const errors = [];
  const t = await startTestCluster({
    clock: "virtual",
    onError: (error) => errors.push(error.message),
    settings: {
      managedLedgerOffloadDriver: "S3",
      managedLedgerOffloadBucket: "cold",
      managedLedgerOffloadServiceEndpoint: bucket.url,
      s3ManagedLedgerOffloadCredentialId: "id",
      s3ManagedLedgerOffloadCredentialSecret: "secret",
      managedLedgerOffloadDeletionLagMs: 0,
      ...settings,
    },
  });
  onTestFinished(() => t[Symbol.asyncDispose]());
  const { client, admin, time } = t;
  const startMs = time.now();
  await admin.subscriptions.create("t", "s", "earliest");
  const producer = await client.createProducer({ topic: "t", batchingEnabled: false });
  for (let i = 0; i < 4; i++) await producer.send(`old ${i}`);
  await producer.close();
  await time.advance(HOUR_MS);
  await admin.topics.unload("t");
  await time.advance(HOUR_MS);
  await admin.topics.offload("t", await client.send("t", "new"));
  await expect.poll(async () => (await admin.topics.offloadStatus("t")).status, { timeout: 20_000 }).toBe("SUCCESS");
  const record = () => t.cluster.metadata.session().get("/managed-ledgers/public/default/persistent/t");
  await expect
    .poll(async () => time.advance(1).then(async () => new TextDecoder().decode((await record()).value)))
    .toContain('"bookkeeperDeleted":true');
  bucket.onRead = (response) => response.writeHead(403).end("<Error><Code>InvalidObjectState</Code></Error>");
  await admin.topics.unload("t");
  const backlog = async () => (await admin.topics.stats("t")).subscriptions.s.msgBacklog;
  return { t, bucket, errors, startMs, backlog };
}

test("a subscription waits for the restore that the log, explain and the console advise", async () => {
  const { t, bucket, errors } = await start();
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s" });
  await expect.poll(() => errors[0]).toMatch(/ObjectArchived: .*-ledger-\d+-index: .* Restore both objects/);
  expect(errors[0]).not.toMatch(/skip/i);

  const explanation = await fetch(`${t.cluster.adminUrl}/api/v1/explain/persistent/public/default/t/s`);
  expect(await explanation.json()).toMatchObject({ reason: "Unreadable", remedy: expect.stringMatching(/^Restore /) });
  const request = { name: "persistent://public/default/t", subscription: "s", entries: 1 };
  const { listed } = await planSkip(new Cluster(t.cluster.adminUrl, undefined), request, 0);
  expect(listed).toMatchObject([{ kind: "archived" }]);

  bucket.onRead = undefined;
  await t.time.advance(5000);
  const texts = [];
  for (let i = 0; i < 5; i++) texts.push((await consumer.receive()).text());
  expect(texts).toEqual(["old 0", "old 1", "old 2", "old 3", "new"]);
  expect((await t.admin.topics.internalStats("t")).cursors.s).not.toHaveProperty("waitsForRestore");
});

test.runIf(runsAll)("a subscription no longer waits for a restore once its backlog is cleared", async () => {
  const { t, errors } = await start();
  await t.client.subscribe({ topic: "t", subscription: "s" });
  await expect.poll(() => errors[0]).toContain("ObjectArchived");
  await t.admin.request("POST", `${PATH}/subscription/s/skip_all`);
  expect((await t.admin.topics.internalStats("t")).cursors.s).not.toHaveProperty("waitsForRestore");
});

test.runIf(runsAll)("a seek by time fails only within the archived ledger", async () => {
  const { t, startMs, backlog } = await start();
  const seek = (ms) => t.admin.request("POST", `${PATH}/subscription/s/resetcursor/${startMs + ms}`);
  await expect(seek(HOUR_MS / 2)).rejects.toThrow(/ObjectArchived: .* Restore both objects/);
  const consumer = await t.client.subscribe({ topic: "t", subscription: "late" });
  const failure = { retryable: false, message: expect.stringContaining("ObjectArchived") };
  await expect(consumer.seek(startMs + HOUR_MS / 2)).rejects.toMatchObject(failure);
  const startMessageFromRollbackDurationMs = 1.5 * HOUR_MS;
  await expect(t.client.createReader({ topic: "t", startMessageFromRollbackDurationMs })).rejects.toMatchObject(
    failure,
  );
  await seek(1.5 * HOUR_MS);
  expect(await backlog()).toBe(1);
});

test.runIf(runsAll).each([
  ["the message TTL", "messageTTL?messageTTL=7200", undefined],
  [
    "a precise backlog quota",
    "backlogQuota?backlogQuotaType=message_age",
    { limitSize: -1, limitTime: 7200, policy: "consumer_backlog_eviction" },
  ],
])("%s counts from the close of the archived ledger", async (_, path, body) => {
  const { t, errors, backlog } = await start({ preciseTimeBasedBacklogQuotaCheck: true });
  await t.admin.request("POST", `${PATH}/${path}`, { body });
  await t.client.createProducer({ topic: "t" });
  await t.time.advance(HOUR_MS / 2);
  expect(await backlog()).toBe(5);
  await t.time.advance(HOUR_MS);
  await expect.poll(backlog).toBe(1);
  expect(errors).toEqual([]);
});
