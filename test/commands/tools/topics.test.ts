import { MessageId, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { main } from "../../../packages/server/src/cli/main.ts";
import { type RunningCluster, startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";

let cluster: RunningCluster;
let client: PulsarClient;
let admin: PulsarAdmin;
beforeEach(async () => {
  cluster = await startRunningCluster();
  client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
});
afterEach(async () => {
  await client.close();
  await cluster.close();
});

const topics = (...args: string[]): Promise<[code: number, output: string]> =>
  runCli("topics", ...args, "--admin-url", cluster.adminUrl);
const json = async (...args: string[]): Promise<unknown> => JSON.parse((await topics(...args, "--json"))[1]);

/** Creates a topic with two partitions, each with one batch of 50 messages for the subscription `billing`. */
async function createOrders(): Promise<void> {
  await topics("create", "orders", "--partitions", "2");
  await admin.subscriptions.create("orders", "billing");
  for (const topic of ["orders-partition-0", "orders-partition-1"]) {
    await using producer = await client.createProducer({ topic });
    await Promise.all(Array.from({ length: 50 }, () => producer.send("order")));
  }
}

it("lists the topics of all namespaces, with partitions summed up and backlogs in entries", async () => {
  await createOrders();
  await admin.namespaces.create("public/shop");
  await topics("create", "non-persistent://public/shop/live");
  await topics("create", "public/shop/a\u001b[2J");
  const [code, table] = await topics();
  expect([code, ...table.split("\n").map((line) => line.split(/ {2,}/))]).toEqual([
    0,
    ["TOPIC", "PARTITIONS", "SUBS", "IN/S", "OUT/S", "BACKLOG", "SIZE"],
    ["public/default/orders", "2", "1", expect.any(String), "0", "2 entries", expect.stringMatching(/^1\.\d kB$/)],
    ["public/shop/a\\u001b[2J", "-", "0", "0", "0", "0", "0 B"],
    ["non-persistent://public/shop/live", "-", "0", "0", "0", "0", "0 B"],
  ]);
  expect(await json("public/default")).toMatchObject([
    { topic: "persistent://public/default/orders", backlogEntries: 2 },
  ]);
});

it("shows what blocks a subscription, and lists a consumer of several partitions once", async () => {
  await createOrders();
  await client.subscribe({
    topic: "orders",
    subscription: "billing",
    type: "Shared",
    consumerName: "slow",
    receiverQueueSize: 1,
  });
  const [code, text] = await topics("orders");
  expect(code).toBe(0);
  expect(text).toMatch(/^billing +Shared +\S+ +2 entries +up to 100 +\d+ s +no permits$/m);
  expect(text).toMatch(/^billing: 2 entries .* The queue of the consumer slow is full/m);
  expect(text.match(/^slow +billing +127\S+ +100 /gm)).toHaveLength(1);
});

it("reads a missing topic without creating it, and a topic that is called create", async () => {
  expect(await topics("orders")).toEqual([1, expect.stringContaining("does not exist")]);
  expect(await topics("public/defalt")).toEqual([1, expect.stringContaining("Did you mean public/default?")]);
  expect(await admin.topics.list("public/default")).toEqual([]);
  await topics("create", "create");
  expect(await json("public/default/create")).toMatchObject({ partitions: 0, subscriptions: [] });
  expect(await topics("create", "create")).toEqual([1, expect.stringContaining("already exists")]);
});

it("deletes a topic with a producer only with --force", async () => {
  const topic = "persistent://public/default/single";
  await topics("create", "other");
  await client.createProducer({ topic });
  expect(await topics("delete", topic, "--yes")).toEqual([1, expect.stringContaining("has 1 producer. Stop its")]);
  expect(await topics("delete", topic, "--force")).toEqual([1, expect.stringContaining("It disconnects 1 producer")]);
  await admin.namespaces.setPolicy("public/default", "autoTopicCreation", { allowAutoTopicCreation: false });
  expect(await json("delete", topic, "--force", "--yes")).toEqual({ topic, partitions: 0 });
  expect(await admin.topics.list("public/default")).toEqual(["persistent://public/default/other"]);
});

it("deletes a topic only after it has said what is lost", async () => {
  await createOrders();
  expect(await topics("delete", "orders")).toEqual([
    1,
    expect.stringMatching(/2 partitions, 1\.\d kB of messages, 1 subscription with a backlog of 2 entries.* Add --yes/),
  ]);
  expect(await topics("delete", "orders-partition-0", "--yes")).toEqual([1, expect.stringContaining("is a partition")]);
  const consumer = await client.subscribe({ topic: "orders", subscription: "billing" });
  expect(await topics("delete", "orders", "--yes")).toEqual([1, expect.stringMatching(/has 1 consumer\. .* --force$/)]);
  expect(await admin.topics.list("public/default")).toHaveLength(2);
  await consumer.close();
  expect(await topics("delete", "orders", "--yes")).toEqual([0, "Deleted persistent://public/default/orders."]);
  expect([await admin.topics.list("public/default"), await admin.topics.listPartitioned("public/default")]).toEqual([
    [],
    [],
  ]);
});

it("measures the rates while it watches, and ends when the pipe is closed", async () => {
  const producer = await client.createProducer({ topic: "orders" });
  const rates: number[] = [];
  using _ = vi.spyOn(process.stdout, "write").mockImplementation((text, done: unknown) => {
    rates.push(JSON.parse(String(text))[0].messagesInPerSecond);
    const end = done as (error?: Error) => void;
    if (rates.length === 1) producer.send("order").then(() => end(), end);
    else end(rates.length === 3 ? new Error("EPIPE") : undefined);
    return true;
  });
  expect(await main(["topics", "--watch", "--interval", "0.1", "--json", "--admin-url", cluster.adminUrl])).toBe(0);
  expect(rates.map(Math.sign)).toEqual([0, 1, 0]);
});

it("lists the other topics beside one that no URL can name, and does not create such a topic", async () => {
  await createOrders();
  for (const name of ["..", "public/default/."]) {
    expect(await runCli("send", name, "hi", "--url", cluster.serviceUrl)).toEqual([
      1,
      expect.stringContaining("Choose another name"),
    ]);
  }
  expect(await admin.topics.list("public/default")).toHaveLength(2);
  await client.createProducer({ topic: "public/default/.." });
  expect(await topics()).toEqual([
    0,
    expect.stringMatching(/^public\/default\/\.\. +\?.*\npublic\/default\/orders +2 /m),
  ]);
  expect((await topics("orders"))[0]).toBe(0);
  expect((await runCli("schema", "list", "--admin-url", cluster.adminUrl))[0]).toBe(0);
});

it("shows the age of the oldest waiting message of all partitions", async () => {
  await createOrders();
  await admin.subscriptions.create("orders", "mail", "latest");
  const real = createNodeRuntime();
  const clock = { ...real.clock, now: () => Date.now() - 3_600_000 };
  await using past = new PulsarClient({ serviceUrl: cluster.serviceUrl, runtime: { ...real, clock } });
  await admin.subscriptions.skipAll("orders-partition-1", "billing");
  await past.send("orders-partition-1", "old");
  await admin.subscriptions.skipAll("orders", "mail");
  expect((await topics("orders"))[1]).toMatch(/^billing .* 2 entries .* 1 h.*\nmail .* 0 +- /m);
  const [billing, mail] = (await json("orders")).subscriptions;
  expect([Math.floor(billing.oldestWaitingAgeMs / 60_000), mail.oldestWaitingAgeMs]).toEqual([60, 0]);
});

it("points to the dead letters of a subscription", async () => {
  await createOrders();
  await admin.subscriptions.create("orders", "audit");
  await topics("create", "orders-partition-1-billing-DLQ");
  expect((await topics("orders"))[1].match(/`pulsewire dead-letters.*`/g)).toEqual([
    `\`pulsewire dead-letters orders billing --admin-url ${cluster.adminUrl}\``,
  ]);
});

it("recognizes a tenant and the word list", async () => {
  expect(await topics("list")).toEqual([
    1,
    `There is no topic list. \`pulsewire topics --admin-url ${cluster.adminUrl}\` lists the topics`,
  ]);
  expect(await topics("public")).toEqual([
    1,
    expect.stringMatching(/but a tenant\. .*`pulsewire topics public\/default --admin-url \S+`$/),
  ]);
});

it("explains all subscriptions of a topic", async () => {
  await createOrders();
  await admin.subscriptions.create("orders", "audit", "earliest");
  const [, text] = await topics("orders");
  for (const name of ["audit", "billing"]) expect(text).toContain(`No consumer is connected to ${name}`);
});

it("takes a reader for no subscription, in the list, the details and the question before a deletion", async () => {
  await createOrders();
  await admin.subscriptions.skipAll("orders-partition-1", "billing");
  await client.createReader({ topic: "orders", startMessageId: MessageId.earliest });
  expect(await json("public/default")).toMatchObject([{ subscriptionCount: 1, readers: 1, backlogEntries: 1 }]);
  expect(await json("orders")).toMatchObject({ subscriptions: [{ name: "billing" }] });
  expect((await topics("delete", "orders"))[1]).toContain("has 1 reader. Stop its clients");
  expect((await topics("delete", "orders", "--force"))[1]).toContain("1 subscription with a backlog of 1 entry,");
});

it("counts the open letters of a topic with any name, and leaves out those that are dismissed", async () => {
  const properties = { REAL_TOPIC: "persistent://public/default/orders", ORIGIN_MESSAGE_ID: "1:1:-1" };
  await admin.subscriptions.create("orders", "billing");
  await admin.subscriptions.create("attic", "dead-letters");
  const producer = await client.createProducer({ topic: "attic" });
  await Promise.all(["a", "b", "c"].map((data) => producer.send({ data, properties })));
  for (let i = 0; i < 4; i++) await producer.send({ data: "d", properties: i === 0 ? {} : properties });
  const flags = ["--url", cluster.serviceUrl, "--admin-url", cluster.adminUrl, "--dead-letter-topic", "attic"];
  await runCli("dead-letters", "orders", "billing", ...flags, "--dismiss", "--count", "2", "--yes");
  expect((await topics())[1]).toMatch(/attic .* 4 open letters/);
  expect(await json("attic")).toMatchObject({ backlogEntries: 5, openLetters: { count: 4, isEstimate: false } });
  await runCli("dead-letters", "orders", "billing", ...flags, "--dismiss", "--yes");
  expect((await topics())[1]).toMatch(/attic .* 0 open letters/);
  expect(await json("orders")).not.toHaveProperty("openLetters");
});

it("adds up the open letters of all partitions", async () => {
  const properties = { REAL_TOPIC: "persistent://public/default/orders", ORIGIN_MESSAGE_ID: "1:1:-1" };
  await admin.topics.createPartitioned("orders-billing-DLQ", 3);
  await admin.subscriptions.create("orders-billing-DLQ", "dead-letters");
  for (const partition of [1, 2, 2]) {
    await using producer = await client.createProducer({ topic: `orders-billing-DLQ-partition-${partition}` });
    await producer.send({ data: "a", properties });
  }
  expect((await topics())[1]).toMatch(/orders-billing-DLQ .* 3 open letters/);
  expect((await topics("orders-billing-DLQ"))[1]).toContain("3 open letters");
  expect(await json("orders-billing-DLQ")).toMatchObject({ openLetters: { count: 3, isEstimate: false } });
});

it("rejects the names that the console rejects", async () => {
  expect(await topics("create", "__mine")).toEqual([1, expect.stringContaining("belong to the cluster's own topics")]);
  expect(await topics("create", "orders-partition-3")).toEqual([1, expect.stringContaining("Only partitions have")]);
  expect(await admin.topics.list("public/default")).toEqual([]);
});
