import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { startProgram } from "./program.ts";

let clone: string;
let env: NodeJS.ProcessEnv;

/** Stands in for `npm ci`. With `HOLD`, it runs until the file `release` exists. */
const NPM = `#!/bin/sh
echo ci >> calls
echo running
while [ -n "$HOLD" ] && [ ! -e release ]; do sleep 0.02; done
mkdir -p node_modules && touch node_modules/.package-lock.json
`;

beforeEach(() => {
  clone = mkdtempSync(join(tmpdir(), "pulsewire clone-"));
  for (const path of [".ci", "package.json", "packages/server/src/cli/node-version.mjs"]) {
    cpSync(join(import.meta.dirname, "../..", path), join(clone, path), { recursive: true });
  }
  writeFileSync(join(clone, "package-lock.json"), "{}");
  mkdirSync(join(clone, "bin"));
  writeFileSync(join(clone, "bin", "npm"), NPM, { mode: 0o755 });
  env = { PATH: join(clone, "bin") + delimiter + process.env.PATH };
});
afterEach(() => rmSync(clone, { recursive: true, force: true }));

const install = (more = {}) =>
  startProgram(process.execPath, [".ci/install.mjs"], { cwd: clone, env: { ...env, ...more }, errors: "pipe" });

/** Starts an installation, and resolves once it has printed a text. */
async function installUntil(text: RegExp) {
  const installation = install({ HOLD: "1" });
  await installation.printed(text);
  return installation;
}

const calls = (): string => readFileSync(join(clone, "calls"), "utf8");

it("a start on an older Node stops with one sentence, and installs nothing", async () => {
  writeFileSync(join(clone, "package.json"), '{ "engines": { "node": ">=99.1" } }');
  const installation = install();
  expect([await installation.exit, installation.stderr]).toEqual([
    1,
    `Pulsewire needs Node 99.1 or later, but this is Node ${process.versions.node}.\n`,
  ]);
  expect(calls).toThrow("ENOENT");
});

it("a second start waits for the installation of the first, and does not repeat it", async () => {
  const first = await installUntil(/running/);
  const second = await installUntil(/Waiting/);
  writeFileSync(join(clone, "release"), "");
  expect([await first.exit, await second.exit]).toEqual([0, 0]);
  expect(calls()).toBe("ci\n");
});

it("a start after a killed installation installs again without waiting", async () => {
  const first = await installUntil(/running/);
  await first.stopGroup("SIGKILL");
  const second = install();
  await second.result();
  expect(second.stderr).not.toContain("Waiting");
  expect(calls()).toBe("ci\nci\n");
});
