import { join } from "node:path";
import { bundle, root } from "../../support/bundle.ts";
import { type Program, startProgram } from "../../support/program.ts";
import { SLOW_BOOKIE_VARIABLE } from "./slow-bookie.ts";

/** Bundles the command line as it ships, so that it starts as fast as for users. Returns the path. */
export async function bundleServer(): Promise<string> {
  const outfile = join(root, ".cache", "crash", "cli.mjs");
  await bundle({ entry: "test/failures/crash/server-program.ts", outfile });
  return outfile;
}

/** A server process that can be killed at any time. */
export class ServerProcess {
  readonly serviceUrl: string;
  readonly adminUrl: string;
  readonly #program: Program;

  constructor(program: Program, { serviceUrl, adminUrl }: Addresses) {
    this.serviceUrl = serviceUrl;
    this.adminUrl = adminUrl;
    this.#program = program;
  }

  /** The errors that the server has printed. */
  get errors(): readonly string[] {
    return this.#program.stderr.match(/.+/g) ?? [];
  }

  /** Ends the process like `kill -9`. */
  async kill(): Promise<void> {
    await this.#program.stop("SIGKILL");
  }

  /** Ends the process like Ctrl-C. */
  async interrupt(): Promise<void> {
    await this.#program.stop("SIGINT");
  }
}

export interface StartOptions {
  /** Whether the data directory is damaged, so that errors are expected. Default: false. */
  damaged?: boolean;
  /** Index of a slow bookie. Default: none. */
  slowBookie?: number | undefined;
}

interface Addresses {
  serviceUrl: string;
  adminUrl: string;
}

function begin(program: string, dataDir: string, slowBookie?: number): Program {
  const flags = ["--port", "0", "--http-port", "0", "--json", "--data-dir", dataDir];
  // Small values, so that each round includes new files, checkpoints and replays.
  const settings = {
    dbStorage_writeCacheMaxSizeMb: 1,
    journalMaxSizeMB: 1,
    logSizeLimit: 2_000_000,
    flushInterval: 300,
    gcWaitTime: 1000,
    // Restores lost copies quickly.
    openLedgerRereplicationGracePeriod: 500,
    rwRereplicateBackoffMs: 500,
  };
  for (const [name, value] of Object.entries(settings)) flags.push("--set", `${name}=${value}`);
  const env = { [SLOW_BOOKIE_VARIABLE]: slowBookie?.toString() };
  return startProgram(process.execPath, [program, ...flags], { env, errors: "pipe" });
}

/**
 * Starts a server and waits until it is ready. Rejects with the server's output if it does not start or reports damage.
 */
export async function startServer(
  program: string,
  dataDir: string,
  { damaged = false, slowBookie }: StartOptions = {},
): Promise<ServerProcess> {
  const starting = begin(program, dataDir, slowBookie);
  const address = await starting.line().catch(() => undefined);
  const errors = starting.stderr.trim().replaceAll("\n", " | ");
  if (address === undefined) throw new Error(`the server did not start: ${errors}`);
  if (errors !== "" && !damaged) {
    await starting.stop("SIGKILL");
    throw new Error(`the server started with: ${errors}`);
  }
  return new ServerProcess(starting, JSON.parse(address) as Addresses);
}

/** Starts a server and kills it before, while or after it recovers. */
export async function startAndKill(program: string, dataDir: string, afterMs: number): Promise<void> {
  const starting = begin(program, dataDir);
  await new Promise((resolve) => setTimeout(resolve, afterMs));
  await starting.stop("SIGKILL");
}
