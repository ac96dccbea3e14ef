import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { ManualClock } from "@pulsewire/runtime";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { startCluster } from "../../../../packages/server/src/index.ts";
import { TopicModule } from "../../../../packages/tools/src/schema/modules/topic-module.ts";
import { record, useScratch } from "./schema-fixture.ts";

const files = useScratch();
const cluster = await startCluster();
afterAll(() => cluster.close());

const check = (...args: string[]) => runCli("schema", "check", ...args, "--admin-url", cluster.adminUrl);

const SCHEMA = '{ info: { name: "", type: "STRING", schema: new Uint8Array(), properties: {} } }';
/** Its results have the form of a definition, and it loads much faster than the client's sources. */
const TOPIC = `const topic = (name) => ({ kind: "TopicDefinition", name, schema: ${SCHEMA} });`;

/** Writes a module that can call `topic`. */
function moduleWith(name: string, code: string): string {
  return files.write(name, `${TOPIC}\n${code}`);
}

async function exportsIn(...args: string[]): Promise<string[]> {
  const [code, output] = await check(...args, "--json");
  expect(code, output).toBe(0);
  return JSON.parse(output).topics.map((result: { export: string }) => result.export);
}

it.each([
  ["named.mjs", 'export const a = topic("a"); export default { a, list: [topic("b")] };', ["a", "list.0"]],
  ["with #space.js", 'export default await topic("a");', ["default"]],
  ["common.cjs", 'const all = { map: new Map([["a", topic("a")]]) }; all.all = all; module.exports = all;', ["map.a"]],
  ["class.mjs", 'export class Topics { static a = topic("a"); static get b() { throw 1; } }', ["Topics.a"]],
  ["typed.cts", 'const a: object = topic("a"); module.exports = { a };', ["a"]],
  ["alive.mjs", 'export const a = topic("a"); setInterval(() => console.log("{"), 1); process.send("ready");', ["a"]],
  ["later.mjs", 'export const a = topic("a"); Promise.reject(new Error("no database"));', ["a"]],
])("finds the definitions of %s", async (name, code, expected) => {
  expect(await exportsIn(moduleWith(name, code))).toEqual(expected);
});

it.each([
  ["throws.mjs", 'throw new Error("set DATABASE_URL");', /fails to load: Error: set DATABASE_URL \(.*throws.mjs:2\)$/],
  ["syntax.mjs", "export const = 1;", /fails to load: .*syntax.mjs:2 .*SyntaxError/],
  ["imports.mjs", 'import "./absent.mjs";', /fails to load: .*Cannot find module .*absent.mjs/],
  ["empty.mjs", 'topic("a");', /exports no topic definition/],
  ["exits.cjs", "process.exit(0);", /ends the process with the code 0/],
  ["waits.mjs", "await new Promise(() => {});", /awaits something that never happens/],
])("exits with 2 for %s", async (name, code, expected) => {
  expect(await check(moduleWith(name, code))).toEqual([2, expect.stringMatching(expected)]);
});

it("says after 15 s which module is loading, and ends it after two minutes", async () => {
  using note = vi.spyOn(console, "error").mockImplementation(() => undefined);
  const clock = new ManualClock();
  await using running = new TopicModule(moduleWith("endless.mjs", "for (;;);"), clock);
  const failing = expect(running.topics()).rejects.toThrow("is still busy after 120 s");
  await clock.advance(14_999);
  expect(note).not.toHaveBeenCalled();
  await clock.advance(1);
  expect(note.mock.calls).toEqual([[expect.stringMatching(/^Waiting for .*endless.mjs/)]]);
  await clock.advance(105_000);
  await failing;
});

/** Writes a project outside the repository, and returns the path of its first file. */
function projectWith(sources) {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-module-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(sources)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return join(folder, Object.keys(sources)[0]);
}

const exporting = (name) => `${TOPIC}\nexport const ${name}: object = topic("${name}");`;

it.each(["module", undefined])(
  "loads sources for a compiler without tsx, in a package of the type %s",
  async (type) => {
    const imports = ["./a.ts", "./b.js", "./c.mjs", "./d.topics", "./e", "./f.js", "./g.js"];
    const main = projectWith({
      "topics.ts": imports.map((path) => `export * from "${path}";`).join("\n"),
      "package.json": JSON.stringify({ type }),
      "a.ts": exporting("a"),
      "b.ts": exporting("b"),
      "c.mts": exporting("c"),
      "d.topics.ts": exporting("d"),
      "e/index.ts": exporting("e"),
      "f.ts": exporting("f"),
      "f.js": 'throw new Error("stale");',
      "g.js": type === "module" ? `${TOPIC}export const g = topic("g");` : `${TOPIC}exports.g = topic("g");`,
    });
    expect(await exportsIn(main)).toEqual(["a", "b", "c", "d", "e", "f", "g"]);
  },
);

it("finds the sources that modules with other endings import", async () => {
  const main = projectWith({
    "topics.mts": 'export * from "./a.mjs"; export { default } from "./b.cjs";',
    "a.mts": exporting("a"),
    "a.mjs": 'throw new Error("stale");',
    "c.cjs": 'throw new Error("stale");',
    "b.cts": 'module.exports = require("./c.cjs");',
    "c.cts": `${TOPIC}module.exports = { c: topic("c") as object };`,
  });
  expect(await exportsIn(main)).toEqual(["a", "c"]);
});

it.each([
  ["an enum", "export enum Name { A }", /enum.*topics\.mts:1\).*Install tsx/],
  ["an imported type", 'import { Stats, PathLike } from "node:fs";', /PathLike.*Node needs "import type"/],
  ["a decorator", "const mark = () => {};\n@mark class A {}", /SyntaxError.*Install tsx/],
  ["a decorated parameter", "const mark = () => {};\nclass A { constructor(@mark a: string) {} }", /Install tsx/],
  ["an alias", 'export * from "@/orders";', /Cannot find .*Install tsx/],
  ["a missing file", 'export * from "./absent.js";', /Cannot find module .*absent\.js/],
  ["__dirname", "export const folder = __dirname;", /__dirname.*Install tsx/],
])("names the remedy for TypeScript with %s", async (_, code, expected) => {
  expect(await check(projectWith({ "topics.mts": code }))).toEqual([2, expect.stringMatching(expected)]);
});

it.each(["export const a = { b: 1;", "const a = 1; const a = 2;", 'JSON.parse("{");'])(
  "gives no advice to install tsx for the syntax error of %s",
  async (code) => {
    const [status, output] = await check(projectWith({ "topics.mts": code }));
    expect([status, output.includes("SyntaxError"), output.includes("tsx")], output).toEqual([2, true, false]);
  },
);

it.each(['import "node:os";', "export const a = 1;"])(
  "names the type for %s in a project of npm init",
  async (code) => {
    const main = projectWith({ "topics.ts": code, "package.json": '{ "type": "commonjs" }' });
    expect(await check(main)).toEqual([2, expect.stringContaining('Node needs "type": "module" in package.json')]);
  },
);

it("leaves TypeScript to the project's tsx, with the tsconfig.json nearest to each module", async () => {
  const code = (name) => `${TOPIC}export default { [globalThis.config.split(/[\\\\/]/).at(-2)]: topic("${name}") };`;
  const first = projectWith({
    "page/src/topics.ts": code("a"),
    "page/tsconfig.json": "{}",
    "worker/topics.mts": code("b"),
    "worker/tsconfig.json": "{}",
    "tsconfig.json": "{}",
    "node_modules/tsx/index.js": "globalThis.config = process.env.TSX_TSCONFIG_PATH;",
  });
  expect(await exportsIn(first, join(first, "../../../worker/topics.mts"))).toEqual(["page", "worker"]);
});

it("takes several modules, patterns, and topics that select definitions", async () => {
  const one = moduleWith("all/one.mjs", 'export const a = topic("a"), b = topic("b");');
  const two = moduleWith("all/two.mjs", 'export const c = topic("c");');
  expect(await exportsIn(two, files.path("all/*.mjs"))).toEqual(["c", "a", "b"]);
  expect(await exportsIn("public/default/b", one)).toEqual(["b"]);
  expect(await exportsIn(one, "a")).toEqual(["a"]);
  const avsc = files.write("order.avsc", record("Order", []));
  expect(await check("events.js", avsc)).toEqual([0, expect.stringContaining("public/default/events.js")]);
  for (const [args, message] of [
    [["d", two], "no definition of persistent://public/default/d, only of persistent://public/default/c"],
    [[two, "--require-existing"], "c has no schema"],
    [[two, "--type", "JSON"], "--type is only for schema files"],
    [[files.path("all/one")], `modules such as ${one}`],
    [["absent.ts"], "absent.ts does not exist"],
    [["a", avsc, avsc], "too many arguments"],
  ] as const) {
    expect(await check(...args)).toEqual([2, expect.stringContaining(message)]);
  }
});
