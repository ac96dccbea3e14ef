// Runs examples/browser as a site does: Chromium → nginx → the public gateway → Pulsar with tokens and rights.
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Page } from "playwright-core";
import { build, defaultClientConditions } from "vite";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { root } from "../../support/bundle.ts";
import { launchChromium } from "../../support/chromium.ts";
import { freePort, startRealBroker } from "../../support/real-broker.ts";
import { killAll, spawnCli } from "../../support/spawn-cli.ts";
import { forSuite } from "../../support/suite-options.ts";
import { openPage } from "../browser/open-page.ts";
import { createSecrets, secret, startNginx } from "./secured-cluster.ts";

const EXAMPLE = join(root, "examples/browser");
const AUTHORS = ["Ben", "Cleo", "Dan", "Eve", "Finn", "Gus"];
const stops: (() => Promise<unknown>)[] = [];
let siteUrl: string;
let gatewayFlags: string;
let client: PulsarClient;
let admin: PulsarAdmin;

async function startPulsar(): Promise<string> {
  const token = await readFile(secret("admin.token"), "utf8");
  const settings = [
    "authenticationEnabled=true",
    "authenticationProviders=org.apache.pulsar.broker.authentication.AuthenticationProviderToken",
    `tokenSecretKey=file://${secret("token-secret.key")}`,
    "authorizationEnabled=true",
    "superUserRoles=admin",
    "brokerClientAuthenticationPlugin=org.apache.pulsar.client.impl.auth.AuthenticationToken",
    `brokerClientAuthenticationParameters=file://${secret("admin.token")}`,
  ];
  const broker = await startRealBroker(settings, { hasDefaults: true, token });
  stops.unshift(() => broker.stop());
  const authentication = tokenAuthentication(token);
  admin = new PulsarAdmin({ serviceUrl: broker.adminUrl, authentication });
  await admin.namespaces.setPolicy("public/default", "retention", {
    retentionTimeInMinutes: 1440,
    retentionSizeInMB: 1024,
  });
  await admin.namespaces.setPolicy("public/default", "deduplication", true);
  await admin.topics.createPartitioned("chat", 3);
  await admin.topics.create("people");
  await admin.topics.grant("chat", "user", ["produce", "consume"]);
  await admin.topics.grant("people", "user", ["consume"]);
  client = new PulsarClient({ serviceUrl: broker.serviceUrl, authentication });
  stops.unshift(() => client.close());
  return `--cluster ${broker.serviceUrl} --admin-url ${broker.adminUrl}`;
}

async function startSite(gatewayPort: number): Promise<string> {
  const outDir = await mkdtemp(join(tmpdir(), "pulsewire-site-"));
  stops.unshift(() => rm(outDir, { recursive: true }));
  vi.stubEnv("VITE_TOKEN_URL", "/token");
  const resolve = { conditions: ["source", ...defaultClientConditions] };
  await build({ root: EXAMPLE, logLevel: "error", resolve, build: { outDir, minify: false } });
  const port = await freePort();
  const locations = `root "${outDir}";
    types { text/html html; text/css css; text/javascript js; }
    location = /token { alias "${secret("user.token")}"; }
    ${(await readFile(join(EXAMPLE, "nginx.conf"), "utf8")).replace(":8080", `:${gatewayPort}`)}`;
  stops.unshift(await startNginx(port, locations));
  return `https://localhost:${port}`;
}

async function startGateway(): Promise<void> {
  const gateway = spawnCli("gateway", "--public", "--json", ...gatewayFlags.split(" "));
  expect(await gateway.line()).toContain("/ws/binary");
}

beforeAll(async () => {
  await createSecrets();
  const port = await freePort();
  siteUrl = await startSite(port);
  gatewayFlags = `${await startPulsar()} --http-port ${port} --allowed-origins ${siteUrl} --allow-topics chat,people`;
  stops.unshift(killAll);
  await startGateway();
});
afterAll(async () => {
  for (const stop of stops) await stop();
});
const browser = forSuite(launchChromium);

const shows = (page: Page, state: string): Promise<void> =>
  page.getByRole("status").getByText(state, { exact: true }).waitFor();

async function open(): Promise<Page> {
  // The browser does not know the private authority.
  const page = await openPage(browser(), { ignoreHTTPSErrors: true });
  // After a slow restart of the gateway, the client waits up to a minute between attempts.
  page.setDefaultTimeout(90_000);
  await page.goto(`${siteUrl}/?name=Anna`);
  await shows(page, "Connected");
  return page;
}

it("misses and repeats no message through going offline, a reload and a restart of the gateway", async () => {
  const page = await open();
  const lines = page.locator("#messages p");
  const sent: string[] = [];
  const othersWrite = async (): Promise<void> => {
    for (let round = 0; round < 3; round++) {
      const sends = AUTHORS.map((author) => {
        const text = `${author} ${sent.length}`;
        sent.push(text);
        return client.send("chat", JSON.stringify({ author, text }), { key: author });
      });
      await Promise.all(sends);
    }
  };
  const annaWrites = async (): Promise<void> => {
    const text = `Anna ${sent.length}`;
    sent.push(text);
    await page.getByLabel("Message").fill(text);
    await page.keyboard.press("Enter");
  };
  const byAuthor = (texts: string[]): string[][] =>
    ["Anna", ...AUTHORS].map((author) => texts.filter((text) => text.startsWith(author)));
  const expectAll = async (): Promise<void> => {
    await shows(page, "Connected");
    await annaWrites();
    await othersWrite();
    await lines.nth(sent.length - 1).waitFor();
    expect(byAuthor(await lines.allTextContents())).toEqual(byAuthor(sent));
    expect(await page.locator(".notice, [role=alert]").allTextContents()).toEqual([]);
  };
  await expectAll();

  const before = sent.length;
  await page.context().setOffline(true);
  await shows(page, "Offline");
  await othersWrite();
  await annaWrites();
  expect(await lines.count(), "lines while offline").toBe(before);
  await page.context().setOffline(false);
  await expectAll();

  await Promise.all([page.reload(), othersWrite()]);
  await expectAll();

  await Promise.all([othersWrite(), killAll()]);
  await shows(page, "Offline");
  await othersWrite();
  await startGateway();
  await expectAll();
});

it("shows a send without the right as failed, and retries it", async () => {
  const page = await open();
  await page.getByLabel("Your status").selectOption("Busy");
  expect(await page.getByText("Not sent").getAttribute("title")).toMatch(/not authorized/i);
  await admin.topics.grant("people", "user", ["produce", "consume"]);
  await page.getByText("Retry").click();
  await page.getByLabel("People").getByText("Anna Busy").waitFor();
});
