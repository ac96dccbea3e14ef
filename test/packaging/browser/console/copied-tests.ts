import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../../support/bundle.ts";
import { outputOf } from "../../../support/process.ts";

const CONFIG = {
  oxc: { target: "es2022" },
  ssr: { resolve: { conditions: ["source", "node"] } },
  test: { isolate: false, maxWorkers: 1, silent: "passed-only" },
};

/** Runs each source as a file of its own in vitest. Resolves with the output, and rejects with it if a test fails. */
export async function runCopiedTests(sources: readonly string[]): Promise<string> {
  // The tests find their packages only inside the repository.
  mkdirSync(join(root, ".cache"), { recursive: true });
  const folder = mkdtempSync(join(root, ".cache", "copied-"));
  try {
    writeFileSync(join(folder, "vitest.config.mjs"), `export default ${JSON.stringify(CONFIG)};`);
    for (const [index, source] of sources.entries()) writeFileSync(join(folder, `${index}.test.ts`), source);
    const vitest = join(root, "node_modules/vitest/vitest.mjs");
    return await outputOf(process.execPath, [vitest, "run"], folder, { NO_COLOR: "1" });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
