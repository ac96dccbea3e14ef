import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { parse } from "yaml";
import { CLI_COMMAND } from "../../support/cli-program.ts";
import { type Program, startProgram } from "../../support/program.ts";

/** Returns the code blocks of a guide in a language. */
const blocksOf = (language: string, guide = "ci.md"): string[] =>
  [
    ...readFileSync(join(import.meta.dirname, "../../../docs/guides", guide), "utf8").matchAll(
      new RegExp(`\`\`\`${language}\\n([\\s\\S]*?)\`\`\``, "g"),
    ),
  ].map(([, code]) => code as string);

let project: string;
let ports: { binary: number; http: number };

/** Returns a port that is free now. */
async function freePort(): Promise<number> {
  const listener = await createNodeRuntime().network.listen({ host: "127.0.0.1", port: 0 }, () => undefined);
  await listener.close();
  return listener.port;
}

/**
 * Creates a project in which `npx --no-install pulsewire` runs our command line. The cluster uses free ports instead of the default ones.
 * `npm test` connects to `PULSAR_URL`.
 */
beforeEach(async () => {
  project = mkdtempSync(join(tmpdir(), "pulsewire-ci-"));
  ports = { binary: await freePort(), http: await freePort() };
  const program = `exec ${CLI_COMMAND}`;
  mkdirSync(join(project, "node_modules/.bin"), { recursive: true });
  writeFileSync(
    join(project, "node_modules/.bin/pulsewire"),
    `#!/bin/sh
case "$1" in
  health) ${program} "$@" --admin-url http://127.0.0.1:${ports.http} ;;
  *) echo $$ > server.pid; ${program} --port ${ports.binary} --http-port ${ports.http} "$@" ;;
esac
`,
    { mode: 0o755 },
  );
  const test = `const { hostname, port } = new URL(process.env.PULSAR_URL);
    require("node:net").connect(port, hostname, () => { console.log("connected"); process.exit(0); });`;
  writeFileSync(join(project, "test.cjs"), test);
  writeFileSync(join(project, "package.json"), '{ "scripts": { "test": "node test.cjs" } }');
});
/** Sends a signal to the server. Returns whether the server is running. Signal 0 has no effect. */
function signalServer(signal: "SIGKILL" | 0): boolean {
  const file = join(project, "server.pid");
  try {
    return existsSync(file) && process.kill(Number(readFileSync(file, "utf8")), signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ESRCH") return false;
    throw error;
  }
}

afterEach(() => {
  signalServer("SIGKILL");
  rmSync(project, { recursive: true, force: true });
});

/** The tests check which of the program's children outlive it. */
function start(command: string, args: readonly string[], env?: NodeJS.ProcessEnv): Program {
  const program = startProgram(command, args, { cwd: project, env, errors: "pipe", leavesChildren: true });
  onTestFinished(() => program[Symbol.asyncDispose]());
  return program;
}

function shell(program: "sh" | "bash", script: string, url?: string): Promise<string> {
  const env = { PULSAR_URL: url?.replace("6650", String(ports.binary)) };
  // The server starts slowly while other tests run.
  const patient = script.replaceAll(/\b30\b/g, "150");
  return start(program, ["-e", "-c", patient], env).result();
}

interface GitHubStep {
  run?: string;
  if?: string;
}

describe("the recipes for CI", { timeout: 180_000 }, () => {
  it("start a cluster in GitHub Actions", async () => {
    const recipe = parse(blocksOf("yaml")[0] as string);
    const { steps, env } = recipe.jobs.test as { steps: GitHubStep[]; env: { PULSAR_URL: string } };
    const commands = steps.flatMap(({ run: command, if: condition }) =>
      command === undefined || command === "npm ci" || condition !== undefined ? [] : [command],
    );
    expect(commands).toHaveLength(2);
    // Each step has its own shell, and the cluster outlives the shell that started it.
    const outputs: string[] = [];
    for (const command of commands) outputs.push(await shell("bash", command, env.PULSAR_URL));
    expect(outputs).toEqual(["ok\n", expect.stringContaining("connected")]);
    expect(await shell("bash", steps.at(-1)?.run as string)).toContain("Pulsewire is running");
  });

  it("start a cluster in GitLab CI", async () => {
    const { test } = parse(blocksOf("yaml")[1] as string);
    const script = (test.script as string[]).filter((line) => line !== "npm ci").join("\n");
    expect(await shell("sh", script, test.variables.PULSAR_URL)).toMatch(/^ok\n[\s\S]*connected/);
    expect(existsSync(join(project, test.artifacts.paths[0]))).toBe(true);
  });

  it("start a service in GitLab CI with valid options", async () => {
    const { test } = parse(blocksOf("yaml")[2] as string);
    const [{ alias, command }] = test.services as [{ alias: string; command: string[] }];
    const [npx, yes, name, ...options] = command;
    expect([npx, yes, name]).toEqual(["npx", "--yes", expect.stringMatching(/^git\+https:/)]);
    // Listen only on this machine.
    const local = options.map((option) => (option === "0.0.0.0" ? "127.0.0.1" : option));
    const output = await shell(
      "sh",
      `npx --no-install pulsewire ${local.join(" ")} --json > out 2>&1 & npx --no-install pulsewire health --wait 30; cat out`,
    );
    expect(output).toContain(`pulsar://${alias}:${ports.binary}`);
  });

  it("start a cluster on free ports, and stop it", async () => {
    expect(await shell("sh", blocksOf("sh")[0] as string)).toContain("connected");
    await expect.poll(() => signalServer(0), { timeout: 60_000 }).toBe(false);
  });
});

it("the server for tests in other languages stops with the program that they start", { timeout: 180_000 }, async () => {
  const [command = "", ...options] = (blocksOf("sh", "testing-other-languages.md")[0] as string).trim().split(" ");
  writeFileSync(join(project, "seed.yaml"), "- { topic: orders }");
  const server = start(command, options);
  const { controlUrl } = JSON.parse(await server.line());
  expect((await fetch(`${controlUrl}/messages?topic=orders`)).status).toBe(200);
  expect(signalServer(0)).toBe(true);
  expect(await server.stop()).toBe(0);
  expect(signalServer(0)).toBe(false);
});

it("the server stops when npx is ended", { timeout: 180_000 }, async () => {
  const npx = start("npx", ["--no-install", "pulsewire", "--json"]);
  await npx.line();
  expect(signalServer(0)).toBe(true);
  void npx.stop();
  await expect.poll(() => signalServer(0), { timeout: 60_000 }).toBe(false);
});
