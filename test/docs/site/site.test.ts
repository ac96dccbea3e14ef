// Builds the documentation site, which fails for broken links, and then reads it in headless Chromium.
// TEST_BUILT=1 uses the site that is already built.
import { join } from "node:path";
import type { Page } from "playwright-core";
import { preview } from "vite";
import { expect, it, onTestFinished } from "vitest";
import { root } from "../../support/bundle.ts";
import { launchChromium } from "../../support/chromium.ts";
import { outputOf } from "../../support/process.ts";
import { forSuite, isSet } from "../../support/suite-options.ts";

const site = forSuite(async () => {
  if (!isSet("TEST_BUILT")) await outputOf("npm", ["run", "docs:build"], root);
  const server = await preview({
    root: join(root, "docs", ".vitepress"),
    appType: "mpa",
    preview: { host: "127.0.0.1", port: 0 },
  });
  return { url: server.resolvedUrls?.local[0] as string, stop: () => server.close() };
});
const browser = forSuite(launchChromium);

async function open(path: string): Promise<Page> {
  const page = await browser().newPage({ baseURL: site().url });
  onTestFinished(() => page.close());
  page.setDefaultTimeout(120_000);
  // The buttons work once the scripts have loaded.
  await page.goto(path, { waitUntil: "networkidle" });
  return page;
}

const RESULTS = ".VPLocalSearchBox .result";

async function search(words: string): Promise<Page> {
  const page = await open("/");
  await page.getByRole("button", { name: "Search" }).first().click();
  await page.getByRole("searchbox").fill(words);
  return page;
}

it("the home page leads to the first guide", async () => {
  const page = await open("/");
  await page.getByRole("link", { name: "Start in five minutes" }).first().click();
  await page.getByRole("heading", { name: "Start in five minutes" }).waitFor();
});

it.each([
  ["a guide", "dead letter", "Dead letters"],
  ["a class", "PulsarClient", "PulsarClient"],
])("search finds %s", async (_, words, title) => {
  const page = await search(words);
  await page.locator(RESULTS).filter({ hasText: title }).first().click();
  await page.getByRole("heading", { name: title }).first().waitFor();
});

it("search lists the explanation of an error or a problem first", async () => {
  const answers = {
    "TopicNotFound: the partitions of persistent://shop/prod/orders: Namespace not found":
      "/reference/errors#topicnotfound",
    ConsumerBusy: "/reference/errors#consumerbusy",
    TopicNotFound: "/reference/errors#topicnotfound",
    IncompatibleSchema: "/reference/errors#incompatibleschema",
    MessageTooBig: "/reference/errors#messagetoobig",
    ECONNREFUSED: "/guides/troubleshooting#connecting",
    poison: "/guides/services#dead-letters",
    "schema evolution": "/guides/schemas#change-a-schema",
  };
  const page = await search("");
  const first = page.locator(RESULTS).first();
  for (const [words, address] of Object.entries(answers)) {
    await page.getByRole("searchbox").fill(words);
    await first.and(page.locator(`[href="${address}"]`)).waitFor();
  }
});

it.each(["/reference/errors", "/guides/troubleshooting"])("the remedies of %s fit on a phone", async (path) => {
  const page = await open(path);
  await page.setViewportSize({ width: 390, height: 844 });
  const hiddenPixels = await page
    .locator("html, table")
    .evaluateAll((boxes) => boxes.map((box) => box.scrollWidth - box.clientWidth));
  expect(Math.max(...hiddenPixels)).toBe(0);
});

it("diagrams are drawn", async () => {
  const page = await open("/concepts/messaging");
  await page.locator(".diagram svg").nth(1).waitFor();
});
