import { join } from "node:path";
import { root } from "./bundle.ts";

/**
 * The arguments with which Node runs our command line: the bundle of `bundled-program.ts` if the current suite has one,
 * and otherwise the sources.
 */
export const CLI_PROGRAM: readonly string[] = process.env.TEST_CLI_BUNDLE
  ? [process.env.TEST_CLI_BUNDLE]
  : ["--conditions=source", "--import", "tsx", join(root, "packages/server/src/cli.ts")];

/** The same as a command of a shell. */
export const CLI_COMMAND: string = [process.execPath, ...CLI_PROGRAM].map((word) => `"${word}"`).join(" ");
