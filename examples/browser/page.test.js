import { existsSync } from "node:fs";
import { startTestCluster } from "@pulsewire/server/testing";
import { chromium } from "playwright-core";
import { preview } from "vite";
import { expect, test } from "vitest";

const browserPath = [process.env.CHROMIUM, "/usr/bin/chromium", "/usr/bin/google-chrome"].find(
  (path) => path !== undefined && existsSync(path),
);

test("two pages see each other's messages", async ({ onTestFinished }) => {
  const t = await startTestCluster();
  onTestFinished(() => t.close());
  const proxy = { "/ws/binary": { target: t.adminUrl, ws: true } };
  const site = await preview({ preview: { port: 0, host: "127.0.0.1", proxy } });
  // Without a path, Playwright starts the Chrome that is installed on this machine.
  const browser = await chromium.launch(browserPath ? { executablePath: browserPath } : { channel: "chrome" });
  try {
    const [url] = site.resolvedUrls.local;
    const [anna, ben] = [await browser.newPage(), await browser.newPage()];
    await Promise.all([anna.goto(`${url}?name=Anna`), ben.goto(`${url}?name=Ben`)]);
    await anna.getByLabel("Message").fill("Hello Ben");
    await anna.getByRole("button").click();
    await ben.getByText("Hello Ben").waitFor();
    expect(await ben.locator("#messages p").allTextContents()).toEqual(["Hello Ben"]);
    expect(await t.pitfalls()).toEqual([]);
  } finally {
    await browser.close();
    await site.close();
  }
});
