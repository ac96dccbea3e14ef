// Produces and consumes from a page in headless Chromium, over the cluster's WebSocket.
import { startCluster } from "@pulsewire/server";
import { beforeAll, expect, it } from "vitest";
import { launchChromium } from "../../support/chromium.ts";
import { forSuite } from "../../support/suite-options.ts";
import { openPage } from "./open-page.ts";
import { servePage } from "./serve-page.ts";

let serve: (request: Request) => Promise<Response>;

beforeAll(async () => {
  serve = await servePage("page.ts");
});
const browser = forSuite(launchChromium);

it.each([1, 3])("a page produces and consumes on a cluster of %i", async (brokers) => {
  await using cluster = await startCluster({ brokers, http: serve });
  await using page = await openPage(browser());
  await page.goto(`${cluster.adminUrl}/page`);
  const given = [cluster.webSocketUrl, String(brokers)] as const;
  const result = await page.evaluate(([url, run]) => window.runCases(url, run), given);
  expect(result.error).toBeUndefined();
  expect(new Set(result.ids).size, "unique ids").toBe(100);
  expect(result.received).toEqual(Array.from({ length: 100 }, (_, i) => `message ${i}`));
  expect(result.partitions, "lookup of partitions").toBe(1);
});

it("a hidden tab sends and acknowledges without waiting for a timer", async () => {
  await using cluster = await startCluster({ http: serve });
  await using page = await openPage(browser());
  await page.addInitScript(`Object.defineProperty(document, "hidden", { value: true }); setTimeout = () => 0;`);
  await page.goto(`${cluster.adminUrl}/page`);
  expect(await page.evaluate((url) => window.relay(url, ["a", "b"]), cluster.webSocketUrl)).toEqual(["a", "b"]);
});
