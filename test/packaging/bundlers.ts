import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "@pulsewire/server";
import { build } from "esbuild";
import type { Browser } from "playwright-core";
import { expect, it } from "vitest";
import { type Bundler, type PageName, pageBytes, pageCode } from "../bench/everyday/page-size.ts";
import { launchChromium } from "../support/chromium.ts";
import { outputOf } from "../support/process.ts";
import { forSuite } from "../support/suite-options.ts";
import { fetchPackages, project } from "./kit.ts";

/** The gzipped KB that a page may download until its first message. */
const SIZE_LIMITS: readonly [PageName, Bundler, number][] = [
  ["PulsarClient with jsonSchema", "esbuild", 213],
  ["watch$", "Vite", 107],
  ["watch$ with jsonSchema", "Vite", 148],
  ["send$", "Vite", 86],
];

const PAGE = `import { PulsarClient } from "@pulsewire/client";
import { messages$, acknowledging } from "@pulsewire/client/rxjs";
import { firstValueFrom } from "rxjs";
globalThis.produceAndConsume = async (serviceUrl, topic) => {
  const client = new PulsarClient({ serviceUrl });
  const consumer = await client.subscribe({ topic, subscription: "s" });
  const producer = await client.createProducer({ topic, compressionType: "LZ4" });
  await producer.send("bundled".padEnd(2000));
  const text = await firstValueFrom(messages$(consumer).pipe(acknowledging(async (m) => m.text().trim())));
  await client.close();
  return text;
};
`;

const PAGE_WITH_SCHEDULES = `import { defineQueue, PulsarClient } from "@pulsewire/client";
globalThis.produceAndConsume = async (serviceUrl, topic) => {
  const client = new PulsarClient({ serviceUrl });
  const consumer = await client.subscribe({ topic, subscription: "s" });
  await client.send(defineQueue(topic, { schedules: { nightly: { cron: "@daily", job: "clean" } } }), "bundled");
  const text = (await consumer.receive()).text();
  await client.close();
  return text;
};
`;

const PAGE_WITH_CLUSTER = `import { pulsarHandlers, startTestCluster } from "@pulsewire/server/msw";
import { getResponse, HttpHandler } from "msw";
globalThis.produceAndConsume = async (_, topic) => {
  const refusal = await startTestCluster({ dataDir: "data" }).catch(String);
  if (!/is not available in browsers/.test(refusal)) throw new Error(refusal);
  const t = await startTestCluster({ network: undefined });
  const consumer = await t.client.subscribe({ topic, subscription: "s" });
  await t.client.send(topic, "bundled");
  const handlers = pulsarHandlers(t, { adminUrl: "https://pulsar.invalid" }).filter((one) => one instanceof HttpHandler);
  const topics = await getResponse(handlers, new Request("https://pulsar.invalid/admin/v2/persistent/public/default"));
  if (!(await topics.text()).includes(topic)) throw new Error("the handlers do not list the topic");
  const text = (await consumer.receive()).text();
  await t.close();
  return text;
};
`;

const folder = join(project, "page");
const distOf = (name: string): string => join(folder, `dist-${name}`);

async function withEsbuild(name: string): Promise<void> {
  await build({
    entryPoints: [join(folder, "page.js")],
    outdir: distOf(name),
    bundle: true,
    minify: true,
    splitting: true,
    format: "esm",
    platform: "browser",
    logLevel: "error",
  });
}

async function withWebpack(name: string): Promise<void> {
  await fetchPackages(["webpack@5", "webpack-cli@8"]);
  writeFileSync(
    join(folder, "webpack.config.mjs"),
    `export default { mode: "production", entry: "./page.js", output: { path: ${JSON.stringify(distOf(name))}, filename: "page.js" }, performance: false, optimization: { minimize: false } };`,
  );
  await outputOf(
    process.execPath,
    [join(project, "node_modules/webpack-cli/bin/cli.js"), "--stats=errors-only"],
    folder,
  );
}

/** Opens a bundled page and waits for its result. */
async function inPage(browser: Browser, cluster: Cluster, bundler: string): Promise<void> {
  const page = await browser.newPage();
  try {
    const errors: string[] = [];
    page.on("pageerror", (error) => errors.push(error.message));
    await page.goto(`${cluster.adminUrl}/${bundler}/`);
    const call = async ([url, topic]: readonly [string, string]): Promise<string> =>
      (globalThis as unknown as { produceAndConsume(url: string, topic: string): Promise<string> }).produceAndConsume(
        url,
        topic,
      );
    const text = await page.evaluate(call, [cluster.webSocketUrl, bundler] as const);
    if (text !== "bundled" || errors.length > 0) throw new Error(`${text} ${errors.join("; ")}`);
  } finally {
    await page.close();
  }
}

/** Serves the bundles: `/esbuild/` is a page and `/esbuild/page.js` its script. */
export async function servePages(request: Request): Promise<Response> {
  const [, bundler = "", ...rest] = new URL(request.url).pathname.split("/");
  const file = rest.join("/");
  if (file === "") {
    const html = `<!doctype html><title>${bundler}</title><script type="module" src="page.js"></script>`;
    return new Response(html, { headers: { "content-type": "text/html" } });
  }
  const found = readdirSync(distOf(bundler), { recursive: true }).find((name) => name === file);
  if (found === undefined) return new Response("not found", { status: 404 });
  const headers = { "content-type": file.endsWith(".wasm") ? "application/wasm" : "text/javascript" };
  return new Response(readFileSync(join(distOf(bundler), file)), { headers });
}

const BUNDLERS = { esbuild: withEsbuild, webpack: withWebpack };

export function testBundler(bundler: keyof typeof BUNDLERS, cluster: () => Cluster): void {
  const browser = forSuite(launchChromium);
  const run = async (name: string, source: string): Promise<void> => {
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "page.js"), source);
    await BUNDLERS[bundler](name);
    await inPage(browser(), cluster(), name);
  };
  it(`a page bundled by ${bundler} produces and consumes`, () => run(bundler, PAGE));
  it(`a page bundled by ${bundler} sends to a queue with schedules, and has no code that runs them`, async () => {
    await run(`${bundler}-queue`, PAGE_WITH_SCHEDULES);
    const dist = distOf(`${bundler}-queue`);
    const code = readdirSync(dist).map((file) => readFileSync(join(dist, file), "utf8"));
    expect(code.filter((text) => /CronPattern|cannot store its job/.test(text)).length).toBe(0);
  });
  it(`a page bundled by ${bundler} runs a cluster of its own`, () => run(`${bundler}-msw`, PAGE_WITH_CLUSTER));
}

export function testPageSize(cluster: () => Cluster): void {
  it.each(SIZE_LIMITS)("a page with %s, bundled by %s, downloads at most %i KB", async (page, bundler, limit) => {
    expect(await pageBytes(project, page, bundler, cluster().webSocketUrl)).toBeLessThanOrEqual(limit * 1024);
  });

  it.each(["esbuild", "Vite"] as const)(
    "a page without a queue, bundled by %s, has no code of queues",
    async (bundler) => {
      const code = await pageCode(project, "PulsarClient with jsonSchema", bundler);
      const texts = [
        "only run consumes a queue",
        "WorkerCrashed",
        "without counting crashes",
        "retryBackoff",
        "messageListener",
      ];
      expect(texts.filter((text) => code.includes(text))).toEqual(["messageListener"]);
    },
  );
}
