// Runs the shell blocks of the manual with their own ports, each page in a network namespace that has only loopback.
// PULSAR_ADMIN=PATH selects the real `pulsar-admin`. Otherwise `pulsewire admin` takes its place where it can.

import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { root } from "../support/bundle.ts";
import { CLI_COMMAND } from "../support/cli-program.ts";
import { outputOf } from "../support/process.ts";
import { trySync } from "../support/program.ts";
import { OTHER_HOST, SESSIONS, type Session } from "./shell-sessions.ts";

/** When the first process of these namespaces ends, the system ends the servers that it has started. */
const NAMESPACES = ["--map-root-user", "--net", "--pid", "--fork", "--kill-child"];
const hasNamespaces = process.env.CI === "true" || trySync("unshare", [...NAMESPACES, "true"]) !== undefined;
const realAdmin = process.env.PULSAR_ADMIN ? resolve(process.env.PULSAR_ADMIN) : undefined;

/** `start` runs a server in the background and prints its first output. `stop` ends the last one. */
const FUNCTIONS = `PATH=$PATH:/usr/sbin:/sbin ip link set lo up
pulsewire() { ${CLI_COMMAND} "$@"; }
pulsar-admin() { ${realAdmin === undefined ? "pulsewire admin" : `"${realAdmin}"`} "$@"; }
start() {
  local log=$(mktemp -p .)
  ${CLI_COMMAND} "$@" >"$log" 2>&1 &
  until grep -q 'Ctrl-C' "$log"; do kill -0 $! || { cat "$log"; exit 1; }; sleep 0.05; done
  cat "$log"
}
stop() { kill $!; wait $!; }
`;

/** Other tests run the blocks of these pages, and those of the README. */
const TESTED_ELSEWHERE = [
  "docs/start.md",
  ...["ci", "terminal", "testing-other-languages"].map((name) => `docs/guides/${name}.md`),
];

/** Blocks that build, install or measure. They have suites of their own, except for `docker build`. */
const BUILDING = /^npm (start|install|run (pack|image|bench))\b/m;

const PAGES = [
  ...["client", "server", "pulsar-client"].map((name) => `packages/${name}/README.md`),
  ...["docs", "docs/concepts", "docs/guides", "docs/labs", "docs/reference"].flatMap((folder) =>
    readdirSync(join(root, folder)).flatMap((file) => (file.endsWith(".md") ? [`${folder}/${file}`] : [])),
  ),
].filter((page) => !TESTED_ELSEWHERE.includes(page) && blocksOf(page).length > 0);

/** Returns the shell blocks of a page, with the hosts and paths of the test. */
function blocksOf(page: string): string[] {
  return [...readFileSync(join(root, page), "utf8").matchAll(/^```(?:sh|bash)\n(.*?)^```/gms)]
    .map(([, code = ""]) => code)
    .filter((code) => !BUILDING.test(code))
    .map((code) =>
      code
        .replaceAll(/^npx --no-install pulsewire(?=$| [-\\]| gateway)/gm, "start")
        .replaceAll("npx --no-install pulsewire", "pulsewire")
        // The reader ends this command with Ctrl-C.
        .replaceAll(/^pulsewire tail .*/gm, "$& --until-end")
        // The reader answers the question of these commands.
        .replaceAll(/^pulsewire (replay .*|dead-letters .* --(redrive|dismiss))$/gm, "$& --yes")
        .replaceAll(/(?<=:\/\/)(pulsar\.example\.com|green)(?=:)/g, OTHER_HOST)
        .replaceAll(/\/(etc\/pulsar|backups)\//g, "$PWD/"),
    );
}

it("each session belongs to a page with shell blocks", () => {
  expect(PAGES).toEqual(expect.arrayContaining(Object.keys(SESSIONS)));
});

describe.runIf(hasNamespaces)("the shell blocks", { timeout: 300_000 }, () => {
  it.for(PAGES)("of %s succeed", async (page, { onTestFinished, signal, skip }) => {
    const blocks = blocksOf(page);
    const session: Session = SESSIONS[page] ?? { steps: blocks.map((_, i) => i) };
    const { steps, prints = [], needsRealAdmin = false } = session;
    expect(new Set(steps.filter((step) => typeof step === "number"))).toEqual(new Set(blocks.keys()));
    skip(needsRealAdmin && realAdmin === undefined);

    const folder = mkdtempSync(join(tmpdir(), "pulsewire-shell-"));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const script = steps.map((step) => (typeof step === "number" ? blocks[step] : step)).join("\n");
    const shell = ["bash", "-euo", "pipefail", "-c", FUNCTIONS + script];
    const output = await outputOf("unshare", [...NAMESPACES, ...shell], folder, {}, signal);
    for (const text of prints) expect(output).toContain(text);
  });
});
