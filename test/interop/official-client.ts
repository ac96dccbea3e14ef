import { afterAll, it, type RunnerTestCase } from "vitest";
import { must, run } from "../support/process.ts";
import { sampleOf } from "../support/suite-options.ts";
import type { Program } from "./programs.ts";
import { CASE_SECONDS, useOurServer } from "./set-up.ts";

/** Returns the names of the tests that `-t` has selected in the suite of a test. */
export function selectedBeside({ suite, file }: Readonly<RunnerTestCase>): string[] {
  return (suite ?? file).tasks.filter(({ mode }) => mode === "run").map(({ name }) => name);
}

/**
 * Declares a test for each case of an official client, against our server. One process runs all selected cases.
 * @param sample Parts of the names of the cases that run without `TEST_ALL=1`. Default: all cases run.
 */
export async function testOfficialClient(program: Program, sample?: readonly string[]): Promise<void> {
  const {
    command: [command, ...args],
    env = {},
  } = program;
  await program.prepare();
  const names: string[] = [];
  await must(command, [...args, "-l"], { env, onLine: (name) => names.push(name) });
  const chosen = sample === undefined ? names : sampleOf(names, sample);
  const server = useOurServer();
  /** The last line of each case. */
  const results = new Map<string, PromiseWithResolvers<string>>(chosen.map((name) => [name, Promise.withResolvers()]));

  async function runCases(selected: readonly string[]): Promise<void> {
    const { serviceUrl, adminUrl } = server();
    const code = await run(command, [...args, ...selected], {
      env: { ...env, PULSAR_URL: serviceUrl, PULSAR_ADMIN_URL: adminUrl, CASE_TIMEOUT: `${CASE_SECONDS}` },
      timeoutMs: 15 * 60_000,
      onLine(line) {
        const name = /^(?:ok|FAIL) (\S+)/.exec(line)?.[1];
        if (name === undefined) console.log(line);
        else results.get(name)?.resolve(line);
      },
    }).catch(String);
    for (const result of results.values()) result.resolve(`The program ended with ${code} before this case had ended`);
  }

  let running: Promise<void> | undefined;
  afterAll(() => running);
  for (const [name, result] of results) {
    it(name, async ({ task }) => {
      running ??= runCases(selectedBeside(task));
      const line = await result.promise;
      if (!line.startsWith("ok ")) throw new Error(line);
    });
  }
}
