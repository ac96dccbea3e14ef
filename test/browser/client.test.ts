// Produces and consumes from a page in headless Chromium, over the cluster's WebSocket.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { startCluster } from "@pulsewire/server";
import { build } from "esbuild";
import { beforeAll, expect, it } from "vitest";
import { forSuite } from "../suite.ts";
import { launchChromium } from "./chromium.ts";
import type { MswPageResult } from "./msw-page.ts";
import { openPage } from "./open-page.ts";

/** Bundles a page's script. Returns the script and its chunks by path. */
async function bundle(entry: string): Promise<Map<string, string>> {
  const result = await build({
    entryPoints: [join(import.meta.dirname, `${entry}.ts`)],
    outdir: "/",
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "browser",
    target: "es2022",
    conditions: ["source"],
    // These modules are only imported by files that a page never loads.
    external: ["node:*", "abstract-level", "apache-md5", "classic-level", "memory-level"],
    write: false,
    logLevel: "warning",
  });
  return new Map(result.outputFiles.map(({ path, text }) => [path, text]));
}

let scripts: Map<string, string>;

beforeAll(async () => {
  scripts = new Map([...(await bundle("page")), ...(await bundle("msw-page"))]);
  const worker = createRequire(import.meta.url).resolve("msw/mockServiceWorker.js");
  scripts.set("/mockServiceWorker.js", readFileSync(worker, "utf8"));
});
const browser = forSuite(launchChromium);

const PAGE = /^\/(page|msw-page)$/;
const serve = async (request: Request): Promise<Response> => {
  const { pathname } = new URL(request.url);
  const script = scripts.get(pathname);
  if (script !== undefined) return new Response(script, { headers: { "content-type": "text/javascript" } });
  if (!PAGE.test(pathname)) return new Response("not found", { status: 404 });
  const html = `<!doctype html><title>page</title><script type="module" src="${pathname}.js"></script>`;
  return new Response(html, { headers: { "content-type": "text/html; charset=utf-8" } });
};

it.each([1, 3])("a page produces and consumes on a cluster of %i", async (brokers) => {
  await using cluster = await startCluster({ brokers, http: serve });
  await using page = await openPage(browser());
  await page.goto(`${cluster.adminUrl}/page`);
  const given = [cluster.webSocketUrl, String(brokers)] as const;
  const result = await page.evaluate(([url, run]) => window.runCases(url, run), given);
  expect(result.error).toBeUndefined();
  expect(new Set(result.ids).size, "unique ids").toBe(100);
  expect(result.received).toEqual(Array.from({ length: 100 }, (_, i) => `message ${i}`));
  expect(Object.values(result.compressed), "compression").toEqual([true, true, true, true]);
  expect(result.secret, "encryption of a chunked message").toBe(true);
  expect(result.partitions, "lookup of partitions").toBe(1);
});

it("a hidden tab sends and acknowledges without waiting for a timer", async () => {
  await using cluster = await startCluster({ http: serve });
  await using page = await openPage(browser());
  await page.addInitScript(`Object.defineProperty(document, "hidden", { value: true }); setTimeout = () => 0;`);
  await page.goto(`${cluster.adminUrl}/page`);
  expect(await page.evaluate((url) => window.relay(url, ["a", "b"]), cluster.webSocketUrl)).toEqual(["a", "b"]);
});

it("a cluster inside the page serves the application's URLs", async () => {
  await using cluster = await startCluster({ http: serve });
  await using page = await openPage(browser());
  await page.goto(`${cluster.adminUrl}/msw-page`);
  const result: MswPageResult = await page.evaluate(() => window.runMswCases());
  expect(result.error).toBeUndefined();
  expect(result.received).toHaveLength(20);
  expect(result.received[0]).toBe("order 0");
  expect(result.topics, "REST").toEqual(["persistent://public/default/orders"]);
  expect(result.late, "virtual time").toBe("in an hour");
});
