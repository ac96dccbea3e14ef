import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, describe, it } from "vitest";
import { root } from "../support/bundle.ts";
import { outputOf } from "../support/process.ts";
import { runsAll } from "../support/suite-options.ts";
import { tarballOf } from "../support/tarballs.ts";
import { testApplications } from "./applications.ts";
import { copyRepository } from "./clone.ts";
import { install, newProject, PEERS, tarballs } from "./kit.ts";
import { MANAGERS, type Manager, nodeOutput, programOf, settingsOf } from "./managers.ts";
import { compileIn } from "./types.ts";

const EXAMPLE = `import { defineTopic, PulsarClient, stringSchema } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
const cluster = await startCluster();
const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
const orders = defineTopic("orders", { schema: stringSchema() });
await client.send(orders, "42 apples", { key: "customer-7" });
const billing = await client.subscribe({ topic: orders, subscription: "billing", type: "Key_Shared" });
const message = await billing.receive();
console.log(message.value);
await billing.acknowledge(message);
await client.close();
await cluster.close();
`;

/** Uses what needs more than the modules: the native code of a data directory, and the files of the console. */
const SERVER = `import { PulsarClient, MessageId } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
for (const isFirst of [true, false]) {
  const cluster = await startCluster({ dataDir: "data" });
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  if (isFirst) await (await client.createProducer({ topic: "t" })).send("stored");
  const reader = await client.createReader({ topic: "t", startMessageId: MessageId.earliest });
  for await (const message of reader) { console.log(message.text()); break; }
  await client.close();
  if (!(await (await fetch(cluster.adminUrl + "/console/")).text()).includes("/console/assets/")) throw new Error("console");
  await cluster.close();
}
const t = await startTestCluster();
console.log(t.client instanceof PulsarClient);
await t.close();
`;

/** Compares what `import` and `require` return for each entry, and for those of the separate packages in the arguments. */
const ENTRIES = `import { createRequire } from "node:module";
const require = createRequire(import.meta.url);
const entries = Object.keys(require("pulsewire/package.json").exports).filter((entry) => !/json|vitest|msw/.test(entry));
for (const name of entries.map((entry) => "pulsewire" + entry.slice(1))) {
  const imported = await import(name);
  const others = process.argv.slice(2).some((separate) => name.startsWith(separate.slice(1))) ? ["@" + name] : [];
  for (const other of [name, ...others]) {
    for (const key of Object.keys(imported).filter((key) => key !== "default")) {
      if (imported[key] === undefined || imported[key] !== require(other)[key]) throw new Error(other + " has another " + key);
    }
  }
}
const { PulsarClient } = await import("pulsewire/client");
for (const name of ["pulsewire/server/testing", "pulsewire/server/msw"]) {
  for (const { startTestCluster } of [await import(name), require(name)]) {
    const t = await startTestCluster();
    if (!(t.client instanceof PulsarClient)) throw new Error(name + " has another client");
    await t.close();
  }
}
`;

const FIXTURES = `import { PulsarClient } from "pulsewire/client";
import { test } from "pulsewire/server/vitest";
test("the fixture has our client", ({ pulsar, expect }) => expect(pulsar.client).toBeInstanceOf(PulsarClient));
`;

/** Runs a first program, a data directory, the console and the command in a project that has the packages. */
async function use(folder: string, prefix: string, manager: Manager): Promise<void> {
  const { program, exec } = manager;
  for (const [code, expected] of [
    [EXAMPLE, "42 apples\n"],
    [SERVER, "stored\nstored\ntrue\n"],
  ] as const) {
    writeFileSync(join(folder, "program.mjs"), code.replaceAll('"@pulsewire/', `"${prefix}`));
    const output = await nodeOutput(manager, ["program.mjs"], folder);
    if (output !== expected) throw new Error(output);
  }
  const help = await outputOf(program, [...exec, "pulsewire", "serve", "--help"], folder);
  if (!help.includes("--http-port")) throw new Error(help);
}

async function installAndUse(manager: Manager, args: readonly string[], prefix: string): Promise<void> {
  const program = await programOf(manager);
  const folder = newProject(manager.files);
  await outputOf(program, ["add", ...args], folder, settingsOf(manager, folder));
  await use(folder, prefix, { ...manager, program });
}

export function testTarballs(): void {
  for (const [name, manager] of Object.entries(MANAGERS)) {
    if (!runsAll && name !== "pnpm") continue;
    it(`${name} installs the tarballs, and a first program runs`, () =>
      installAndUse(manager, tarballs(), "@pulsewire/"));
  }
}

/** Checks the package `pulsewire`, which a git URL installs. */
export function testGit(): void {
  const url = (): string => `git+${pathToFileURL(copyRepository()).href}`;
  describe("npm", () => testCombined(url));
  it("npx runs the repository, as in the recipe for a CI service", () => runRecipe(url()));
  for (const [name, manager] of Object.entries(MANAGERS)) {
    const { git } = manager;
    if (git === undefined) continue;
    it(`${name} installs the repository, and a first program runs`, () =>
      installAndUse(manager, git(url()), "pulsewire/"));
  }
}

/** Runs the command of the guide's service with another URL. `--version` ends it before the server starts. */
async function runRecipe(url: string): Promise<void> {
  const guide = readFileSync(join(root, "docs", "guides", "ci.md"), "utf8");
  const words = /command: \[npx, (.*)\]/.exec(guide)?.[1]?.split(", ") ?? [];
  const args = words.map((word) => (word.startsWith('"git+') ? url : word));
  if (!args.includes(url)) throw new Error("the guide has no command with a git URL");
  const output = await outputOf("npx", [...args, "--version"], newProject());
  if (!/^\d+\.\d+\.\d+/m.test(output)) throw new Error(output);
}

function testCombined(url: () => string): void {
  let folder: string;
  beforeAll(async () => {
    folder = newProject({ "entries.mjs": ENTRIES, "fixtures.test.mjs": FIXTURES });
    await install([url(), ...PEERS], folder);
  });
  it("installs the repository, and a first program runs", () => use(folder, "pulsewire/", MANAGERS.npm as Manager));
  it("all entries load, and no class exists twice", async () => {
    await outputOf(process.execPath, ["entries.mjs"], folder);
    await outputOf(process.execPath, ["node_modules/vitest/vitest.mjs", "run"], folder);
  });
  it("the types of all entries compile", () => compileIn(folder, "pulsewire/"));
  testApplications(() => folder, "pulsewire/");
  it("no class exists twice in a project that also has the separate packages", async () => {
    // Unpack the tarballs, because npm would build the git dependency again.
    const added: string[] = [];
    for (const name of ["server", "client"]) {
      const target = join(folder, "node_modules", "@pulsewire", name);
      const tarball = tarballOf(name);
      mkdirSync(target, { recursive: true });
      await outputOf("tar", ["xzf", tarball, "--strip-components=1"], target);
      added.push(`@pulsewire/${name}`);
      await outputOf(process.execPath, ["entries.mjs", ...added], folder);
    }
  });
}
