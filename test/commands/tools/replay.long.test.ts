import { PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Clock } from "@pulsewire/runtime";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { SignJWT } from "jose";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { type RunningCluster, startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";

const HOUR_MS = 3_600_000;
const START_MS = Math.floor(Date.now() / HOUR_MS) * HOUR_MS - 10 * HOUR_MS;
const at = (hour: number): string => new Date(START_MS + hour * HOUR_MS).toISOString();

let cluster: RunningCluster;
let client: PulsarClient;
let admin: PulsarAdmin;
beforeEach(async () => {
  cluster = await startRunningCluster();
  client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  await admin.namespaces.setPolicy("public/default", "retention", {
    retentionTimeInMinutes: -1,
    retentionSizeInMB: -1,
  });
  await admin.topics.createPartitioned("orders", 4);
  for (const subscription of ["billing", "mail"]) await admin.subscriptions.create("orders", subscription);
});
afterEach(async () => {
  await client.close();
  await cluster.close();
});

const run = (...args: string[]): Promise<[code: number, output: string]> =>
  runCli("replay", ...args, "--admin-url", cluster.adminUrl);
const replay = (since: string, ...args: string[]): ReturnType<typeof run> =>
  run("orders", "--subscription", "billing", "--since", since, ...args);

/** Stores one batch of two messages for each hour in a partition. */
async function publish(partition: number, ...hours: number[]): Promise<void> {
  for (const hour of hours) {
    const real = createNodeRuntime();
    const clock: Clock = { ...real.clock, now: () => Date.parse(at(hour)) };
    await using past = new PulsarClient({ serviceUrl: cluster.serviceUrl, runtime: { ...real, clock } });
    const producer = await past.createProducer({ topic: `orders-partition-${partition}` });
    await Promise.all([producer.send(`${hour}a`), producer.send(`${hour}b`)]);
  }
}

/** Fills partitions of unequal size. The third has only old messages, and the fourth has none. */
async function fill(): Promise<void> {
  await publish(0, 1, 2, 5, 6, 7);
  await publish(1, 3, 8);
  await publish(2, 1, 2);
  for (const subscription of ["billing", "mail"]) await admin.subscriptions.skipAll("orders", subscription);
}

async function backlogs(subscription = "billing"): Promise<(number | undefined)[]> {
  const { partitions } = await admin.topics.partitionedStats("orders");
  return Object.keys(partitions)
    .sort()
    .map((name) => partitions[name]?.subscriptions[subscription]?.msgBacklog);
}

it.each([false, true])("repeats the entries since a time for one subscription (reloaded: %s)", async (isReloaded) => {
  await fill();
  if (isReloaded) await admin.topics.unload("orders");
  expect(await replay(at(5))).toEqual([1, expect.stringMatching(/^This repeats 4 entries since .* Add --yes/)]);
  expect(await backlogs()).toEqual([0, 0, 0, 0]);

  const [code, text] = await replay(at(5), "--yes");
  expect([code, await backlogs(), await backlogs("mail")]).toEqual([0, [3, 1, 0, 0], [0, 0, 0, 0]]);
  expect(text).toMatch(/repeats 4 entries .*\nMoved billing back/);
  expect(text).not.toContain("oldest");

  expect(await replay(at(2), "--yes")).toEqual([0, expect.stringMatching(/repeats 3 entries .* keeps its 4 entries/)]);
  expect(await backlogs()).toEqual([4, 2, 1, 0]);
});

it("delivers the messages again to a connected consumer", async () => {
  await fill();
  const consumer = await client.subscribe({ topic: "orders", subscription: "billing", type: "Shared" });
  expect(await replay(at(6.5), "--yes")).toEqual([0, expect.stringContaining("disconnected for a moment")]);
  const texts: string[] = [];
  while (texts.length < 4) texts.push(new TextDecoder().decode((await consumer.receive()).data));
  expect(texts.sort()).toEqual(["7a", "7b", "8a", "8b"]);
});

it("leaves a partition alone that has no message since the time, although an older one waits there", async () => {
  await fill();
  await publish(2, 3);
  expect((await replay(at(5), "--yes"))[0]).toBe(0);
  expect(await backlogs()).toEqual([3, 1, 1, 0]);
});

it("changes nothing if an older message waits, and prints a command that drops none in any partition", async () => {
  await publish(0, 1, 3, 6);
  await publish(1, 2, 4);
  await publish(2, 7);
  await using consumer = await client.subscribe({ topic: "orders", subscription: "billing", type: "Shared" });
  for (let left = 12; left > 0; left--) {
    const message = await consumer.receive();
    if (!/^[23]b/.test(new TextDecoder().decode(message.data))) await consumer.acknowledge(message);
  }
  await vi.waitFor(async () => expect(await backlogs()).toEqual([1, 1, 0, 0]));

  const [code, text] = await replay(at(5), "--yes");
  expect([code, await backlogs()]).toEqual([1, [1, 1, 0, 0]]);
  expect(text).toContain("would drop 1 entry");
  const command = `orders --subscription billing --since ${at(2)} --admin-url ${cluster.adminUrl}`;
  expect(text).toContain(`\`pulsewire replay ${command}\``);
  expect((await runCli("replay", ...command.split(" "), "--yes"))[0]).toBe(0);
  expect(await backlogs()).toEqual([2, 2, 1, 0]);
});

it("never moves a subscription ahead that is already behind the time", async () => {
  await publish(0, 1, 2, 6);
  expect(await replay(at(5), "--yes")).toEqual([1, expect.stringContaining(`--since ${at(1)} `)]);
  expect(await backlogs()).toEqual([3, 0, 0, 0]);
});

it("keeps a waiting message that lies among older ones, because its producer's clock is ahead", async () => {
  await publish(0, 1);
  await admin.subscriptions.skipAll("orders", "billing");
  await publish(0, 9, 2, 2, 2, 2, 2, 6);
  expect((await replay(at(5), "--yes"))[0]).toBe(0);
  expect(await backlogs()).toEqual([7, 0, 0, 0]);
});

it("says where the stored messages start later than the time", async () => {
  await fill();
  expect((await replay(at(0)))[1]).toContain(`The oldest stored message, from ${at(1)}, is later than that time.`);
  expect((await replay(at(2.5)))[1]).toContain("In 2 of 4 partitions, no earlier message is stored");
  expect(await replay("earliest", "--yes")).toEqual([0, expect.stringContaining("repeats 9 entries for")]);
  expect(await backlogs()).toEqual([5, 2, 2, 0]);
});

it("warns of a time to live and a backlog quota that the repeated entries can exceed", async () => {
  await fill();
  await admin.namespaces.setPolicy("public/default", "messageTTL", 4 * 3600);
  expect((await replay(at(8)))[1]).not.toMatch(/time to live|quota/);
  expect((await replay(at(5)))[1]).toContain("older than the topic's time to live of 4 h");
  await admin.topics.setBacklogQuota("orders", { limitSize: 100, limitTime: -1, policy: "producer_exception" });
  expect((await replay(at(8)))[1]).toContain("count against the topic's backlog quota");
});

it("says why there is nothing to replay", async () => {
  expect(await replay("1h", "--yes")).toEqual([1, expect.stringMatching(/stores no messages\. Only a retention/)]);
  await publish(0, 1, 2);
  expect(await replay("1h", "--yes")).toEqual([0, expect.stringContaining("stores no message since")]);
  expect(await replay("2999-01-01", "--yes")).toEqual([1, expect.stringContaining("is in the future")]);
  expect(await backlogs()).toEqual([2, 0, 0, 0]);
});

it("rejects a wrong time, topic or subscription, and creates nothing", async () => {
  await client.subscribe({ topic: "orders-partition-0", subscription: "peek", subscriptionMode: "NonDurable" });
  await admin.topics.delete("orders-partition-3");
  const before = await admin.topics.list("public/default");
  const wrong = async (topic: string, subscription: string, since = "1h"): Promise<string> => {
    const [code, text] = await run(topic, "-s", subscription, "--since", since, "--yes");
    expect(code).not.toBe(0);
    return text;
  };
  expect(await wrong("orders", "billing", "2026-02-30")).toContain("--since must be earliest or a time");
  expect(await wrong("order", "billing")).toContain("does not exist. Did you mean orders?");
  expect(await wrong("orders", "biling")).toContain("has no subscription biling. Did you mean billing?");
  expect(await wrong("orders", "peek")).toContain(`\`pulsewire topics orders --admin-url ${cluster.adminUrl}\``);
  expect(await wrong("non-persistent://public/default/live", "billing")).toContain("stores no messages");
  expect(await wrong("topic://public/default/payments", "billing")).toContain("scalable");
  expect(await admin.topics.list("public/default")).toEqual(before);
  expect((await admin.subscriptions.list("orders-partition-0")).sort()).toEqual(["billing", "mail", "peek"]);
});

it("shows the age of the oldest waiting message of all partitions", async () => {
  await fill();
  await replay(at(5), "--yes");
  const topics = async (...args: string[]): Promise<string> =>
    (await runCli("topics", "orders", ...args, "--admin-url", cluster.adminUrl))[1];
  expect(await topics()).toMatch(/^billing .* 4 entries .* [56] h.*\nmail .* 0 +- /m);
  const [billing, mail] = JSON.parse(await topics("--json")).subscriptions;
  expect(Date.now() - billing.oldestWaitingAgeMs - Date.parse(at(5))).toSatisfy((ms: number) => ms >= 0 && ms < 20_000);
  expect(mail.oldestWaitingAgeMs).toBe(0);
});

it("names a missing right, and needs only the right to consume", async () => {
  const secret = new Uint8Array(32).fill(7);
  const tokenOf = (sub: string): Promise<string> =>
    new SignJWT({ sub }).setProtectedHeader({ alg: "HS256" }).sign(secret);
  await using secure = await startRunningCluster({
    settings: {
      authenticationEnabled: true,
      authenticationProviders: "org.apache.pulsar.broker.authentication.AuthenticationProviderToken",
      tokenSecretKey: `data:;base64,${btoa(String.fromCharCode(...secret))}`,
      authorizationEnabled: true,
      superUserRoles: "admin",
    },
  });
  const authentication = tokenAuthentication(await tokenOf("admin"));
  const owner = new PulsarAdmin({ serviceUrl: secure.adminUrl, authentication });
  await owner.namespaces.grant("public/default", "shop", ["produce"]);
  await owner.namespaces.grant("public/default", "billing", ["consume"]);
  await owner.subscriptions.create("orders", "billing");
  await using sender = new PulsarClient({ serviceUrl: secure.serviceUrl, authentication });
  await (await sender.createProducer({ topic: "orders" })).send("order");
  await owner.subscriptions.skipAll("orders", "billing");

  const args = ["replay", "orders", "-s", "billing", "--since", "1h", "--yes", "--admin-url", secure.adminUrl];
  expect(await runCli(...args, "--token", await tokenOf("shop"))).toEqual([1, expect.stringMatching(/role|right/)]);
  expect(await runCli(...args, "--token", await tokenOf("billing"))).toEqual([0, expect.stringContaining("1 entry")]);
});
