import { setTimeout as sleep } from "node:timers/promises";
import type { CDPSession } from "playwright-core";
import { startPlaygroundSite } from "../../docs/site/playground-site.ts";
import { launchChromium } from "../../support/chromium.ts";
import type { Context, Suite } from "../context.ts";
import { type Findings, OURS } from "../figures.ts";

const GROWTH_MB = 10;

/** Returns the megabytes that the objects and the buffers of the page and its frame use after a garbage collection. */
async function heapMb(session: CDPSession): Promise<number> {
  await session.send("HeapProfiler.collectGarbage");
  const { usedSize, backingStorageSize } = await session.send("Runtime.getHeapUsage");
  return (usedSize + backingStorageSize) / 1e6;
}

async function run({ quick, progress }: Context): Promise<Findings> {
  const minutes = quick ? 1 : 10;
  const site = await startPlaygroundSite();
  const browser = await launchChromium();
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(site.url);
    await page.frameLocator("iframe").getByText('"customer"').first().waitFor({ timeout: 120_000 });
    const session = await page.context().newCDPSession(page);
    const startMb = await heapMb(session);
    let endMb = startMb;
    for (let minute = 1; minute <= minutes; minute++) {
      await sleep(60_000);
      endMb = await heapMb(session);
      progress(`${endMb.toFixed(1)} MB after minute ${minute}`);
    }
    const less = { who: OURS, unit: "MB", more: false } as const;
    return {
      figures: [
        { ...less, what: "heap when the console shows the first order", value: startMb },
        { ...less, what: `growth in ${minutes} min`, value: endMb - startMb, target: GROWTH_MB },
      ],
      notes: [`The shop has handled ${await page.locator("#handled").textContent()} orders.`],
    };
  } finally {
    await browser.close();
    await site.stop();
  }
}

/** Leaves the playground of the documentation site open in Chromium. */
export const playground: Suite = { name: "playground", title: "Playground", needsNoBundles: true, run };
