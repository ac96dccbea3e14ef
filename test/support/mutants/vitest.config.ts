// The configuration of `npm test`, with the mutants in the core and a runner that waits for orders.
import { relative } from "node:path";
import { defineConfig, mergeConfig, type Plugin, type ViteUserConfigFnObject } from "vitest/config";
import base from "../../../vitest.config.ts";
import { root } from "../bundle.ts";
import { CORE } from "./core.ts";
import { instrumented } from "./instrument.ts";

const withMutants: Plugin = {
  name: "mutants",
  enforce: "pre",
  async load(path) {
    const file = relative(root, path).replaceAll("\\", "/");
    return CORE.has(file) ? (await instrumented(file)).code : undefined;
  },
};

const config: ViteUserConfigFnObject = defineConfig((environment) =>
  mergeConfig(base(environment), {
    root,
    plugins: [withMutants],
    test: {
      runner: "test/support/mutants/serving-runner.ts",
      pool: "forks",
      maxWorkers: 1,
      silent: true,
      expect: { poll: { timeout: 2000 } },
    },
  }),
);

export default config;
