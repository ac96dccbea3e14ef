// Replaces the pictures of the README and the home page.
// npm run build -w @pulsewire/console && node --conditions=source test/docs/site/pictures.ts
import { join } from "node:path";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { startBilling } from "../../../examples/start/src/billing.ts";
import { orders } from "../../../examples/start/src/topics.ts";
import { root } from "../../support/bundle.ts";
import { launchChromium } from "../../support/chromium.ts";
import { outputOf } from "../../support/process.ts";
import { startPlaygroundSite } from "./playground-site.ts";

await using browser = await launchChromium();

/** Opens a narrow window, whose text stays readable in a small picture. */
async function open(url: string, colorScheme: "light" | "dark") {
  const page = await browser.newPage({ viewport: { width: 1000, height: 600 }, deviceScaleFactor: 1.5, colorScheme });
  page.setDefaultTimeout(120_000);
  await page.goto(url);
  return page;
}

await using cluster = await startCluster();
const addresses = ["--url", cluster.serviceUrl, "--admin-url", cluster.adminUrl];
const apply = ["--conditions=source", "packages/server/src/cli.ts", "apply", "examples/start/src/topics.ts"];
await outputOf(process.execPath, [...apply, ...addresses], root);
await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
await startBilling(client);
await client.send(orders, { customer: "Ada", item: "plums" });
await (await client.createReader({ topic: "orders-billing-DLQ", startMessageId: MessageId.earliest })).readNext();
const site = await startPlaygroundSite();
try {
  for (const theme of ["light", "dark"] as const) {
    const playground = await open(site.url, theme);
    await playground.getByRole("button", { name: "Fail an order" }).click();
    await playground.mouse.move(0, 0);
    await playground.getByText("is now a dead letter").waitFor();
    await playground.waitForFunction(() => {
      const isTravelling = [".dot.copy", ".dot[data-from=shop]"].every((dot) => document.querySelector(dot) !== null);
      if (isTravelling) for (const animation of document.getAnimations()) animation.pause();
      return isTravelling;
    });
    await playground.locator("#diagram").screenshot({ path: join(root, "docs", `diagram-${theme}.png`) });
    await playground.close();

    const letters = await open(`${cluster.adminUrl}/console/topic/messages?topic=orders-billing-DLQ`, theme);
    await letters.locator(".whole-row").click();
    await letters.getByRole("button", { name: "Return…" }).waitFor();
    await letters.setViewportSize({ width: 1200, height: 680 });
    await letters.evaluate(() => scrollTo(0, 0));
    await letters.screenshot({ path: join(root, "docs", `dead-letter-${theme}.png`) });
  }
} finally {
  await site.stop();
}
