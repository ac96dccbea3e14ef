// The life of a page in Chromium: it loses its connection, comes back, is left, and has other tabs beside it.
import { startCluster } from "@pulsewire/server";
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { launchChromium } from "../../../support/chromium.ts";
import { forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { servePage } from "../serve-page.ts";

const cluster = forSuite(async () => startCluster({ http: await servePage("life/page.ts") }));
const browser = forSuite(launchChromium);

const reaches = (page: Page, state: string): Promise<void> =>
  page.locator(`[data-state=${state}]`).waitFor({ state: "attached" });
const send = (page: Page, text: string): Promise<void> => page.evaluate((given) => window.life.send(given), text);

async function open(topic: string, tab?: Page): Promise<Page> {
  const page = tab ?? (await openPage(browser()));
  await page.addInitScript(
    "{ const set = setTimeout; setTimeout = (...all) => window.dropsTimers ? 0 : set(...all); }",
  );
  await page.goto(`${cluster().adminUrl}/page#${topic}`);
  await reaches(page, "connected");
  return page;
}

async function expectLines(page: Page, lines: string[]): Promise<void> {
  await page
    .locator("p")
    .nth(lines.length - 1)
    .waitFor();
  expect(await page.locator("p").allTextContents()).toEqual(lines);
}

it.each([
  ["online", "window"],
  ["visibilitychange", "document"],
  ["pageshow", "window"],
])("a page reconnects on %s without waiting for its timer", async (event, target) => {
  const page = await open(event);
  await page.evaluate(() => window.life.cut());
  await reaches(page, "disconnected");
  await send(await open(event), "meanwhile");
  expect(await page.getAttribute("body", "data-state")).toBe("disconnected");
  await page.evaluate(`dropsTimers = false; ${target}.dispatchEvent(new Event("${event}"))`);
  await expectLines(page, ["meanwhile"]);
  await reaches(page, "connected");
});

it("sends in pagehide, from listeners that were added before and after the client", async () => {
  const [leaving, staying] = await Promise.all([open("leaving"), open("leaving")]);
  await send(leaving, "opens the producer");
  await leaving.evaluate(() => window.life.sendOnPageHide());
  await leaving.goto("about:blank");
  await expectLines(staying, ["opens the producer", "before the client", "after the client"]);
});

it("each of two tabs gets every message, also after the other has closed", async () => {
  await using context = await browser().newContext();
  const first = await open("tabs", await context.newPage());
  const second = await open("tabs", await context.newPage());
  await send(first, "a");
  await send(second, "b");
  await expectLines(first, ["a", "b"]);
  await first.close();
  await send(second, "c");
  await expectLines(second, ["a", "b", "c"]);
});

it("the client, producers, messages, ids and views work inside Vue's ref", async () => {
  const page = await open("vue");
  expect(await page.evaluate(() => window.life.useRefs())).toEqual({
    values: ["apples", "apples", "apples", "apples"],
    hasSameId: true,
    position: expect.any(String),
  });
});
