import { configDefaults, defineConfig, type ViteUserConfigFnObject } from "vitest/config";

// Node loads packages that are not bundled. The conditions "module" and "import" would select files that it cannot load.
const conditions = ["source", "node"];

/** `npm test` leaves out long tests and most saved seeds. `npm run test:long` runs them. */
const LONG = ["test/hostile/**", "test/simulation/storage/**", "**/*.long.test.ts"];

const config: ViteUserConfigFnObject = defineConfig(({ mode }) => ({
  resolve: { conditions },
  ssr: { resolve: { conditions } },
  test: {
    include: [
      "protocol/**/*.test.ts",
      "packages/*/src/**/*.test.ts",
      "test/*.test.ts",
      "test/{scenario,simulation,hostile,releases}/**/*.test.ts",
    ],
    exclude: mode === "test" ? [...configDefaults.exclude, ...LONG] : configDefaults.exclude,
    // Modules have no state, and loading them again for each file would take longer than the tests.
    isolate: false,
    // The tests are bound by the CPU, so they use all processors.
    maxWorkers: "100%",
    // Many tests provoke errors, which clients then log.
    silent: "passed-only",
    // Only ends tests that hang. It is long enough for a busy machine.
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
}));

export default config;
