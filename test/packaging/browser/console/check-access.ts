// Opens the console of a cluster that asks for credentials, and of one with many topics.
import { PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startCluster } from "@pulsewire/server";
import type { Browser, Page } from "playwright-core";
import { expect } from "vitest";
import { openPage } from "../open-page.ts";
import { ConsolePage } from "./console-page.ts";
import { authenticator } from "./user.ts";

export async function checkAccess(browser: Browser): Promise<void> {
  await using cluster = await startCluster({
    authenticator,
    settings: { authorizationEnabled: true, superUserRoles: ["admin"] },
  });
  const authentication = tokenAuthentication("admin");
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl, authentication });
  await (await client.createProducer({ topic: "orders" })).send("secret");
  await using page = await openPage(browser);
  const view = new ConsolePage(page, cluster);
  await view.open("topic/messages?topic=public/default/orders");
  await view.shows("This cluster needs a token");
  await page.getByLabel("Token").fill("gue");
  for (let i = 0; i < 2; i++) await page.waitForResponse(/orders\/partitions/);
  expect(await page.getByLabel("Token").inputValue(), "keeps the input while it asks again").toBe("gue");
  await signIn(page, "guest");
  await view.shows(/you do not have the permission/, "names a missing permission");
  await view.open("");
  await page.getByLabel("Tenant or namespace").fill("public");
  await page.keyboard.press("Enter");
  await page.getByRole("alert").waitFor();
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, authentication });
  await admin.tenants.update("public", { allowedClusters: ["standalone"], adminRoles: ["guest"] });
  await page.keyboard.press("Enter");
  await view.shows("1 topic", "lists the topics of a tenant's administrator");
  await page.getByText("Your role may not list all tenants").click();
  await page.getByRole("button", { name: "Use another token" }).click();
  await signIn(page, "admin");
  await view.open("topic/messages?topic=public/default/orders");
  await view.shows("secret", "reads a topic with a token");
  await using other = await openPage(browser);
  const moved = new ConsolePage(other, cluster);
  await moved.open("");
  await moved.shows("This cluster needs a token");
  await other.evaluate(() => history.pushState(null, "", "topic/messages?topic=public/default/orders"));
  await signIn(other, "admin");
  await moved.shows("secret", "signs in after a navigation to a deeper view");
}

export async function signIn(page: Page, token: string): Promise<void> {
  await page.getByLabel("Token").fill(token);
  await page.getByRole("button", { name: "Sign in" }).click();
}

const MANY = 100_000;

export async function checkManyTopics(browser: Browser): Promise<void> {
  await using cluster = await startCluster();
  await using page = await openPage(browser);
  const view = new ConsolePage(page, cluster);
  const names = Array.from({ length: MANY }, (_, i) => `persistent://public/default/topic-${i}`);
  await page.route(/\/admin\/v2\/persistent\/public\/default$/, (route) => route.fulfill({ json: names }));
  await view.open("");
  await view.shows("100,000 topics", "lists 100,000 topics");
  const rows = await page.locator("tr").count();
  expect(rows, "creates elements only for visible rows").toBeLessThan(100);
  await page.getByLabel("Search topics").fill("topic-99999");
  await view.shows("topic-99999", "finds one of 100,000 topics");
}
