// Uses each command and the console as a tenant's administrator, on Pulsar behind its proxy and nginx.
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { connectToCluster } from "../../../packages/server/src/cli/connect-to-cluster.ts";
import { startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import { root } from "../../support/bundle.ts";
import { launchChromium } from "../../support/chromium.ts";
import { outputOf } from "../../support/process.ts";
import { killAll, spawnCli } from "../../support/spawn-cli.ts";
import { forSuite } from "../../support/suite-options.ts";
import { signIn } from "../browser/console/check-access.ts";
import { addDeadLetters, testBrowsing } from "../browser/console/check-browsing.ts";
import { ConsolePage } from "../browser/console/console-page.ts";
import { openPage } from "../browser/open-page.ts";
import { type SecuredCluster, startSecuredCluster } from "./secured-cluster.ts";

const folder = mkdtempSync(join(tmpdir(), "pulsewire-production-"));
const stops: (() => Promise<unknown>)[] = [() => rm(folder, { recursive: true })];
let cluster: SecuredCluster;
let client: PulsarClient;
let admin: PulsarAdmin;

const accessOf = ({ caFile, token }: SecuredCluster) => ({
  tls: { ca: readFileSync(caFile) },
  authentication: tokenAuthentication(token),
});

/** Runs a command that must end with this exit code, and returns its output. */
async function run(line: string, expected = 0): Promise<string> {
  const [code, output] = await runCli(...line.split(" "));
  expect(code, output).toBe(expected);
  return output;
}

beforeAll(async () => {
  cluster = await startSecuredCluster((stop) => stops.unshift(stop));
  const { serviceUrl, adminUrl, token, caFile } = cluster;
  admin = new PulsarAdmin({ serviceUrl: adminUrl, ...accessOf(cluster) });
  client = new PulsarClient({ serviceUrl, ...accessOf(cluster) });
  stops.unshift(() => client.close());
  vi.stubEnv("PULSEWIRE_CONFIG_DIR", folder);
  await run(
    `context add prod --url ${serviceUrl} --admin-url ${adminUrl} --token ${token} --tls-trust-cert-path ${caFile}`,
  );
  await run("context use prod");
});
afterAll(async () => {
  await killAll();
  for (const stop of stops) await stop();
});

it("the broker accepts no client that bypasses the proxy", async () => {
  await using direct = new PulsarClient({
    serviceUrl: cluster.brokerUrl,
    operationTimeoutMs: 5000,
    ...accessOf(cluster),
  });
  await expect(direct.createProducer({ topic: "acme/shop/direct" })).rejects.toThrow(/certificate|closed/i);
});

describe("the commands", () => {
  it("create, fill, read, explain and delete a topic", async () => {
    await run("topics create acme/shop/orders --partitions 2");
    await run("admin topics create-subscription acme/shop/orders --subscription billing");
    await run("send acme/shop/orders hello --key k");
    expect(await spawnCli("tail", "acme/shop/orders", "--until-end").line()).toContain("hello");
    expect(await run("topics acme/shop")).toMatch(/acme\/shop\/orders .* 1 entry/);
    expect(await run("explain acme/shop/orders billing")).toContain("No consumer is connected");
    await run("topics delete acme/shop/orders --yes");
    expect(await run("topics acme/shop")).not.toContain("shop/orders");
  });

  it("upload, check and read a schema", async () => {
    const file = join(folder, "order.avsc");
    writeFileSync(file, JSON.stringify({ type: "record", name: "Order", fields: [{ name: "item", type: "string" }] }));
    await run("topics create acme/shop/typed");
    for (const action of ["upload", "check"]) await run(`schema ${action} acme/shop/typed ${file}`);
    expect(await run("schema list acme/shop")).toContain("typed");
    for (const action of ["get", "types"]) expect(await run(`schema ${action} acme/shop/typed`)).toContain("item");
  });

  it("return a dead letter", async () => {
    await addDeadLetters(client, "acme/shop/refunds");
    await using bank = await client.subscribe({
      topic: "acme/shop/refunds",
      subscription: "bank",
      type: "Shared",
      retryEnable: true,
    });
    await run("dead-letters acme/shop/refunds bank --redrive --filter key=customer-2 --yes");
    expect((await bank.receive()).key).toBe("customer-2");
  });

  it.each([
    ["health", /HEALTH_CHECK.*needs a super user.*pulsewire topics/],
    ["admin tenants list", /LIST_TENANTS.*needs a super user.*still work/],
    ["topics", /Name its namespace/],
    ["topics public/default", /GET_TOPICS.*grant-permission/],
    ["send public/default/other x", /not authorized to Get Partition Metadata\. /],
    ["backup copy", /needs a Pulsewire server/],
    ["decommission bookie:3181", /needs a Pulsewire server/],
  ])("say why `%s` is not possible", async (line, reason) => {
    expect(await run(line, 1)).toMatch(reason);
  });

  it("check the health with a super user's token", async () => {
    expect(await run(`health --token ${cluster.superToken}`)).toBe("ok");
  });

  it("move a namespace to the cluster, which needs a super user", async () => {
    await using source = await startRunningCluster({ clusterName: "local", connectToCluster });
    const local = `--admin-url ${source.adminUrl}`;
    await run(`admin ${local} tenants create acme --admin-roles user`);
    await run(`admin ${local} namespaces create acme/moved`);
    await run(`admin ${local} topics create-subscription acme/moved/orders --subscription billing`);
    await run(`send acme/moved/orders moved ${local}`);
    const target = `--to ${cluster.serviceUrl} --to-admin-url ${cluster.adminUrl} --to-trust-certs ${cluster.caFile}`;
    const move = `move ${local} --namespaces acme/moved ${target} --to-token`;
    expect(await run(`${move} ${cluster.token}`, 1)).toMatch(/super.?user/i);
    await run(`${move} ${cluster.superToken}`);
    await using consumer = await client.subscribe({ topic: "acme/moved/orders", subscription: "billing" });
    expect((await consumer.receive()).text()).toBe("moved");
  });
});

describe("the console, through the gateway and below a path,", () => {
  const browser = forSuite(launchChromium);
  beforeAll(async () => {
    await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
    const gateway = spawnCli("gateway", "--json", "--port", "0", "--http-port", `${cluster.gatewayPort}`);
    expect(await gateway.line()).toContain("adminUrl");
  });

  async function open(): Promise<ConsolePage> {
    // The browser does not know the private authority.
    const view = new ConsolePage(await openPage(browser(), { ignoreHTTPSErrors: true }), {
      adminUrl: cluster.gatewayUrl,
    });
    await view.open("../");
    await signIn(view.page, cluster.token);
    await view.shows("LIST_TENANTS");
    return view;
  }

  it("opens the tenant, and manages a topic from its creation to its deletion", async () => {
    const view = await open();
    const { page } = view;
    const dialog = page.getByRole("dialog");
    const click = (name: string | RegExp): Promise<void> => page.getByRole("button", { name }).first().click();
    const tab = (name: string): Promise<void> => page.getByRole("link", { name, exact: true }).click();
    const confirm = async (): Promise<void> => {
      await dialog.locator("button.main").click();
      await dialog.waitFor({ state: "detached" });
    };
    await view.isAccessible("the choice of a tenant");
    await page.getByLabel("Tenant or namespace").fill("acme");
    await click("Open");
    await page.getByLabel("Namespace", { exact: true }).selectOption("acme/shop");
    await click("New topic…");
    await dialog.getByLabel("Name", { exact: true }).fill("daily");
    await view.shows(cluster.gatewayUrl);
    await confirm();
    await click("New subscription…");
    await dialog.getByLabel("Name").fill("audit");
    await confirm();
    await tab("Send");
    await page.getByLabel("Value", { exact: true }).fill("from the console");
    await click("Send message");
    await page.getByRole("link", { name: /^message \d+:/ }).click();
    await view.shows("audit: ");
    await tab("Subscriptions");
    await view.shows("No consumer is connected");
    await click("Clear…");
    await confirm();
    const backlog = async (): Promise<unknown> =>
      (await admin.topics.stats("acme/shop/daily")).subscriptions.audit?.msgBacklog;
    await expect.poll(backlog, { timeout: 30_000 }).toBe(0);
    await click("Seek…");
    await dialog.getByRole("radio").first().check();
    await confirm();
    expect(await backlog()).toBe(1);
    await tab("Settings");
    await click(/Edit.*deduplication/i);
    await confirm();
    await click(/^Delete/);
    await view.shows("Lost for good: 1 entry");
    await confirm();
    expect(await admin.topics.list("acme/shop")).not.toContain("persistent://acme/shop/daily");
  });

  it("says what still works on a page for super users", async () => {
    const view = await open();
    await view.open("brokers");
    await view.shows("still work");
  });

  testBrowsing(async () => ({ view: await open(), client, admin, namespace: "acme/shop" }));
});
