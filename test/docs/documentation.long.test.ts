import { EventEmitter } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Cluster, type PitfallCode, startCluster } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
import { afterEach, describe, expect, it, vi } from "vitest";
import { collectPitfalls } from "./watched-clusters.ts";

const root = join(import.meta.dirname, "..", "..");

/** Returns the TypeScript blocks of a page, except for vitest tests and copies of `examples`, which run elsewhere. */
function blocksOf(page: string): string[] {
  return [...readFileSync(join(root, page), "utf8").matchAll(/(?<!<!-- examples\S+ -->\n)```ts\n([\s\S]*?)```/g)]
    .map((match) => match[1] as string)
    .filter((code) => !code.includes('from "vitest"'));
}

/** Joins blocks to one module: imports first, the rest in order inside a function. */
function moduleOf(blocks: readonly string[]): string {
  const lines = blocks.join("\n").split("\n");
  const imports = lines.filter((line) => line.startsWith("import "));
  const body = lines.filter((line) => !line.startsWith("import ")).map((line) => line.replace(/^export /, ""));
  return `${[...new Set(imports)].join("\n")}\nexport async function run(serviceUrl, adminUrl, signals) {\n${body.join("\n")}\n}\n`;
}

const MANUAL = ["docs", "docs/concepts", "docs/guides", "docs/labs", "docs/reference"].flatMap((folder) =>
  readdirSync(join(root, folder)).flatMap((file) => (file.endsWith(".md") ? [`${folder}/${file}`] : [])),
);
const PAGES = MANUAL.filter((page) => blocksOf(page).length > 0);

/** The pitfalls that a page shows on purpose. */
const SHOWN_PITFALLS: Readonly<Record<string, readonly PitfallCode[]>> = {
  "docs/guides/pitfalls.md": ["delay-ignored"],
};

const POLL = { interval: 10, timeout: 20_000 };

const left: string[] = [];
afterEach(() => {
  for (const path of left.splice(0)) rmSync(path, { recursive: true, force: true });
  vi.restoreAllMocks();
});

/** Returns the outputs that comments below a `console.log` promise. */
function promisedOutputs(blocks: readonly string[]): string[] {
  return [...blocks.join("\n").matchAll(/console\.log\(.*\n *\/\/ (.*)/g)].map((match) => match[1] as string);
}

/**
 * Runs blocks against a cluster and returns the lines they printed. A service gets its SIGTERM once it has printed what
 * its page promises, and must then end.
 */
async function runBlocks(name: string, blocks: readonly string[], cluster: Cluster): Promise<readonly string[]> {
  const printed: string[] = [];
  vi.spyOn(console, "log").mockImplementation((...values) => void printed.push(values.map(String).join(" ")));
  const file = join(import.meta.dirname, `.${name}.ts`);
  const data = mkdtempSync(join(tmpdir(), "pulsewire-documentation-"));
  left.push(file, data);
  // Examples use the reader's data folder and service URL.
  const text = moduleOf(blocks)
    .replace(/"\.\/(data(-\w+)?)"/g, (_, name: string) => JSON.stringify(join(data, name)))
    .replaceAll('"pulsar://localhost:6650"', "serviceUrl")
    .replace(/\bprocess(?=\.(on\(signal|emit\("SIGTERM"))/g, "signals")
    .replaceAll('serviceUrl: "http://localhost:8080"', "serviceUrl: adminUrl")
    .replace(/\b(startClusters?)\((\{|(?=\)))/g, (_, start, brace) => `${start}({ pitfalls: true,${brace ? "" : " }"}`);
  writeFileSync(file, text);
  const { run } = (await import(/* @vite-ignore */ pathToFileURL(file).href)) as {
    run(serviceUrl: string, adminUrl: string, signals: EventEmitter): Promise<void>;
  };
  const signals = new EventEmitter();
  const running = run(cluster.serviceUrl, cluster.adminUrl, signals);
  const stop = async (): Promise<void> => {
    const services = text.split("signals.on(signal").length - 1;
    if (services === 0) return;
    await expect.poll(() => printed, POLL).toEqual(expect.arrayContaining(promisedOutputs(blocks)));
    await expect.poll(() => signals.listenerCount("SIGTERM"), POLL).toBe(services);
    // A launcher can deliver the signal twice.
    await Promise.all(signals.listeners("SIGTERM").flatMap((listener) => [listener(), listener()]));
  };
  await Promise.all([running, stop()]);
  // The examples for hot reloads keep their client there.
  await globalThis.pulsar?.close();
  globalThis.pulsar = globalThis.worker = undefined;
  return printed;
}

/** Starts the cluster for a page. As `pulsewire dev --topics` would, it sets up the queues that the page's blocks export. */
async function clusterFor(name: string, blocks: readonly string[]): Promise<AsyncDisposable & { cluster: Cluster }> {
  const definitions = blocks.filter((code) => /^export const \w+ = defineQueue\(/m.test(code));
  if (definitions.length === 0) {
    const cluster = await startCluster({ pitfalls: true });
    return { cluster, [Symbol.asyncDispose]: () => cluster.close() };
  }
  const file = join(import.meta.dirname, `.${name}-topics.ts`);
  left.push(file);
  writeFileSync(file, definitions.join("\n"));
  return startTestCluster({ pitfalls: true, topics: await import(/* @vite-ignore */ pathToFileURL(file).href) });
}

describe("documentation examples", () => {
  it.each(PAGES)("%s runs without a pitfall", async (page) => {
    const blocks = blocksOf(page);
    const pitfalls = collectPitfalls();
    const name = page.replaceAll("/", "-");
    await using started = await clusterFor(name, blocks);
    const printed = await runBlocks(name, blocks, started.cluster);
    expect(printed.length).toBeGreaterThan(0);
    expect(printed).toEqual(expect.arrayContaining(promisedOutputs(blocks)));
    expect(pitfalls.filter(({ code }) => !SHOWN_PITFALLS[page]?.includes(code))).toEqual([]);
  });

  it("runs the first guides one after another on one cluster", async () => {
    await using cluster = await startCluster();
    for (const guide of ["services", "schemas", "sending", "consuming", "coming-from-java", "rxjs"]) {
      const blocks = blocksOf(`docs/guides/${guide}.md`);
      const printed = await runBlocks(`in-turn-${guide}`, blocks, cluster);
      expect(printed, guide).toEqual(expect.arrayContaining(promisedOutputs(blocks)));
    }
  });

  it("the client's README has a program that runs without a pitfall", async () => {
    const blocks = blocksOf("packages/client/README.md");
    const pitfalls = collectPitfalls();
    await using cluster = await startCluster({ pitfalls: true });
    expect(await runBlocks("client-README.md", blocks, cluster)).toEqual(["42 apples"]);
    expect(pitfalls).toEqual([]);
  });

  it("README.md prints an event and a job from one file", async () => {
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    await import("../../examples/start/hello.mts");
    expect(log.mock.calls.flat()).toEqual(["a visit to /cart", "a mail to ada@example.com"]);
  });

  it("README.md shows a new message in a page", async () => {
    await using t = await startTestCluster();
    const [page, ...others] = blocksOf("README.md");
    expect(others).toEqual([]);
    const blocks = [
      "const document = { body: {} };",
      "const shown = new Promise((resolve) => { document.body.append = resolve; });",
      page.replace("localhost:8080", new URL(t.adminUrl).host),
      "console.log(await shown); await client.close();",
    ];
    const printed = runBlocks("README.md-page", blocks, t.cluster);
    await expect.poll(() => t.admin.subscriptions.list("orders"), { timeout: 20_000 }).toHaveLength(1);
    await t.settle();
    await t.client.send("orders", "hello");
    expect(await printed).toEqual(["hello"]);
  });

  it("of the reading paths run in order on one cluster", async () => {
    const paths = /^1\. [\s\S]*?\n\n/m.exec(readFileSync(join(root, "docs/start.md"), "utf8"))?.[0] ?? "";
    const guides = [...paths.matchAll(/\((guides\/\S+\.md)\)/g)].map(([, page]) => `docs/${page}`);
    // The other pages start clusters of their own.
    const pages = guides.filter((page) => blocksOf(page).join().includes("localhost:6650"));
    expect(pages).toContain("docs/guides/schemas.md");
    await using cluster = await startCluster();
    for (const page of pages) {
      const blocks = blocksOf(page);
      const printed = await runBlocks(`path-${page.replaceAll("/", "-")}`, blocks, cluster);
      expect(printed, page).toEqual(expect.arrayContaining(promisedOutputs(blocks)));
    }
  });

  it("that are copied from an example project are equal to its files", () => {
    const copies = /<!-- (examples\S+) -->\n```\w+\n([\s\S]*?)```/g;
    const found = ["README.md", ...MANUAL].flatMap((page) => [
      ...readFileSync(join(root, page), "utf8").matchAll(copies),
    ]);
    expect(found.length).toBeGreaterThan(0);
    for (const [, path = "", code] of found) expect(code).toBe(readFileSync(join(root, path), "utf8"));
  });

  it("keep dead letters, which a topic without a subscription would lose", () => {
    const examples = readdirSync(join(root, "examples"), { recursive: true, encoding: "utf8" })
      .filter((file) => /\.[cm]?[jt]s$/.test(file) && !file.includes("node_modules"))
      .map((file) => `examples/${file}`);
    const texts = ["README.md", "packages/client/README.md", ...PAGES, ...examples]
      .map((file) => readFileSync(join(root, file), "utf8"))
      .filter((text) => text.includes("deadLetterPolicy: {"));
    expect(texts.length).toBeGreaterThan(0);
    // A definition keeps them by default, and so does a handler of NestJS.
    const withNames = texts.filter((text) => !/defineTopic\(|@EventPattern\(/.test(text));
    for (const policy of withNames.join().match(/deadLetterPolicy: \{[^}]*\}/g) ?? [])
      expect(policy).toMatch(/initialSubscriptionName|keepLetters: true/);
  });

  it("do not consume the subscription that keeps dead letters", () => {
    const consuming = PAGES.filter((page) => blocksOf(page).join().includes('subscription: "dead-letters"'));
    expect(consuming).toEqual([]);
  });

  it("do not close a consumer or a client from a handler", () => {
    const closing = /^ +(if .*)?(void \w+\.close\(|\w+\.abort\(\))/m;
    const pages = ["README.md", "packages/client/README.md", ...PAGES];
    expect(pages.filter((page) => blocksOf(page).some((code) => closing.test(code)))).toEqual([]);
  });

  it("keep listening after a signal, which a launcher can deliver twice", () => {
    const pages = ["README.md", "packages/client/README.md", ...MANUAL];
    expect(pages.filter((page) => readFileSync(join(root, page), "utf8").includes("process.once("))).toEqual([]);
  });

  it("are all in a form that a test runs", () => {
    // documented-tests.long.test.ts and test-frameworks.long.test.ts run the blocks that are tests themselves.
    const isTest = /from "(vitest|node:test|@pulsewire\/server\/vitest)"/;
    const otherBlocks = /(?<!<!-- examples\S+ -->\n)```(?:js|javascript|typescript)\n([\s\S]*?)```/g;
    const unrun = MANUAL.filter((page) =>
      [...readFileSync(join(root, page), "utf8").matchAll(otherBlocks)].some(([, code = ""]) => !isTest.test(code)),
    );
    expect(unrun).toEqual([]);
  });
});
