// The clients that the benchmark compares. Each is a program with the arguments `URL MESSAGES BYTES [single]`. It
// subscribes to a new topic, produces the messages in batches, and then consumes and acknowledges them. With `single`, it
// awaits each receipt, and leaves the messages in the receiver queue.
// It prints a `PeerLine`, and runs again for each line of its input.
import { join } from "node:path";
import { realPulsarHome } from "../support/real-broker.ts";
import type { Context } from "./context.ts";
import { OURS } from "./figures.ts";
import { type Dialogue, output, startDialogue } from "./program.ts";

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
}

/** A running client, which stays warm between its runs. */
export interface PeerProcess extends AsyncDisposable {
  /** Runs the workload, and starts the program first if necessary. */
  run(): Promise<PeerLine>;
}

export function peerProcess({ command }: Peer, workload: readonly string[]): PeerProcess {
  let dialogue: Dialogue<PeerLine> | undefined;
  return {
    run() {
      if (dialogue === undefined) dialogue = startDialogue([...command, ...workload]);
      else dialogue.say("");
      return dialogue.answer();
    },
    async [Symbol.asyncDispose]() {
      await dialogue?.[Symbol.asyncDispose]();
    },
  };
}

const goFolder = join(import.meta.dirname, "go");
const goProgram = (folder: string): string => join(goFolder, folder, "bench");

/** Builds the program in a folder below `go`, and returns its path. */
export async function buildGo(folder: string): Promise<string> {
  await output(["go", "build", "-C", join(goFolder, folder), "-o", goProgram(folder), "."]);
  return goProgram(folder);
}

/**
 * Returns the command that runs a file in `java` with the options of `pulsar-perf`.
 * @param client Whether to use the client of Pulsar's tools, or the one that comes with the broker.
 */
export function javaCommand(file: string, client: "tools" | "broker"): string[] {
  const { java, jars } = client === "tools" ? { java: 21, jars: "$LIBT" } : { java: 17, jars: "$LIB4" };
  const script = `. "$0/env.sh"; exec "$(pick_java ${java})" -XX:+UseG1GC -Xmx1g -XX:MaxDirectMemorySize=1g "\${OPENS[@]}" \\
  --enable-native-access=ALL-UNNAMED -Djava.util.logging.config.file="$0/conf/jul.properties" \\
  -Dio.netty.tryReflectionSetAccessible=true -Dlog4j.configurationFile="$0/conf/log4j2-tools.xml" -cp "${jars}/*" "$@"`;
  return ["bash", "-c", script, realPulsarHome, join(import.meta.dirname, "java", file)];
}

/** Returns our client and its peers. */
export async function peers({ bundles, skip }: Context): Promise<Peer[]> {
  const go = await buildGo(".").catch((error: Error) => skip("Go", error.message));
  return [
    { name: OURS, command: [process.execPath, bundles.client] },
    ...(go ? [{ name: "Go", command: [go] }] : []),
    { name: "Java", command: javaCommand("Bench.java", "tools") },
  ];
}
