// What Java's and Go's admin libraries, probes, proxies and dashboards need from the web port. The expected answers of
// Pulsar's routes are those of Pulsar 4.2.4.
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startCluster } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it, onTestFinished } from "vitest";

const NAMESPACE = "/admin/v2/namespaces/public/default";

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-http-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

it("spells and repeats the headers of a stored message as Pulsar does, on every route", async () => {
  await using t = await startTestCluster();
  const producer = await t.client.createProducer({ topic: "t", initialSubscriptionName: "s", batchingEnabled: false });
  const { ledgerId } = await producer.send({
    data: "a",
    orderingKey: new Uint8Array(1),
    replicationClusters: ["a", "b"],
    properties: { Colour: "red, green" },
  });
  for (const route of ["subscription/s/position/1", "examinemessage?messagePosition=1", `ledger/${ledgerId}/entry/0`]) {
    const url = `${t.cluster.adminUrl}/admin/v2/persistent/public/default/t/${route}`;
    const raw = await new Promise<string[]>((resolve) => get(url, (answer) => resolve(answer.resume().rawHeaders)));
    expect(raw.flatMap((name, i) => (i % 2 === 0 ? `${name}: ${raw[i + 1]}` : []))).toEqual(
      expect.arrayContaining([
        `X-Pulsar-Message-ID: ${ledgerId}:0`,
        'X-Pulsar-PROPERTY: {"Colour":"red, green"}',
        "X-Pulsar-Is-Encrypted: false",
        "X-Pulsar-sequence-id: 0",
        "X-Pulsar-replicated-to: a",
        "X-Pulsar-replicated-to: b",
        "X-Pulsar-Base64-ordering-key: AA==",
      ]),
    );
  }
});

it("answers /status.html without credentials while the status file exists", async () => {
  const statusFilePath = join(temporaryFolder(), "status");
  const authenticator = { authenticate: () => Promise.reject(new Error("no credentials")) };
  await using cluster = await startCluster({ settings: { statusFilePath }, authenticator });
  const url = `${cluster.adminUrl}/status.html`;
  writeFileSync(statusFilePath, "secret");
  expect(await (await fetch(url)).text()).toBe("OK");
  expect((await fetch(url, { method: "POST" })).status).toBe(405);
  rmSync(statusFilePath);
  expect((await fetch(url)).status).toBe(404);
});

it("blames the version of Pulsar only for a route that the version lacks", async () => {
  await using cluster = await startCluster({ pulsarVersion: "4.2" });
  const answerTo = async (path: string): Promise<string> => (await fetch(cluster.adminUrl + path)).text();
  expect(await answerTo("/admin/v2/scalable/public/default")).toContain("which has no such route");
  expect(await answerTo("/admin/v2/other")).not.toContain("Pulsar");
});

it("rejects a backup that a local proxy has forwarded", async () => {
  const folder = temporaryFolder();
  await using cluster = await startCluster({ dataDir: join(folder, "data"), bookies: 1 });
  const body = JSON.stringify({ folder: join(folder, "copy") });
  for (const name of ["Forwarded", "Via", "X-Forwarded-For", "X-Forwarded-Proto", "X-Real-IP"]) {
    const headers = { "content-type": "application/json", [name]: "remote" };
    expect((await fetch(`${cluster.adminUrl}/api/v1/backup`, { method: "PUT", headers, body })).status).toBe(403);
  }
  expect(readdirSync(folder)).toEqual(["data"]);
});

it("ignores the other fields of a policy that turns off the creation of topics", async () => {
  await using t = await startTestCluster();
  for (const rest of [{ topicType: "" }, { topicType: "x", defaultNumPartitions: -3 }]) {
    const body = { allowAutoTopicCreation: false, ...rest };
    await t.admin.request("POST", `${NAMESPACE}/autoTopicCreation`, { body });
    expect(await t.admin.request("GET", `${NAMESPACE}/autoTopicCreation`)).toEqual(body);
  }
  await expect(t.client.createProducer({ topic: "t" })).rejects.toMatchObject({ code: "TopicNotFound" });
});

it("keeps the quotes of an anti-affinity group", async () => {
  await using cluster = await startCluster();
  const url = `${cluster.adminUrl}${NAMESPACE}/antiAffinity`;
  await fetch(url, { method: "POST", body: '"g"' });
  expect(await (await fetch(url)).text()).toBe('"g"');
});

it.each(["lastMessageId", "messageid/1", "examinemessage", "subscription/s/position/1"])(
  "rejects %s for a non-persistent topic with status 405",
  async (route) => {
    await using t = await startTestCluster();
    await t.client.createProducer({ topic: "non-persistent://public/default/t" });
    expect((await fetch(`${t.cluster.adminUrl}/admin/v2/non-persistent/public/default/t/${route}`)).status).toBe(405);
  },
);

it("reports the rates of the cache", async () => {
  await using t = await startTestCluster({
    clock: "virtual",
    settings: { managedLedgerCacheSizeMB: 0, statsUpdateFrequencyInSecs: 60 },
  });
  await t.time.advance(61_000);
  await t.cluster.seed([{ topic: "t", subscriptions: ["s"], messages: Array(30).fill({ value: "a" }) }]);
  await (await t.client.subscribe({ topic: "t", subscription: "s" })).receive();
  await t.time.advance(60_000);
  const metrics = await (await fetch(`${t.cluster.adminUrl}/metrics/`)).text();
  const read = (name: string): number =>
    Number(new RegExp(`^pulsar_ml_cache_${name}\\S* (\\S+)`, "m").exec(metrics)?.[1]);
  expect(["hits_rate", "misses_rate", "evictions"].map(read)).toEqual([
    0,
    expect.closeTo(0.5, 1),
    expect.closeTo(30, -1),
  ]);
});
