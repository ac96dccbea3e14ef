// The clients that the benchmark compares. Each is a program with the arguments `URL MESSAGES BYTES [single]`. It
// subscribes to a new topic, produces the messages in batches, and then consumes and acknowledges them. With `single`, it
// awaits each receipt, and leaves the messages in the receiver queue.
// It prints a `PeerLine`, and runs again for each line of its input.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { realPulsarHome } from "../interop/real-broker.ts";
import type { Bundles } from "./bundle.ts";
import { OURS } from "./figures.ts";
import { output } from "./program.ts";
import { hasPulsarPerf } from "./pulsar-perf.ts";

/** The result of one run. Values that were not measured are absent. */
export interface PeerLine {
  produced_per_s?: number;
  consumed_per_s?: number;
  single_per_s?: number;
  topic: string;
  cpu_s?: number;
}

export interface Peer {
  name: string;
  command: readonly string[];
  /** For a client that is too slow to run in each round: the workloads that it runs only in the last one. */
  runsOnce?: "always" | "batched";
  /** Prepares the client. Returns the reason if it is not available. */
  prepare(): Promise<string | undefined>;
}

/** A running client, which stays warm between its runs. */
export interface PeerProcess extends AsyncDisposable {
  /** Runs the workload, and starts the program first if necessary. */
  run(): Promise<PeerLine>;
}

export function peerProcess(
  { name, command: [program = "", ...args] }: Peer,
  workload: readonly string[],
): PeerProcess {
  let started: { child: ChildProcess; lines: AsyncIterator<string>; closed: Promise<unknown> } | undefined;
  return {
    async run() {
      if (started === undefined) {
        const child = spawn(program, [...args, ...workload], { stdio: ["pipe", "pipe", "inherit"] });
        const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
        started = { child, lines, closed: once(child, "close") };
      } else started.child.stdin?.write("\n");
      for (;;) {
        const line = await started.lines.next();
        if (line.done === true) throw new Error(`the client ${name} ended without a result`);
        if (line.value.startsWith("{")) return JSON.parse(line.value) as PeerLine;
      }
    },
    async [Symbol.asyncDispose]() {
      started?.child.stdin?.end();
      await started?.closed;
    },
  };
}

const goFolder = join(import.meta.dirname, "go");
const goProgram = join(goFolder, "bench");

async function buildGo(): Promise<string | undefined> {
  try {
    await output(["go", "build", "-C", goFolder, "-o", "bench", "."]);
    return undefined;
  } catch (error) {
    return `the Go peer does not build: ${(error as Error).message}`;
  }
}

const python = process.env.BENCH_PYTHON ?? join(import.meta.dirname, "../../.cache/interop/venv/bin/python");

async function hasPython(): Promise<string | undefined> {
  if (!existsSync(python)) return `${python} does not exist; set BENCH_PYTHON to a Python with pulsar-client`;
  return output([python, "-c", "import pulsar"]).then(
    () => undefined,
    () => `${python} has no pulsar-client`,
  );
}

const flexFolder = join(import.meta.dirname, "../../.cache/peers/pulsar-flex");

/** Installs another JavaScript client, which only this benchmark needs. */
async function fetchFlex(): Promise<string | undefined> {
  if (existsSync(join(flexFolder, "node_modules/pulsar-flex"))) return undefined;
  return output(["npm", "install", "--no-save", "--no-audit", "--prefix", flexFolder, "pulsar-flex@1.1.1"]).then(
    () => undefined,
    (error: Error) => `pulsar-flex cannot be installed: ${error.message}`,
  );
}

/** Runs a Java source file with the client and the options of `pulsar-perf`. */
const JAVA = `. "$0/env.sh"; exec "$(pick_java 21)" -XX:+UseG1GC -Xmx1g -XX:MaxDirectMemorySize=1g "\${OPENS[@]}" \\
  --enable-native-access=ALL-UNNAMED -Djava.util.logging.config.file="$0/conf/jul.properties" \\
  -Dio.netty.tryReflectionSetAccessible=true -Dlog4j.configurationFile="$0/conf/log4j2-tools.xml" -cp "$LIBT/*" "$@"`;

/** Returns our client and its peers. */
export function peers(bundles: Bundles): readonly Peer[] {
  const here = (path: string): string => join(import.meta.dirname, path);
  return [
    { name: OURS, command: [process.execPath, bundles.client], prepare: async () => undefined },
    { name: "Go", command: [goProgram], prepare: buildGo },
    { name: "Python", command: [python, here("python/bench.py")], runsOnce: "batched", prepare: hasPython },
    {
      name: "Java",
      command: ["bash", "-c", JAVA, realPulsarHome, here("java/Bench.java")],
      prepare: async () => (hasPulsarPerf ? undefined : "Pulsar's tools were not found; set REAL_PULSAR_HOME"),
    },
    {
      name: "pulsar-flex",
      command: [process.execPath, here("flex/bench.cjs"), flexFolder],
      runsOnce: "always",
      prepare: fetchFlex,
    },
  ];
}
