import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { type Producer, PulsarClient } from "@pulsewire/client";
import type { Page } from "playwright-core";
import { root } from "../../support/bundle.ts";
import { launchChromium } from "../../support/chromium.ts";
import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, median, OURS } from "../figures.ts";
import { startOurs } from "../servers.ts";

const FIRST_VIEW_MS = 1000;
const RATE = 10_000;
/** People notice a page that does not react for longer. */
const PAUSE_MS = 100;
const DELAY_MS = 1000;

async function run({ quick, progress }: Context): Promise<Findings> {
  execFileSync(process.execPath, [join(root, "packages/console/scripts/build.mjs"), "--if-needed"]);
  const server = await startOurs(undefined);
  const client = new PulsarClient({ serviceUrl: server.serviceUrl });
  const browser = await launchChromium();
  try {
    const producer = await client.createProducer({ topic: "busy", blockIfQueueFull: true });
    await producer.send(order(0));
    const page = await browser.newPage();
    progress("first view");
    const firstMs: number[] = [];
    for (let i = 0; i < (quick ? 5 : 15); i++) firstMs.push(await firstView(page, server.adminUrl));
    progress(`${RATE} messages per second`);
    const { pauseMs, busy, delayMs } = await busyView(page, producer, server.adminUrl, quick ? 5000 : 20_000);
    const what = `with ${RATE.toLocaleString("en")} messages per second`;
    const less = { who: OURS, unit: "ms", more: false } as const;
    const figures: Figure[] = [
      { ...less, what: "first view, empty cache", value: median(firstMs), target: FIRST_VIEW_MS },
      { ...less, what: `longest pause ${what}`, value: pauseMs, target: PAUSE_MS },
      { ...less, what: `age of the newest message ${what}`, value: delayMs, target: DELAY_MS },
      { ...less, what: `share of the time without an answer ${what}`, value: busy * 100, unit: "%" },
    ];
    return { figures, notes: [] };
  } finally {
    await browser.close();
    await client.close();
    await server.stop();
  }
}

function order(number: number): string {
  return JSON.stringify({ order: number, customer: `customer-${number % 100}`, items: [{ sku: "A-1", quantity: 2 }] });
}

/** Opens the console and returns the time until it shows the topics. */
async function firstView(page: Page, adminUrl: string): Promise<number> {
  await page.goto("about:blank");
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
  const startMs = performance.now();
  await page.goto(`${adminUrl}/console/`, { waitUntil: "commit" });
  await page.getByText("1 topic", { exact: true }).waitFor();
  return performance.now() - startMs;
}

interface BusyView {
  /** Longest time in which the page did not react. */
  pauseMs: number;
  /** Share of the time in which the page did not react for more than 50 ms. */
  busy: number;
  /** Time from sending a message until the page shows it. */
  delayMs: number;
}

/** Watches the messages of a topic while a producer sends many. */
async function busyView(page: Page, producer: Producer, adminUrl: string, forMs: number): Promise<BusyView> {
  await page.goto(`${adminUrl}/console/topic/messages?topic=public/default/busy`);
  await page.getByText("customer-0").first().waitFor();
  const stop = new AbortController();
  const sending = produce(producer, stop.signal);
  await page.getByText("customer-99").first().waitFor();
  const { pauseMs, busy } = await pauses(page, forMs);
  const newest = await page.locator("tbody").getByText('"order":').first().textContent();
  stop.abort();
  const sent = await sending;
  return { pauseMs, busy, delayMs: ((sent - Number(/"order":(\d+)/.exec(newest ?? "")?.[1])) / RATE) * 1000 };
}

/** Sends messages at the rate until the signal. Returns their number. */
async function produce(producer: Producer, signal: AbortSignal): Promise<number> {
  const startMs = performance.now();
  let sent = 0;
  while (!signal.aborted) {
    const due = ((performance.now() - startMs) / 1000) * RATE;
    while (sent < due) void producer.send(order(sent++));
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  await producer.flush();
  return sent;
}

/** Measures how long the page's thread is blocked. */
function pauses(page: Page, forMs: number): Promise<{ pauseMs: number; busy: number }> {
  return page.evaluate(async (ms) => {
    const startMs = performance.now();
    let [pauseMs, blockedMs, beforeMs] = [0, 0, startMs];
    while (beforeMs - startMs < ms) {
      await new Promise((resolve) => setTimeout(resolve, 0));
      const nowMs = performance.now();
      pauseMs = Math.max(pauseMs, nowMs - beforeMs);
      if (nowMs - beforeMs > 50) blockedMs += nowMs - beforeMs;
      beforeMs = nowMs;
    }
    return { pauseMs, busy: blockedMs / ms };
  }, forMs);
}

/** Opens the web console in Chromium. The browser and the cluster share this machine. */
export const webConsole: Suite = { name: "console", title: "Web console", run };
