// Creates, configures and deletes things in the console. With TEST_SERVER, it does so through the gateway on a real broker.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startCluster } from "@pulsewire/server";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { startWithControl } from "../../../../packages/server/src/start/start-cluster.ts";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf, type ServerAddress, startGateway } from "../../../support/process.ts";
import { startRealBroker } from "../../../support/real-broker.ts";
import { chosenServer, forSuite, runsAll } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { signIn } from "./check-access.ts";
import { ConsolePage } from "./console-page.ts";
import { argumentsOf, Twins } from "./twins.ts";
import { authenticator } from "./user.ts";

const SERVER = chosenServer("ours", "real");
/** A name that a shell would run or split, and a page would render. */
const AWKWARD = 'it\'s $(echo x) `y` "z" <b>&!ü';

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

async function startServer(): Promise<ServerAddress & { consoleUrl: string; stop(): Promise<void> }> {
  if (SERVER === "ours") {
    const cluster = await startCluster();
    const { serviceUrl, adminUrl } = cluster;
    return { serviceUrl, adminUrl, consoleUrl: adminUrl, stop: () => cluster.close() };
  }
  const started = SERVER === "real" ? await startRealBroker([], { hasDefaults: true }) : undefined;
  const adminUrl = started?.adminUrl ?? SERVER;
  const lookup = await fetch(`${adminUrl}/lookup/v2/topic/persistent/public/default/any`);
  const { brokerUrl: serviceUrl } = (await lookup.json()) as { brokerUrl: string };
  const gateway = await startGateway({ serviceUrl, adminUrl });
  const stop = async (): Promise<void> => {
    await gateway.stop();
    await started?.stop();
  };
  return { serviceUrl, adminUrl, consoleUrl: gateway.adminUrl, stop };
}

async function openTwins({ adminUrl, consoleUrl = adminUrl }: { adminUrl: string; consoleUrl?: string }) {
  return new Twins(new ConsolePage(await openPage(browser()), { adminUrl: consoleUrl }), adminUrl);
}

/** Sends batches of three messages. */
async function fill(client: PulsarClient, topic: string, batches: number): Promise<void> {
  await using producer = await client.createProducer({ topic, batchingMaxPublishDelayMs: 60_000 });
  for (let i = 0; i < batches; i++)
    await Promise.all([...["a", "b", "c"].map((text) => producer.send(text)), producer.flush()]);
}

async function enter({ dialog }: Twins, label: string, unit: string, amount?: string): Promise<void> {
  await dialog.getByLabel(`${label}: unit`).selectOption({ label: unit });
  if (amount !== undefined) await dialog.getByLabel(label, { exact: true }).fill(amount);
}

async function checkForcing(twins: Twins): Promise<void> {
  const { view, dialog, tenant, admin } = twins;
  const settings = await admin.request<Record<string, string>>("GET", "/admin/v2/brokers/configuration/runtime");
  await twins.create();
  await twins.both((own) => admin.subscriptions.create(`${own}/n/t`, "s"));
  await view.open("tenants");
  await twins.click("Delete…", view.page.getByRole("region", { name: `Tenant ${tenant}` }));
  if (settings.forceDeleteTenantAllowed === "false") {
    await view.shows("Delete its namespaces first: this cluster only deletes empty tenants");
    expect(await dialog.getByRole("button", { name: "Delete the tenant" }).isDisabled()).toBe(true);
    return;
  }
  await view.shows("It has 1 namespace with 1 topic. Lost for good: 1 subscription.");
  await dialog.getByLabel("Delete everything in it").check();
  await twins.confirm("Delete the tenant");
}

describe("each form does what its preview and its command say", () => {
  const server = forSuite(startServer);
  const client = forSuite(async () => new PulsarClient({ serviceUrl: server().serviceUrl }));

  it("creates and deletes a tenant, a namespace, a topic and a subscription", async () => {
    const twins = await openTwins(server());
    const { view, dialog, tenant, admin } = twins;
    const card = view.page.getByRole("region", { name: `Tenant ${tenant}` });
    const name = dialog.getByLabel("Name", { exact: true });
    await view.open("tenants");
    await twins.click("New tenant…");
    await name.fill("public");
    await view.shows("public already exists");
    await name.fill(tenant);
    await dialog.getByLabel("Admin roles").fill("ops, $dev");
    await view.isAccessible("a new tenant");
    await twins.confirm("Create the tenant");
    await twins.click("New namespace…", card);
    await name.fill("n");
    await twins.confirm("Create the namespace");

    await view.open(`topic/produce?topic=${tenant}/n/${encodeURIComponent(AWKWARD)}`);
    await twins.click("Create this topic…");
    await twins.confirm("Create the topic");
    await view.page.getByLabel("Value", { exact: true }).fill("first");
    await twins.click("Send message");
    await view.page.getByRole("link", { name: /^message \d+:/ }).waitFor();
    await fill(client(), `${twins.twin}/n/${AWKWARD}`, 1);
    await view.page.getByRole("link", { name: "Subscriptions" }).click();
    for (const subscription of [`-s ${AWKWARD}`, "zero\u200bwidth's"]) {
      await twins.click("New subscription…");
      await name.fill(subscription);
      await dialog.getByLabel("Start with").selectOption("earliest");
      await view.shows("It starts with a backlog of 1 entry");
      await twins.confirm("Create the subscription");
    }
    await twins.click("Delete…", view.page.getByRole("region", { name: "Subscription -s" }));
    await twins.confirm("Delete the subscription");

    await view.open(`topic/settings?topic=${tenant}/n/${encodeURIComponent(AWKWARD)}`);
    await twins.click("Delete topic…");
    await view.shows(/Lost for good: 1 entry \(\d+ B\) and 1 subscription with a backlog of 1 entry/);
    await twins.confirm("Delete the topic");
    await view.open(`namespace?namespace=${tenant}/n`);
    await twins.click("Delete namespace…");
    await twins.confirm("Delete the namespace");
    await twins.click("Delete…", card);
    await twins.confirm("Delete the tenant");
    expect(await admin.tenants.list()).not.toContain(tenant);
  });

  it("deletes a tenant with its topics only if the cluster allows it", async () =>
    checkForcing(await openTwins(server())));

  it.runIf(runsAll)("creates, grows and deletes a partitioned topic that has a consumer", async () => {
    const twins = await openTwins(server());
    const { view, dialog, tenant, admin } = twins;
    await twins.create();
    await view.open(`?namespace=${tenant}/n`);
    await twins.click("New topic…");
    await dialog.getByLabel("Name", { exact: true }).fill("t");
    await dialog.getByLabel("Partitions").fill("2");
    await view.isAccessible("a new topic");
    await twins.confirm("Create the topic");
    await twins.both(async (own) => {
      await admin.subscriptions.create(`${own}/n/t`, "s");
      for (const index of [0, 1]) await fill(client(), `${own}/n/t-partition-${index}`, 2);
    });
    await view.page.getByRole("link", { name: "Settings", exact: true }).click();
    await twins.click("Add partitions…");
    await dialog.getByLabel("Partitions in all").fill("2");
    await view.shows("Enter a number of partitions from 3");
    await dialog.getByLabel("Partitions in all").fill("4");
    await twins.confirm("Add 2 partitions");
    await view.shows("4 partitions");
    expect(await admin.subscriptions.list(`${tenant}/n/t-partition-3`)).toEqual(["s"]);
    const consumer = await client().subscribe({ topic: `${tenant}/n/t-partition-3`, subscription: "s" });
    await twins.click("Delete topic…");
    await view.shows(/4 entries .* and 1 subscription with a backlog of 4 entries.* Clients are connected/);
    await dialog.getByLabel("Disconnect").check();
    await view.shows("A client that connects again can create the topic again");
    await consumer.close();
    await twins.confirm("Delete the topic with 4 partitions");
  });

  it.runIf(runsAll)("sets and removes policies, and says where they come from and what they drop", async () => {
    const twins = await openTwins(server());
    const { view, dialog, tenant, admin } = twins;
    const row = (title: string, text: RegExp): Promise<void> =>
      view.page.getByRole("listitem", { name: title }).getByText(text).waitFor();
    await twins.create();
    await twins.both(async (own) => {
      await admin.topics.createPartitioned(`${own}/n/t`, 2);
      await admin.subscriptions.create(`${own}/n/t`, "s");
      for (const index of [0, 1]) await fill(client(), `${own}/n/t-partition-${index}`, 3);
      await admin.subscriptions.skip(`${own}/n/t-partition-0`, "s", 1);
    });
    const pages = [`namespace?namespace=${tenant}/n`, `topic/settings?topic=${tenant}/n/t`];
    for (const [index, path] of pages.entries()) {
      const own = index === 0 ? "set on the namespace" : "set on the topic";
      await view.open(path);
      await row("Retention", index === 0 ? /None the broker's default/ : /2 days set on the namespace/);
      await twins.click("Edit Retention");
      if (index === 0) await view.shows("Up to 1 entry that no subscription needs can be deleted");
      await enter(twins, "Time", "days", "2");
      await enter(twins, "Size", "MiB", "0");
      await view.shows("Only one limit is 0");
      await (index === 0 ? enter(twins, "Size", "unlimited") : enter(twins, "Size", "GiB", "3"));
      await view.shows("No stored message is beyond that now");
      await view.isAccessible("a policy");
      await twins.confirm("Save");
      await row("Retention", new RegExp(`2 days.* ${own}`));
      await twins.click("Edit Time to live");
      await enter(twins, "Time", "seconds", "1");
      await view.shows("expires 5 entries that are already older");
      await (index === 0 ? enter(twins, "Time", "hours", "2") : enter(twins, "Time", "unlimited"));
      await twins.confirm("Save");
      await twins.click("Edit Deduplication");
      await dialog.getByRole("combobox").selectOption(index === 0 ? "on" : "off");
      await twins.confirm("Save");
      await twins.click("Edit Backlog quota by size");
      await enter(twins, "Size", "bytes", "10");
      await dialog.getByLabel("At the limit").selectOption("consumer_backlog_eviction");
      await view.shows(/2 backlogs have already reached it.* cannot know which messages/);
      await enter(twins, "Size", "GiB", "3");
      if (index === 1) await view.shows("Pulsar requires the size of the retention to be larger");
      await enter(twins, "Size", "GiB", `${2 - index}`);
      await twins.confirm("Save");
      await twins.click("Edit Backlog quota by age");
      await enter(twins, "Age", "seconds", "1");
      await view.shows("5 entries are already older");
      await enter(twins, "Age", "hours", `${index + 1}`);
      await twins.confirm("Save");
    }
    await row("Time to live", /Unlimited set on the topic/);
    await row("Deduplication", /Off set on the topic/);
    await view.isAccessible("the settings");
    for (const path of pages.reverse()) {
      await view.open(path);
      for (const title of [
        "Retention",
        "Time to live",
        "Deduplication",
        "Backlog quota by size",
        "Backlog quota by age",
      ]) {
        await twins.click(`Remove ${title}`);
        await twins.confirm("Remove");
        await row(title, path.startsWith("topic") ? /set on the namespace/ : /the broker's default/);
      }
    }
  });

  it("uploads schemas from files", async () => {
    const twins = await openTwins(server());
    const { view, dialog, tenant, admin } = twins;
    const folder = mkdtempSync(join(tmpdir(), "schemas-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const choose = (files: Record<string, string | Buffer>): Promise<void> => {
      for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
      return dialog.getByLabel(/^Files/).setInputFiles(Object.keys(files).map((name) => join(folder, name)));
    };
    const order = (more = ""): string =>
      `{"type":"record","name":"Order",\r\n"fields":[{"name":"item","type":"Item"}${more}]}`;
    const item = '{"type":"enum","name":"Item","symbols":["A"],"doc":"Grün"}';
    await twins.create();
    await twins.both((own) => admin.subscriptions.create(`${own}/n/t`, "s"));
    await view.open(`topic/schema?topic=${tenant}/n/t`);
    await twins.click("Upload a file…");
    await choose({ "order.proto": 'syntax = "proto3";' });
    await view.shows("Run this command in the folder of the file");
    await choose({ "typo.json": '{"type":"JSON.","schema":"{}"}' });
    await view.shows('Pulsar has no schema type "JSON."');
    await choose({
      "default.avsc": '{"type":"record","name":"A","fields":[{"name":"n","type":"long","default":"1"}]}',
    });
    await view.shows("default.avsc: invalid default");
    await choose({ "-my order.avsc": order() });
    await view.shows("the type Item is not defined. Check the name, or choose its .avsc file too");
    await choose({ "-my order.avsc": `\ufeff${order()}`, "item.avsc": Buffer.from(`\ufeff${item}`, "utf16le") });
    await view.shows("The AVRO schema Order becomes the topic's first version");
    await view.isAccessible("an upload");
    await twins.confirm("Register the schema", folder);
    await twins.click("Upload a file…");
    await choose({ "same.avsc": order(), "item.avsc": item });
    await view.shows("is already version 0");
    await choose({ "bad.avsc": order(',{"name":"n","type":"long"}'), "item.avsc": item });
    await view.shows("is not compatible with the earlier versions");
    await choose({
      "next.avsc": order(',{"name":"n","type":"long","default":9223372036854775807}'),
      "item.avsc": item,
    });
    await twins.confirm("Register the schema", folder);
    expect((await admin.schemas.list(`${tenant}/n/t`))[1]?.data).toMatch(/Grün.*9223372036854775807/);
  });

  it.runIf(runsAll)(
    "maps the partition that it explains, and opens the message that a hung consumer holds",
    async () => {
      const twins = await openTwins(server());
      const { view, tenant, admin } = twins;
      await twins.create();
      const topic = `persistent://${tenant}/n/hung`;
      await admin.topics.createPartitioned(topic, 2);
      await using hung = await client().subscribe({ topic, subscription: "s", type: "Shared", consumerName: "worker" });
      await fill(client(), `${topic}-partition-1`, 2);
      const { messageId } = await hung.receive(30_000);
      await view.open(`topic/subscriptions?topic=${tenant}/n/hung`);
      await view.shows("Only partition 1 has a backlog");
      expect(await view.page.getByLabel("Partition", { exact: true }).inputValue()).toBe("1");
      await view.shows(
        `worker holds the oldest unacknowledged entry of partition 1, ${messageId.ledgerId}:${messageId.entryId}.`,
      );
      await view.page.getByRole("link", { name: "Show message" }).click();
      await view.page
        .getByRole("region", { name: /^Message \d/ })
        .getByText("a", { exact: true })
        .waitFor();
    },
  );

  it.runIf(runsAll)("returns one dead letter of a batch, and later the others", async () => {
    const twins = await openTwins(server());
    const { view, tenant, admin } = twins;
    await twins.create();
    const topic = `persistent://${tenant}/n/t`;
    const properties = { REAL_TOPIC: topic, ORIGIN_MESSAGE_ID: "1:1:-1" };
    await using letters = await client().createProducer({ topic: `${topic}-s-DLQ`, batchingMaxPublishDelayMs: 60_000 });
    await Promise.all([...["a", "b", "c"].map((data) => letters.send({ data, properties })), letters.flush()]);
    await view.open(`topic/letters?topic=${tenant}/n/t-s-DLQ`);
    await twins.click("Return all 3…");
    await view.page.getByLabel("Send to").selectOption("source");
    await twins.click("Return 3 letters");
    await view.shows("has no subscription, so returned letters would be lost");
    await twins.click("Cancel");
    await admin.subscriptions.create(topic, "s");
    await view.page
      .getByLabel(/^Select message/)
      .nth(1)
      .check();
    await twins.click("Return selected (1)…");
    await view.page.getByLabel("Send to").selectOption("source");
    await twins.click("Return 1 letter");
    await twins.click("Return all 2…");
    await view.page.getByLabel("Send to").selectOption("source");
    await view.shows(`This sends 2 dead letters to ${tenant}/n/t. All subscriptions of the topic receive the copies`);
    const line = (await twins.dialog.locator(".command pre").textContent()) ?? "";
    expect(await runCli(...argumentsOf(line), "--yes"), line).toEqual([0, expect.stringContaining("Sent back 2 of 2")]);
    await view.shows("There are no dead letters to return");
    await using consumer = await client().subscribe({ topic, subscription: "s" });
    for (const text of ["b", "a", "c"]) expect((await consumer.receive(30_000)).text()).toBe(text);
  });
});

describe.runIf(SERVER === "ours")("the forms follow the cluster's settings", () => {
  it.runIf(runsAll)(
    "deletes a tenant with its topics if that is allowed, and edits no topic policies if they are off",
    async () => {
      const settings = {
        forceDeleteTenantAllowed: true,
        forceDeleteNamespaceAllowed: true,
        topicLevelPoliciesEnabled: false,
      };
      await using cluster = await startCluster({ settings: { ...settings, ttlDurationDefaultInSeconds: 120 } });
      const twins = await openTwins(cluster);
      await checkForcing(twins);
      await twins.admin.topics.create("t");
      await twins.view.open("topic/settings?topic=t");
      await twins.view.shows("This cluster has no policies for single topics");
      await twins.view.shows("2 minutes the broker's default");
    },
  );

  it("shows no token, and says what a role cannot do or know", async () => {
    const settings = { authorizationEnabled: true, superUserRoles: ["admin"] };
    await using cluster = await startCluster({ authenticator, settings });
    const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, authentication: tokenAuthentication("admin") });
    await admin.tenants.update("public", { adminRoles: ["secret-role"], allowedClusters: ["standalone"] });
    await admin.namespaces.setPolicy("public/default", "messageTTL", 60);
    const twins = await openTwins(cluster);
    const { view, dialog } = twins;
    await view.open("namespace?namespace=public/default");
    await signIn(view.page, "secret-role");
    await twins.click("Remove Time to live");
    await view.shows("Only super users can read it, so the console cannot know what it drops");
    expect(await dialog.textContent()).toMatch(/^(?!.*secret-role).*PULSEWIRE_TOKEN/s);
    await admin.tenants.update("public", { adminRoles: [], allowedClusters: ["standalone"] });
    await admin.namespaces.grant("public/default", "secret-role", ["consume"]);
    await admin.subscriptions.create("t", "s");
    await view.open("topic/settings?topic=t");
    await view.shows("The list of policies: you do not have the permission");
    await twins.click("Delete topic…");
    await twins.click("Delete the topic");
    await dialog.getByRole("alert").waitFor();
    expect(await admin.subscriptions.list("t")).toEqual(["s"]);
  });

  it.runIf(runsAll)(
    "warns before a day passes, and tells delayed messages and batches from delivered ones",
    async () => {
      await using cluster = await startWithControl({ controlPort: 0 });
      await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
      const twins = await openTwins(cluster);
      const { view, admin } = twins;
      await admin.namespaces.setPolicy("public/default", "messageTTL", 3600);
      const consumer = await client.subscribe({ topic: "t", subscription: "s", type: "Shared" });
      const delayed = await (await client.createProducer({ topic: "t" })).send({
        data: "later",
        deliverAfterMs: 600_000,
      });
      await fill(client, "t", 1);
      const first = await consumer.receive();
      await consumer.acknowledge(first);
      await view.open(`topic/messages?topic=t&message=${delayed}`);
      await view.shows("not delivered, because it is not due yet");
      await view.shows(/delayed until \d{4}/);
      await view.open(`topic/messages?topic=t&message=${first.messageId}`);
      await view.shows("at least one of the 3 messages of its batch is not acknowledged");
      await twins.click("+1 day");
      await view.shows("drops up to 2 entries that consumers have not acknowledged");
      await twins.click("Move the time");
      await view.shows("s: acknowledged");
      expect((await admin.topics.stats("t")).subscriptions.s?.msgBacklog).toBe(0);
    },
  );
});
