import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { spawnBound } from "./bound-process.ts";
import { freePort } from "./real-broker.ts";

/** A PostgreSQL server on loopback. Disposing of it deletes its data. */
export interface Postgres extends AsyncDisposable {
  /** The URL of its database, with the password. */
  readonly url: string;
  /** Aborts all sessions, and ends the server. */
  stop(): Promise<void>;
  /** Starts a stopped server with the same port and data. */
  start(): Promise<void>;
}

/** PostgreSQL refuses to run as root. */
const IS_ROOT = process.getuid?.() === 0;

function commandOf(program: string, args: readonly string[]): [string, readonly string[]] {
  const path = join(programFolder(), program);
  return IS_ROOT
    ? ["setpriv", ["--reuid=postgres", "--regid=postgres", "--clear-groups", path, ...args]]
    : [path, args];
}

function programFolder(): string {
  try {
    return execFileSync("pg_config", ["--bindir"], { encoding: "utf8" }).trim();
  } catch (cause) {
    throw new Error("This test needs PostgreSQL and its pg_config. On Debian, install the package postgresql.", {
      cause,
    });
  }
}

/** Resolves, once the server accepts connections, with a function that stops it. */
async function serve(folder: string, port: number): Promise<() => Promise<void>> {
  const command = commandOf("postgres", ["-D", "data", "-h", "127.0.0.1", "-p", `${port}`, "-k", "", "-F"]);
  const child = spawnBound(...command, { cwd: folder, output: "ignore", errors: "pipe" });
  const closed = once(child, "close");
  await new Promise<void>((resolve, reject) => {
    let recent: string[] = [];
    createInterface({ input: child.stderr as Readable }).on("line", (line) => {
      recent = [...recent.slice(-4), line];
      if (line.includes("ready to accept connections")) resolve();
    });
    closed.then(() => reject(new Error(`PostgreSQL did not start: ${recent.join("\n")}`)), reject);
  });
  return async () => {
    child.kill("SIGINT");
    await closed;
  };
}

/** Starts the installed PostgreSQL on a free port, with an empty database in a temporary folder. */
export async function startPostgres(): Promise<Postgres> {
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-postgres-"));
  const password = randomUUID();
  const port = await freePort();
  let stop: (() => Promise<void>) | undefined;
  const postgres: Postgres = {
    url: `postgres://test:${password}@127.0.0.1:${port}/postgres`,
    stop: async () => stop?.(),
    async start() {
      stop = await serve(folder, port);
    },
    async [Symbol.asyncDispose]() {
      await stop?.();
      await rm(folder, { recursive: true });
    },
  };
  try {
    await writeFile(join(folder, "password"), password);
    if (IS_ROOT) execFileSync("chown", ["-R", "postgres", folder]);
    const access = ["--username=test", "--pwfile=password", "--auth=scram-sha-256"];
    execFileSync(...commandOf("initdb", ["data", ...access, "--no-locale", "--encoding=UTF8", "--no-sync"]), {
      cwd: folder,
    });
    await postgres.start();
    return postgres;
  } catch (error) {
    await postgres[Symbol.asyncDispose]();
    throw error;
  }
}
