import { startCluster } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
import { afterAll, expect, it } from "vitest";
import { expectQuotaRemedy, testApply } from "./apply-cases.ts";
import { applied, LIVE, siteOf, useModules } from "./apply-fixture.ts";

const write = useModules();
const cluster = await startCluster({
  settings: { allowAutoTopicCreation: false, allowAutoSubscriptionCreation: false },
});
const site = siteOf(cluster);
afterAll(() => cluster.close());

testApply(() => site, write);

it("names the remedy for a retention below a backlog quota", () => expectQuotaRemedy(site, write, "topics"));

it("keeps a topic without subscriptions through the check for inactive topics", async () => {
  await using t = await startTestCluster({ clock: "virtual", settings: { brokerDeleteInactiveTopicsEnabled: true } });
  await t.admin.topics.create("unmanaged");
  await t.admin.topics.stats("unmanaged");
  const module = write(
    "public/default",
    `export default defineTopic("idle", { schema: stringSchema(), setup: { policies: { ${LIVE} } } });`,
  );
  expect(await applied(0, siteOf(t), module)).toContain("deleteWhileInactive: false");
  await t.time.advance(600_000);
  expect(await t.admin.topics.list("public/default")).toEqual(["persistent://public/default/idle"]);
});

it("adds no policy to a topic that has a subscription in the cluster", async () => {
  await site.admin.topics.create("subscribed");
  await site.admin.subscriptions.create("subscribed", "theirs");
  await applied(0, site, write("", 'export default defineTopic("subscribed", { setup: {} });'), "--check");
});

it("leaves deduplication off on a topic that a producer with its own sequence ids already uses", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  await t.admin.subscriptions.create("orders", "billing", "earliest");
  const shop = await t.createClient().createProducer({ topic: "orders", producerName: "shop" });
  const place = (sequenceId: number) => shop.send(`order ${sequenceId}`, { sequenceId });
  await place(5);
  const module = write("", 'export default defineTopic("orders", { setup: {} });');
  await applied(0, siteOf(t), module);
  await applied(0, siteOf(t), module, "--yes");
  await t.time.advance(1000);
  for (const number of [7, 3, 9, 8]) await place(number);
  const stored = (await t.messages("orders")).map((message) => message.text());
  expect(stored).toEqual([5, 7, 3, 9, 8].map((number) => `order ${number}`));
});

it("reports a module that fails to load", async () => {
  const module = write("public/bad", 'defineTopic("t", { partitions: 2 });');
  expect(await applied(1, site, module)).toMatch(/\.mjs fails to load: .*no option "partitions"/);
});
