// Compares what each platform does with its column in the manual.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { root } from "../../support/bundle.ts";
import { runsAll } from "../../support/suite-options.ts";
import { tool } from "../kit.ts";
import { buildCases, chromium, firefox, inPage, inProcess, inWorkerd } from "./runners.ts";
import type { Results } from "./scene.ts";

/** What the error must say where a feature cannot work. */
const REMEDIES: Readonly<Record<string, string>> = {
  "`pulsar://`": "use a ws:// or wss:// URL",
  "ZSTD, sending": "use LZ4, ZLIB or SNAPPY",
  "Workers of a queue with schedules": "start its workers in Node, Bun or Deno",
};

/** The features that the manual promises for all platforms, above its table. */
const EVERYWHERE = [
  "`ws://`",
  "Bytes, strings, booleans, numbers",
  "Dates and times",
  "JSON, with zod or an Avro schema",
  "Avro",
  "Protobuf, with protobufjs",
  "Protobuf, with generated messages",
  "Key and value",
  "LZ4, ZLIB, Snappy",
  "ZSTD, receiving",
  "Chunks",
  "Encryption",
  "RxJS",
  "Admin client",
];

function expectColumn(name: string, results: Results, exceptions: Results = {}): void {
  const manual = readFileSync(join(root, "docs", "reference", "platforms.md"), "utf8");
  const lines = /^\| feature \|.*(\n\|.*)+/m.exec(manual)?.[0].split("\n") ?? [];
  const [head = [], , ...rows] = lines.map((line) =>
    line
      .split("|")
      .slice(1)
      .map((cell) => cell.trim()),
  );
  const expected = rows.flatMap((cells) => {
    const feature = cells[0] as string;
    const cell = exceptions[feature] ?? cells[head.indexOf(name)];
    return cell === "–" ? [] : [[feature, cell === "no" ? expect.stringContaining(REMEDIES[feature] as string) : cell]];
  });
  expect(results).toEqual(Object.fromEntries([...EVERYWHERE.map((feature) => [feature, "yes"]), ...expected]));
}

export function testPlatforms(): void {
  beforeAll(buildCases);
  it("the running Node", async () => expectColumn("Node", await inProcess(process.execPath)));
  it("Bun", async () => expectColumn("Bun", await inProcess(await tool("bun@1", "bun"))));
  it("Deno", async () => {
    const flags = ["run", "--allow-all", "--no-prompt", "--node-modules-dir=manual"];
    expectColumn("Deno", await inProcess(await tool("deno@2", "deno"), ...flags));
  });
  it("workerd, without and with the globals of Node", async () => {
    const workerd = await tool("workerd@1", "workerd");
    for (const date of ["2025-01-01", "2026-09-01"]) expectColumn("workerd", await inWorkerd(workerd, date));
  });
  it("Chromium", async () => expectColumn("Chromium", await inPage(chromium)));
  if (!runsAll) return;
  it("Chromium without WebAssembly", async () =>
    expectColumn("Chromium", await inPage(chromium, "'self'"), { "ZSTD, sending": "no" }));
  it("Firefox", async () => expectColumn("Firefox", await inPage(firefox)));
  it("Node without generated code", async () =>
    expectColumn("Node", await inProcess(process.execPath, "--disallow-code-generation-from-strings")));
}
