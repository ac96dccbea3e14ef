// Builds the documentation site, which fails for broken links, and then reads it in headless Chromium.
// TEST_BUILT=1 uses the site that is already built.
import { readdirSync, readFileSync } from "node:fs";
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

const PAGES = ["concepts", "guides", "labs", "reference"]
  .flatMap((folder) => readdirSync(join(root, "docs", folder)).map((file) => `/${folder}/${file}`))
  .filter((file) => file.endsWith(".md"))
  .map((file) => file.slice(0, -".md".length));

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

it.each(["light", "dark"])("the first screen of the %s home page has the code and the diagram", async (colorScheme) => {
  const page = await open("/");
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.emulateMedia({ colorScheme });
  const diagram = page.locator(`img[src*=diagram-${colorScheme}]`);
  await diagram.waitFor();
  await diagram.evaluate((image) => image.decode());
  expect(await page.getByRole("img", { name: "The diagram" }).count()).toBe(1);
  for (const shown of [diagram, ...["z.object", ".run("].map((hasText) => page.locator("pre", { hasText }))]) {
    expect(await shown.evaluate((box) => box.getBoundingClientRect().bottom)).toBeLessThanOrEqual(768);
    expect(await shown.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  }
  expect(await page.locator('link[rel="icon"]').count()).toBe(1);
  await diagram.click();
  await page.frameLocator("iframe").getByRole("heading", { name: "orders" }).waitFor();
});

it("the home page fits a phone", async () => {
  const page = await open("/");
  await page.setViewportSize({ width: 390, height: 844 });
  expect(await page.locator("html").evaluate((html) => html.scrollWidth)).toBe(390);
});

it.each([320, 360, 390, 430])(
  "at %i px, the first guide keeps each name that fits a line in one piece",
  async (width) => {
    const page = await open("/start");
    await page.setViewportSize({ width, height: 844 });
    const names = page.locator(".vp-doc p > code > .name");
    const broken = await names.evaluateAll((all) =>
      all.flatMap((name) => {
        const range = document.createRange();
        range.selectNodeContents(name);
        const lines = new Set([...range.getClientRects()].map(({ top }) => Math.round(top)));
        return lines.size > 1 && name.textContent.length <= 30 ? name.textContent : [];
      }),
    );
    expect(await names.allTextContents()).toContain('"allowImportingTsExtensions":');
    expect(broken).toEqual([]);
    expect(await page.locator("html").evaluate((html) => html.scrollWidth)).toBe(width);
  },
);

it("the sidebar has three parts, and opens only the current one", async () => {
  const page = await open("/guides/job-queues");
  const parts = page.locator(".VPSidebarItem.level-0");
  const openParts = () =>
    parts
      .filter({ has: page.locator(".items") })
      .locator("> .item")
      .allTextContents();
  const titles = ["The manual", "Running the server", "Reference"];
  expect(await parts.locator("> .item").allTextContents()).toEqual(titles);
  expect(await openParts()).toEqual(["The manual"]);
  expect(await parts.first().getByRole("link").count()).toBeLessThanOrEqual(20);
  for (const title of titles.toReversed()) {
    await parts.getByRole("link", { name: title, exact: true }).click();
    await expect.poll(openParts, { timeout: 120_000 }).toEqual([title]);
  }
});

it("each page is in exactly one part of the sidebar", async () => {
  const listed = [];
  for (const path of ["/start", "/guides/server", "/unsupported"]) {
    const links = (await open(path)).locator(".VPSidebarItem .items a");
    listed.push(...(await links.evaluateAll((all) => all.map((link) => link.pathname))));
  }
  expect(listed.sort()).toEqual([...PAGES, "/start", "/unsupported", "/reference/api/"].sort());
});

it("search finds a guide", async () => {
  const page = await search("dead letter");
  await page.locator(RESULTS).filter({ hasText: "Dead letters" }).first().click();
  await page.getByRole("heading", { name: "Dead letters" }).first().waitFor();
});

it("search says that it is loading, and leaves out the API reference", async () => {
  const page = await open("/");
  let release: (() => void) | undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(/localSearchIndex/, (route) => released.then(() => route.continue()));
  await page.getByRole("button", { name: "Search" }).first().click();
  await page.getByRole("searchbox").fill("PulsarClient");
  const notice = () => page.locator(".results").evaluate((list) => getComputedStyle(list, "::before").content);
  expect(await notice()).toContain("Loading");
  release?.();
  await page.locator(RESULTS).first().waitFor();
  expect(await notice()).toBe("none");
  expect(await page.locator(`${RESULTS}[href^="/reference/api/"]`).count()).toBe(0);
});

it("a link to a file of the repository names its path once", async () => {
  const text = await (await open("/guides/live-pages")).locator("main").textContent();
  expect(text).toContain("examples/browser is a chat");
  expect(text).toContain("(examples/browser/app.test.jsx in the repository)");
});

it.each([1280, 1366, 1440, 1600])("code neither wraps nor scrolls in a window of %i px", async (width) => {
  const page = await open("/guides/services");
  await page.setViewportSize({ width, height: 800 });
  const blocks = await page
    .locator("pre")
    .evaluateAll((all) =>
      all.map((pre) => `${getComputedStyle(pre.firstChild).whiteSpace} ${pre.scrollWidth - pre.clientWidth}`),
    );
  expect(new Set(blocks)).toEqual(new Set(["pre 0"]));
});

it("on a laptop, a guide has lines of about 90 characters and shows its outline", async () => {
  const page = await open("/guides/services");
  await page.setViewportSize({ width: 1366, height: 768 });
  const lengths = await page.locator(".vp-doc > div > p", { hasText: /\w/ }).evaluateAll((paragraphs) =>
    paragraphs.map((paragraph) => {
      const { width } = paragraph.getBoundingClientRect();
      paragraph.style.cssText = "width: max-content; max-width: none";
      return (paragraph.textContent.length * width) / paragraph.getBoundingClientRect().width;
    }),
  );
  const median = lengths.sort((a, b) => a - b)[lengths.length >> 1];
  expect(median).toBeGreaterThan(85);
  expect(median).toBeLessThan(95);
  const outline = await page.locator(".VPDocAsideOutline").boundingBox();
  expect(outline.x + outline.width).toBeLessThanOrEqual(1366);
});

it("the site has the logo and the accent colours of the console", async () => {
  const read = (file) => readFileSync(join(root, "packages/console/src/ui", file), "utf8");
  const page = await open("/");
  expect(decodeURIComponent(await page.locator("img.logo").getAttribute("src"))).toContain(read("icon.svg"));
  const [light, dark] = await page.locator("html").evaluate((html) =>
    [false, true].map((isDark) => {
      html.classList.toggle("dark", isDark);
      return getComputedStyle(html).getPropertyValue("--vp-c-brand-1");
    }),
  );
  expect(read("styles.css")).toContain(`--accent: light-dark(${light}, ${dark})`);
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
    nack: "/concepts/messaging#from-the-queue-to-the-acknowledgement",
    ordering: "/concepts/messaging#ordering-and-retries",
    playground: "/start#look-at-the-playground",
    poison: "/guides/services#dead-letters-dlq",
    "schema evolution": "/guides/schemas#change-a-schema",
  };
  const page = await search("");
  const first = page.locator(RESULTS).first();
  for (const [words, address] of Object.entries(answers)) {
    await page.getByRole("searchbox").fill(words);
    await first.and(page.locator(`[href="${address}"]`)).waitFor();
  }
});

it("search lists a guide first for the words that people know from other systems", async () => {
  const answers = {
    DLQ: "/guides/services#dead-letters-dlq",
    CA: "/guides/connecting#tls-and-ca-certificates",
    cron: "/guides/job-queues#run-jobs-on-a-schedule-cron",
    BullMQ: "/guides/job-queues#coming-from-bullmq-or-kafkajs",
    TLS: "/guides/connecting#tls-and-ca-certificates",
    monorepo: "/guides/local-development#in-a-monorepo",
    kafkajs: "/guides/job-queues#coming-from-bullmq-or-kafkajs",
    "exponential backoff": "/guides/job-queues#retry-with-exponential-backoff",
    "exactly once": "/guides/transactions#process-exactly-once",
    retry: "/guides/job-queues#retry-with-exponential-backoff",
    quickstart: "/start#start-in-five-minutes",
    tutorial: "/start#start-in-five-minutes",
    browser: "/guides/live-pages#live-pages-in-the-browser",
  };
  const page = await search("");
  const first = () => page.locator(RESULTS).first().getAttribute("href");
  for (const [words, address] of Object.entries(answers)) {
    await page.getByRole("searchbox").fill(words);
    await expect.poll(first, { timeout: 120_000, message: words }).toBe(address);
  }
});

it.each([
  ["how to deploy", "/guides/deploying"],
  ["How do I deploy?", "/guides/deploying"],
  ["how to test", "/guides/testing"],
  ["retry", "/guides/job-queues"],
  ["how to use TLS", "/guides/connecting"],
])("search for %j lists %s among the first three results", async (words, guide) => {
  const page = await search("");
  await page.getByRole("searchbox").pressSequentially(words);
  // The marks show that the results belong to the last word.
  await page
    .locator(`${RESULTS} mark`, { hasText: /\w+(?=\W*$)/.exec(words)[0] })
    .first()
    .waitFor();
  const pages = () => page.locator(RESULTS).evaluateAll((all) => all.slice(0, 3).map((link) => link.pathname));
  await expect.poll(pages, { timeout: 120_000 }).toContain(guide);
});

it("search lists a fitting section among the first five", async () => {
  const answers = {
    ssl: "/guides/connecting#tls-and-ca-certificates",
    "pulsar+ssl": "/guides/connecting#tls-and-ca-certificates",
    "deploy to production": "/guides/deploying#deploying-to-production",
    retry: "/guides/consuming#retry-a-failed-message",
    "every night": "/guides/job-queues#run-jobs-on-a-schedule-cron",
    "crash loop": "/guides/troubleshooting#a-message-causes-a-crash-loop",
    "out of memory": "/guides/troubleshooting#out-of-memory",
  };
  const page = await search("");
  const firstFive = () =>
    page.locator(RESULTS).evaluateAll((all) => all.slice(0, 5).map((link) => link.getAttribute("href")));
  for (const [words, address] of Object.entries(answers)) {
    await page.getByRole("searchbox").fill("");
    await expect.poll(firstFive, { timeout: 120_000 }).toEqual([]);
    await page.getByRole("searchbox").fill(words);
    await expect.poll(firstFive, { timeout: 120_000, message: words }).toContain(address);
  }
});

it("on a phone, no page of the manual hides a column of a table", async () => {
  const page = await open("/start");
  await page.setViewportSize({ width: 390, height: 844 });
  // Loading each page would take minutes, so this lays out their tables in one.
  const hidden = await page.locator(".vp-doc").evaluate(
    async (content, paths) => {
      const found = [];
      for (const path of paths) {
        const other = Document.parseHTMLUnsafe(await (await fetch(path)).text());
        const tables = [...other.querySelectorAll("table")];
        content.replaceChildren(...tables);
        for (const { scrollWidth, clientWidth, textContent } of tables) {
          if (scrollWidth > clientWidth || clientWidth === 0) found.push(`${path}: ${textContent.slice(0, 60)}`);
        }
      }
      return found;
    },
    [...PAGES, "/start", "/unsupported"],
  );
  expect(hidden).toEqual([]);
});

it("on a phone, the labels of the labs' graphs have at least 11 px", async () => {
  const page = await open("/labs/overview");
  await page.setViewportSize({ width: 390, height: 844 });
  const sizes = await page.locator(".vp-doc img").evaluateAll((all) => all.map(({ width }) => (12 * width) / 720));
  expect(sizes).toHaveLength(8);
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(11);
});

it("the sidebar of the exports wraps a name only between its words", async () => {
  const page = await open("/reference/api/");
  await page
    .locator(".VPSidebar")
    .getByRole("link", { name: /^@pulsewire\/\s*client$/ })
    .click();
  await page.locator(".VPSidebarItem .text", { hasText: "PulsarClientOptions" }).waitFor({ state: "attached" });
  const broken = await page.locator(".VPSidebarItem .text").evaluateAll((all) => {
    for (const group of document.querySelectorAll(".VPSidebarItem.collapsed")) group.classList.remove("collapsed");
    const words = all.flatMap(({ childNodes }) => [...childNodes]).filter(({ data }) => /^\w+$/.test(data ?? ""));
    return words.flatMap((word) => {
      const range = new Range();
      range.selectNode(word);
      return range.getClientRects().length > 1 ? word.data : [];
    });
  });
  expect(broken).toEqual([]);
});

it("the commands of the home page need neither a global installation nor bash", async () => {
  const blocks = await (await open("/")).locator(".language-text code").allTextContents();
  const commands = blocks.flatMap((block) => block.replaceAll("\\\n", "").split("\n"));
  expect(commands).toHaveLength(4);
  for (const command of commands) expect(command).toMatch(/^(npm|npx --no-install pulsewire) [^{]+$/);
});

it("the navigation leads to the playground, of which other pages load nothing", async () => {
  const page = await open("/");
  const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  expect(loaded.filter((url) => url.includes("/playground/"))).toEqual([]);
  await page.getByRole("navigation").getByRole("link", { name: "Playground" }).first().click();
  await page.frameLocator("iframe").getByRole("heading", { name: "orders" }).waitFor();
});

it("diagrams are drawn", async () => {
  const page = await open("/concepts/messaging");
  await page.locator(".diagram svg").nth(1).waitFor();
});
