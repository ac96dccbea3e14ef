// Takes pictures of the console's pages, wide and narrow, light and dark.
// node --conditions=source test/packaging/browser/console/pictures.ts FOLDER [PATTERN]   PATTERN selects pictures by their names, such as "messages|390-dark"
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { launchChromium } from "../../../support/chromium.ts";
import { startDemoCluster } from "./demo-cluster.ts";

// node --conditions=source test/packaging/browser/console/pictures.ts --manual   replaces the picture in the manual
const isManual = process.argv[2] === "--manual";
const [folder = "pictures", pattern = ""] = isManual ? ["docs", "^subscriptions-1280-light"] : process.argv.slice(2);

/** The pages by the names of their pictures. */
const PAGES: Readonly<Record<string, string>> = {
  overview: "",
  subscriptions: "topic/subscriptions?topic=public/default/orders",
  messages: "topic/messages?topic=public/default/orders&filter=value.quantity > 30",
  sorted: "?sort=backlog",
  start: "topic/messages?topic=public/default/telemetry&start=at&at=10m",
  letters: "topic/letters?topic=public/default/orders-billing-DLQ",
  letter: "topic/messages?topic=public/default/orders-billing-DLQ",
  correction: "topic/messages?topic=public/default/orders-billing-DLQ",
  states: "topic/messages?topic=public/default/orders&subscription=billing&start=oldest",
  produce: "topic/produce?topic=public/default/orders",
  editor: "topic/produce?topic=public/default/orders&edit=json",
  schema: "topic/schema?topic=public/default/orders",
  storage: "topic/storage?topic=public/default/orders",
  queues: "queues",
  queue: "queues/public/default/mails",
  "queue-schedules": "queues/public/shop/mails",
  "queue-paused": "queues/public/default/mails-bulk?state=waiting",
  "queue-retrying": "queues/public/default/mails?state=retrying",
  "queue-failed": "queues/public/default/mails?state=failed",
  "queue-job": "queues/public/default/mails?state=failed",
  "queue-edit": "queues/public/default/mails?state=failed",
  brokers: "brokers",
  scalable: "scalable",
  faults: "faults",
  labs: "labs",
  pitfalls: "pitfalls",
  capacity: "capacity",
  graphs: "topic/graphs?topic=public/default/orders",
  missing: "topic/subscriptions?topic=public/default/none",
  tenants: "tenants",
  namespace: "namespace?namespace=payments/eu",
  settings: "topic/settings?topic=public/default/telemetry",
};

/** The dialogs by the names of their pictures: the page, the button that opens it, and a name to type. */
const DIALOGS: Readonly<Record<string, readonly [page: string, button: string, name?: string]>> = {
  "new-tenant": ["tenants", "New tenant…", "shop"],
  "new-namespace": ["tenants", "New namespace…", "us"],
  "new-topic": ["overview", "New topic…", "returns"],
  "new-subscription": ["subscriptions", "New subscription…", "it's new"],
  "delete-tenant": ["tenants", "Delete…"],
  "delete-namespace": ["namespace", "Delete namespace…"],
  "delete-topic": ["settings", "Delete topic…"],
  "delete-subscription": ["subscriptions", "Delete…"],
  seek: ["subscriptions", "Seek…"],
  clear: ["subscriptions", "Clear…"],
  return: ["letters", "Return all"],
  register: ["schema", "Register…"],
  skip: ["subscriptions", "Skip…"],
  partitions: ["settings", "Add partitions…"],
  retention: ["settings", "Edit Retention"],
  ttl: ["settings", "Edit Time to live"],
  deduplication: ["namespace", "Edit Deduplication"],
  quota: ["settings", "Edit Backlog quota by size"],
  removal: ["settings", "Remove Backlog quota by size"],
  "queue-add": ["queue", "Add a job…"],
  "queue-find": ["queue", "Find a job…"],
  "queue-pause": ["queue", "Pause…"],
  "queue-clear": ["queue-retrying", "Clear…"],
  "queue-retry": ["queue-failed", "Retry all…"],
  upload: ["schema", "Upload a file…"],
};
const LOOKS = [1280, 390].flatMap((width) => (["light", "dark"] as const).map((scheme) => [width, scheme] as const));
const VIEWS = [...Object.keys(PAGES).map((name) => [name, [name]] as const), ...Object.entries(DIALOGS)];

mkdirSync(folder, { recursive: true });
await using demo = await startDemoCluster();
const browser = await launchChromium();
try {
  const page = await browser.newPage();
  page.on("pageerror", (error) => console.log(error.message));
  page.on("console", (message) => message.type() === "error" && console.log(message.text()));
  for (const [name, [shown, button, typed]] of VIEWS) {
    const looks = LOOKS.filter(([width, scheme]) => new RegExp(pattern).test(`${name}-${width}-${scheme}`));
    if (looks.length === 0) continue;
    await page.setViewportSize({ width: 1280, height: 860 });
    await page.goto(`${demo.cluster.adminUrl}/console/${PAGES[shown]}`);
    if (button !== undefined)
      await page
        .getByRole("button", { name: new RegExp(`^${button}`) })
        .first()
        .click();
    if (typed !== undefined) await page.getByLabel("Name", { exact: true }).fill(typed);
    await page.waitForTimeout(button === undefined ? 2500 : 1000);
    if (["messages", "letter", "correction", "queue-job", "queue-edit"].includes(name)) {
      // The rows move while messages arrive, so a click with the mouse would miss.
      await page.locator(".whole-row").nth(3).dispatchEvent("click");
      await page.waitForTimeout(1000);
    }
    if (name === "correction") {
      await page.getByRole("link", { name: "Edit and resend" }).click();
      await page.getByText("This letter has failed in").waitFor();
    }
    if (name === "queue-edit") {
      await page.getByRole("button", { name: "Edit and retry…" }).click();
      await page.getByText("fresh attempts").waitFor();
    }
    if (isManual) await page.waitForTimeout(15_000);
    for (const [width, colorScheme] of looks) {
      await page.setViewportSize({ width, height: 860 });
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: join(folder, isManual ? "console.png" : `${name}-${width}-${colorScheme}.png`) });
    }
  }
} finally {
  await browser.close();
}
