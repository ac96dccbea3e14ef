import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ManualClock } from "@pulsewire/runtime";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { startCluster } from "../../../../packages/server/src/index.ts";
import { TopicModule } from "../../../../packages/tools/src/schema/modules/topic-module.ts";
import { record, useScratch } from "./schema-fixture.ts";

const files = useScratch();
const cluster = await startCluster();
afterAll(() => cluster.close());

const check = (...args: string[]) => runCli("schema", "check", ...args, "--admin-url", cluster.adminUrl);

/** Writes a module that can call `topic`. It has the form of a definition, and loads much faster than the client's sources. */
function moduleWith(name: string, code: string): string {
  const schema = '{ info: { name: "", type: "STRING", schema: new Uint8Array(), properties: {} } }';
  return files.write(name, `const topic = (name) => ({ kind: "TopicDefinition", name, schema: ${schema} });\n${code}`);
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
  ["typed.cts", 'enum Name { A = "a" } export const a: object = topic(Name.A);', ["a"]],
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

it("ends a module that never finishes loading", async () => {
  const clock = new ManualClock();
  await using running = new TopicModule(moduleWith("endless.mjs", "for (;;);"), clock);
  const failing = expect(running.topics()).rejects.toThrow("is still busy after 15 s");
  await clock.advance(15_000);
  await failing;
});

it("names the remedy for TypeScript that needs a loader", async () => {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-module-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "topics.mts"), 'export * from "./orders";');
  expect(await check(join(folder, "topics.mts"))).toEqual([2, expect.stringContaining("Install tsx")]);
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
