// Runs one test file with the packed packages in each combination of test runner, environment and timers.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { outputOf } from "../../support/process.ts";
import { sampleOf } from "../../support/suite-options.ts";
import { tarballOf } from "../../support/tarballs.ts";
import { install, newProject, tarballs } from "../kit.ts";
import { type Dialect, JEST, NODE_TEST, TIMERS, testFile, VITEST } from "./test-file.ts";

const ENVIRONMENTS = ["node", "jsdom", "happy-dom"] as const;
type Environment = (typeof ENVIRONMENTS)[number];

const TIMEOUT_MS = 60_000;

interface Framework extends Dialect {
  /** Returns the arguments of Node that precede the test file. */
  args(environment: Environment): string[];
}

const jest: Framework = {
  ...JEST,
  args(environment) {
    const testEnvironment = environment === "happy-dom" ? "@happy-dom/jest-environment" : environment;
    const config = { testEnvironment, testMatch: ["**/*.test.cjs"], transform: {}, testTimeout: TIMEOUT_MS };
    return ["node_modules/jest/bin/jest.js", `--config=${JSON.stringify(config)}`];
  },
};

const vitest: Framework = {
  ...VITEST,
  args: (name) => ["node_modules/vitest/vitest.mjs", "run", `--environment=${name}`, `--testTimeout=${TIMEOUT_MS}`],
};

const nodeTest: Framework = {
  ...NODE_TEST,
  args: (environment) => [`--import=./${environment}.mjs`, "--test", `--test-timeout=${TIMEOUT_MS}`],
};

/** `node:test` has no environments, so these modules create them. */
const SET_UPS: Readonly<Record<`${Environment}.mjs`, string>> = {
  "node.mjs": "",
  "jsdom.mjs": 'import "global-jsdom/register";',
  "happy-dom.mjs": 'import { GlobalRegistrator } from "@happy-dom/global-registrator"; GlobalRegistrator.register();',
};

const DOMS = [
  "jsdom@31",
  "global-jsdom@31",
  "happy-dom@21",
  "@happy-dom/global-registrator@21",
  "@happy-dom/jest-environment@21",
];

/** Returns a function that installs a project at its first call, and resolves with the folder. */
function projectWith(...packages: string[]): () => Promise<string> {
  let created: Promise<string> | undefined;
  const create = async (): Promise<string> => {
    const folder = newProject(SET_UPS);
    await install(["--prefer-offline", ...tarballs(), tarballOf("pulsar-client"), ...DOMS, ...packages], folder);
    return folder;
  };
  return () => (created ??= create());
}

/** Between them, these cells have each framework and each environment, and need only one installation. */
const SAMPLE = [
  "Jest 30, jsdom, fake timers in each test",
  "vitest 5, happy-dom, fake timers before the imports",
  "node:test, node, fake timers",
];

export function testRunners(): void {
  const newest = projectWith("jest@30", "jest-environment-jsdom@30", "vitest@5");
  const runners = [
    { name: "Jest 30", framework: jest, project: newest },
    { name: "vitest 4.1.0", framework: vitest, project: projectWith("vitest@4.1.0") },
    { name: "vitest 5", framework: vitest, project: newest },
    { name: "node:test", framework: nodeTest, project: newest },
  ];
  const cells = runners.flatMap((runner) =>
    ENVIRONMENTS.flatMap((environment) =>
      TIMERS.map((timers) => ({ ...runner, environment, timers, name: `${runner.name}, ${environment}, ${timers}` })),
    ),
  );
  for (const { name, framework, project, environment, timers } of sampleOf(cells, SAMPLE, (cell) => cell.name)) {
    it(name, async ({ signal }) => {
      const folder = await project();
      const file = `${name.replaceAll(/\W+/g, "-")}.test.${framework.extension}`;
      writeFileSync(join(folder, file), testFile(framework, environment, timers));
      const run = (): Promise<string> =>
        outputOf(process.execPath, [...framework.args(environment), file], folder, {}, signal);
      if (framework === nodeTest && timers === "fake timers before the imports") {
        await expect(run()).rejects.toThrow("Import it before you call mock.timers.enable()");
      } else await run();
    });
  }
}
