import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { runSync, startProgram } from "../support/program.ts";
import { freePort } from "../support/real-broker.ts";

/** A PostgreSQL server on loopback. Disposing of it deletes its data. */
export interface Postgres extends AsyncDisposable {
  /** The URL of its database, with the password. */
  readonly url: string;
  /** Aborts all sessions, and ends the server. */
  stop(): Promise<void>;
  /** Ends the server at once, without a checkpoint and without waiting for its standby. */
  crash(): Promise<void>;
  /** Starts a stopped server with the same port and data. */
  start(): Promise<void>;
}

interface Server {
  reload(): void;
  /** Resolves when the signal has ended the server. */
  end(signal: NodeJS.Signals): Promise<void>;
}

type Command = [program: string, args: readonly string[]];

const PGBOUNCER = process.env.PGBOUNCER ?? "/usr/sbin/pgbouncer";
/** PostgreSQL and PgBouncer refuse to run as root. */
const IS_ROOT = process.getuid?.() === 0;

function commandOf(program: string, args: readonly string[]): Command {
  const path = resolve(programFolder(), program);
  return IS_ROOT
    ? ["setpriv", ["--reuid=postgres", "--regid=postgres", "--clear-groups", path, ...args]]
    : [path, args];
}

function programFolder(): string {
  try {
    return runSync("pg_config", ["--bindir"]).trim();
  } catch (cause) {
    throw new Error("This test needs PostgreSQL and its pg_config. On Debian, install the package postgresql.", {
      cause,
    });
  }
}

/** Runs a server in a folder. Resolves, once it logs a line that matches `ready`, with its controls. */
async function serve(folder: string, command: Command, ready: RegExp): Promise<Server> {
  const server = startProgram(...command, { cwd: folder, output: "ignore", errors: "pipe" });
  await server.printed(ready);
  return {
    reload: () => void process.kill(server.pid, "SIGHUP"),
    end: async (signal) => void (await server.stop(signal)),
  };
}

/** Starts the installed PostgreSQL on a free port, with an empty database in a temporary folder. */
export function startPostgres(): Promise<Postgres> {
  const access = ["--username=test", "--pwfile=password", "--auth=scram-sha-256"];
  return start(randomUUID(), commandOf("initdb", ["data", ...access, "--no-locale", "--encoding=UTF8", "--no-sync"]));
}

/** Starts a standby that streams from a server. `SELECT pg_promote()` makes it a primary. */
export function startStandby({ url }: Postgres): Promise<Postgres> {
  const copy = [`--dbname=${url}`, "--pgdata=data", "--write-recovery-conf", "--checkpoint=fast", "--no-sync"];
  return start(new URL(url).password, commandOf("pg_basebackup", copy));
}

async function start(password: string, createData: Command): Promise<Postgres> {
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-postgres-"));
  const port = await freePort();
  const command = commandOf("postgres", ["-D", "data", "-h", "127.0.0.1", "-p", `${port}`, "-k", "", "-F"]);
  let server: Server | undefined;
  const postgres: Postgres = {
    url: `postgres://test:${password}@127.0.0.1:${port}/postgres`,
    stop: async () => server?.end("SIGINT"),
    crash: async () => server?.end("SIGQUIT"),
    async start() {
      server = await serve(folder, command, /ready to accept (read.only )?connections/);
    },
    async [Symbol.asyncDispose]() {
      await postgres.stop();
      await rm(folder, { recursive: true });
    },
  };
  try {
    await writeFile(join(folder, "password"), password);
    if (IS_ROOT) runSync("chown", ["-R", "postgres", folder]);
    runSync(...createData, { cwd: folder });
    await postgres.start();
    return postgres;
  } catch (error) {
    await postgres[Symbol.asyncDispose]();
    throw error;
  }
}

/** PgBouncer in transaction mode, on loopback. */
export interface Pooler extends AsyncDisposable {
  /** The URL of the server's database through the pooler. Its other databases have the same port. */
  readonly url: string;
  /** Sends new transactions to another server, and keeps the connections of idle clients. */
  switchTo(server: Postgres): Promise<void>;
}

/** Starts the installed PgBouncer in front of a server. */
export async function startPooler(first: Postgres): Promise<Pooler> {
  if (!existsSync(PGBOUNCER)) throw new Error("Install the package pgbouncer, or set PGBOUNCER to the program's path");
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-pgbouncer-"));
  const url = new URL(first.url);
  url.port = `${await freePort()}`;
  const configure = (server: Postgres): Promise<void> => {
    const settings = [
      "[databases]",
      `* = host=127.0.0.1 port=${new URL(server.url).port}`,
      "[pgbouncer]",
      "pool_mode = transaction",
      "listen_addr = 127.0.0.1",
      `listen_port = ${url.port}`,
      "unix_socket_dir =",
      "auth_type = scram-sha-256",
      "auth_file = users",
      "server_login_retry = 1",
    ];
    return writeFile(join(folder, "pgbouncer.ini"), `${settings.join("\n")}\n`);
  };
  await configure(first);
  await writeFile(join(folder, "users"), `"${url.username}" "${url.password}"\n`);
  if (IS_ROOT) runSync("chown", ["-R", "postgres", folder]);
  const pooler = await serve(folder, commandOf(PGBOUNCER, ["pgbouncer.ini"]), /process up/);
  return {
    url: url.href,
    async switchTo(server) {
      await configure(server);
      pooler.reload();
    },
    async [Symbol.asyncDispose]() {
      await pooler.end("SIGKILL");
      await rm(folder, { recursive: true });
    },
  };
}

/** Returns the variables that lead `pg` and `psql` to a database. */
export function variablesOf(url: string): Record<string, string> {
  const { hostname, port, username, password, pathname } = new URL(url);
  return { PGHOST: hostname, PGPORT: port, PGUSER: username, PGPASSWORD: password, PGDATABASE: pathname.slice(1) };
}
