// Runs the command in real shells: the examples of its guide, and its completion.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { type Cluster, startCluster } from "@pulsewire/server";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { pathWithCli } from "../support/cli-program.ts";
import { onlyVariables, startProgram, trySync } from "../support/program.ts";

const root = join(import.meta.dirname, "..", "..");
let folder: string;
let cluster: Cluster;
let env: NodeJS.ProcessEnv;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "pulsewire-terminal-"));
  cluster = await startCluster();
  const urls = { PULSEWIRE_URL: cluster.serviceUrl, PULSEWIRE_ADMIN_URL: cluster.adminUrl };
  env = onlyVariables({ PATH: pathWithCli(folder), HOME: folder, TERM: "xterm", LANG: "C.UTF-8", ...urls });
});

afterAll(async () => {
  await cluster.close();
  rmSync(folder, { recursive: true, force: true });
});

it("the commands of the guide succeed in their order", { timeout: 180_000 }, async () => {
  const guide = readFileSync(join(root, "docs/guides/terminal.md"), "utf8");
  const script = [...guide.matchAll(/^```sh\n(.*?)^```/gms)]
    .map(([, code]) => code)
    .join("")
    .replaceAll("npx --no-install pulsewire", "pulsewire")
    // The reader's output is a terminal.
    .replaceAll(/^pulsewire tail .*--subscription.*/gm, "$& > consumed.txt")
    .replaceAll("pulsar://pulsar.example.com:6650", cluster.serviceUrl)
    .replaceAll("http://pulsar.example.com:8080", cluster.adminUrl);
  expect(script).not.toMatch(/example\.com|localhost/);
  const running = startProgram("bash", ["-exo", "pipefail", "-c", script], { cwd: folder, env, errors: "pipe" });
  expect(await running.result()).toContain("No consumer is connected to billing");
});

/** Types lines into a shell on a terminal. `type` resolves with what the shell prints until its next prompt. */
async function terminal(shell: string): Promise<{ type(keys: string): Promise<string> } & AsyncDisposable> {
  const args = ["-qfec", `stty cols 200 rows 50; exec ${shell}`, "/dev/null"];
  const child = startProgram("script", args, { cwd: folder, env, input: "pipe" });
  let count = 0;
  const type = async (keys: string): Promise<string> => {
    const start = child.stdout.length;
    const output = (): string => child.stdout.slice(start);
    // The quotes keep the echo of the keys from looking like the output.
    child.say(`${keys}; echo "done"${++count}`);
    await expect
      .poll(() => stripVTControlCharacters(output()), { interval: 10 })
      .toMatch(new RegExp(`done${count}\\s.*ready>`, "s"));
    return output();
  };
  const shellPid = Number(/pid:(\d+)/.exec(await type("PS1='ready> '; echo pid:$$"))?.[1]);
  return {
    type,
    async [Symbol.asyncDispose]() {
      // `script` ends after its shell. A shell that outlived it would write its history while the folder is removed.
      process.kill(shellPid, "SIGKILL");
      await child.exit;
    },
  };
}

const has = (program: string): boolean =>
  process.platform === "linux" && (process.env.CI === "true" || trySync(program, ["--version"]) !== undefined);

describe.runIf(has("script"))("on a terminal", () => {
  beforeAll(async () => {
    const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
    await admin.topics.createPartitioned("zebras", 2);
    await admin.topics.create("zeb $(false)");
    await admin.topics.create("yaks");
    await startProgram("pulsewire", ["context", "add", "staging", "--admin-url", cluster.adminUrl], { env }).result();
    writeFileSync(join(folder, "unique.token"), "");
  });

  it.for([
    ["bash", "bash --norc --noprofile -i", ":"],
    ["zsh", "zsh -f -i", "bindkey -e; autoload -U compinit; compinit -uD"],
  ] as const)("the Tab key completes in %s", async ([name, shell, setUp], { skip }) => {
    skip(!has(name));
    await using shown = await terminal(shell);
    await shown.type(`${setUp}; eval "$(pulsewire completion ${name})"`);
    for (const [typed, completed] of [
      ["dead-l", "dead-letters"],
      ["--data-d", "--data-dir"],
      ["topics cre\t--part", "topics create --partitions"],
      ["admin topics create-partitioned-", "admin topics create-partitioned-topic"],
      ["tail zeb", "tail zebras"],
      [
        `send --admin-url ${cluster.adminUrl} public/default/y`,
        `send --admin-url ${cluster.adminUrl} public/default/yaks`,
      ],
      ["tail yaks --subscription-type Key", "tail yaks --subscription-type Key_Shared"],
      ["health --context=sta", "health --context=staging"],
      ["health --token-file uniq", "health --token-file unique.token"],
    ]) {
      // Ctrl-A and Ctrl-E move to the start and the end of the line, so the shell prints the line instead of running it.
      const output = await shown.type(`pulsewire ${typed}\t\u0001echo "line":\u0005`);
      expect(/line:pulsewire (.*?)\r/.exec(output)?.[1]).toBe(completed);
    }
  });

  it("tables have colours unless NO_COLOR is set", async () => {
    await using shown = await terminal("bash --norc --noprofile -i");
    expect(await shown.type("pulsewire topics")).toContain("\u001b[1mTOPIC");
    expect(await shown.type("NO_COLOR=1 pulsewire topics")).toMatch(/TOPIC +PARTITIONS/);
  });
});
