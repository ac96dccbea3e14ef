import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { root } from "../bundle.ts";
import { type Program, startProgram } from "../program.ts";
import type { Mutant } from "./instrument.ts";

export interface Order {
  /** The absolute path of a test file. */
  readonly path: string;
  /** The time limit of each test. */
  readonly timeoutMs: number;
  readonly mutant?: Mutant;
  /** Ends an endless loop: the mutant throws once it has run this often. */
  readonly hitsMax?: number;
}

export interface Outcome {
  /** The first failed test and its error. */
  readonly failure?: string;
  readonly durationMs: number;
  /** How often the tests ran the place of each mutant, by file and id. Only counted without a mutant. */
  readonly hits: Record<string, Record<string, number>>;
  /** The same for the import of the test file. */
  readonly hitsAtLoad: Record<string, Record<string, number>>;
}

/** The runner answers each order with two lines: after it has imported the test file, and after its tests. */
export type Answer = { readonly isLoaded: true } | (Outcome & { readonly heapBytes: number });

interface Started {
  readonly vitest: Program;
  readonly socket: Socket;
  readonly closed: Promise<undefined>;
  readonly lines: AsyncIterator<string>;
}

/** The time that the import of a test file may take on a busy machine. */
const LOAD_MS_MAX = 120_000;
/** Failed tests leave clusters and timers behind. */
const HEAP_BYTES_MAX = 1024 ** 3;

/** A process of Vitest that keeps the product loaded between runs. It is replaced if it hangs, crashes or has grown. */
export class TestProcess {
  #started: Started | undefined;

  async run(order: Order): Promise<Outcome> {
    const started = this.#started ?? (await start(order.path));
    this.#started = started;
    started.socket.write(`${JSON.stringify(order)}\n`);
    let answer = await this.#answer(started, LOAD_MS_MAX);
    if (answer !== undefined && "isLoaded" in answer) answer = await this.#answer(started, 2.5 * order.timeoutMs);
    if (answer === undefined || "isLoaded" in answer) {
      this.stop();
      return { failure: "the process hangs or has crashed", durationMs: 0, hits: {}, hitsAtLoad: {} };
    }
    if (answer.heapBytes > HEAP_BYTES_MAX) this.stop();
    return answer;
  }

  async #answer({ lines, closed }: Started, limitMs: number): Promise<Answer | undefined> {
    const timer = setTimeout(() => this.stop(), limitMs);
    const line = await Promise.race([lines.next(), closed]).catch(() => undefined);
    clearTimeout(timer);
    return line?.value === undefined ? undefined : JSON.parse(line.value);
  }

  /** Ends the process and its children. The next run starts another. */
  stop(): void {
    if (this.#started === undefined) return;
    const { vitest, socket } = this.#started;
    this.#started = undefined;
    socket.destroy();
    void vitest.stopGroup("SIGKILL");
  }
}

/** Starts Vitest, which needs the path of any one test file for that. */
async function start(path: string): Promise<Started> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const program = join(root, "node_modules", "vitest", "vitest.mjs");
  const args = [program, "run", "--config", "test/support/mutants/vitest.config.ts", path];
  const env = { MUTANTS_PORT: `${(server.address() as AddressInfo).port}` };
  const vitest = startProgram(process.execPath, args, { cwd: root, env, output: "ignore", errors: "pipe" });
  const [socket] = await Promise.race([once(server, "connection"), vitest.exit.then(() => [])]);
  server.close();
  if (socket === undefined) throw new Error(`Vitest has not started:\n${vitest.stderr}`);
  const closed = new Promise<undefined>((resolve) => socket.on("close", () => resolve(undefined)));
  return { vitest, socket, closed, lines: createInterface(socket)[Symbol.asyncIterator]() };
}
