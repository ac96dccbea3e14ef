// A global set-up of vitest. Bundles the command line once for a run, because it then starts several times as fast as
// the sources.
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { bundle, root } from "./bundle.ts";

/** Bundles the command line without the web console. */
export async function bundleCli(outfile: string): Promise<void> {
  // Each start would have to parse these large packages.
  const external = ["@aws-sdk/*", "@azure/*", "@google-cloud/*"];
  await bundle({ entry: "packages/server/src/cli.ts", outfile, external, isSplit: true });
}

/** Returns the function that deletes the bundle. */
export async function setup(): Promise<() => void> {
  mkdirSync(join(root, ".cache"), { recursive: true });
  const folder = mkdtempSync(join(root, ".cache", "cli-"));
  process.env.TEST_CLI_BUNDLE = join(folder, "cli.mjs");
  await bundleCli(process.env.TEST_CLI_BUNDLE);
  return () => rmSync(folder, { recursive: true });
}
