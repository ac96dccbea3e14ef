// The one way in which tests start other programs. `npm run check` rejects other imports of node:child_process.
import { type ChildProcess, execFileSync } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { type Stream, spawnBound } from "./bound-process.ts";

interface Place {
  readonly cwd?: string | undefined;
  /** Variables in addition to those of this process. `undefined` removes one. */
  readonly env?: Readonly<NodeJS.ProcessEnv> | undefined;
}

/** Where a stream goes. With "pipe", the program keeps its text. A function gets each line instead. */
type Destination = Stream | ((line: string) => void);

export interface ProgramOptions extends Place {
  /** With "pipe", the test can write to standard input. Default: "ignore". */
  readonly input?: Stream;
  /** Default: "pipe". */
  readonly output?: Destination;
  /** Default: "inherit". */
  readonly errors?: Destination;
  /** Lets the processes that the program has started outlive it, until it is disposed of. Default: false. */
  readonly leavesChildren?: boolean;
}

/** An exit code, or the signal that has ended a program. */
export type Exit = number | NodeJS.Signals;

/** Starts a program. It ends with this process at the latest, as do its children that stay in its process group. */
export function startProgram(command: string, args: readonly string[], options: ProgramOptions = {}): Program {
  const { cwd, input = "ignore", output = "pipe", errors = "inherit" } = options;
  const streamOf = (destination: Destination): Stream => (typeof destination === "function" ? "pipe" : destination);
  const stdio = [input, streamOf(output), streamOf(errors)] as const;
  const child = spawnBound(command, args, { cwd, env: { ...process.env, ...options.env }, stdio });
  return new Program(`${command} ${args.join(" ")}`.slice(0, 500), child, options);
}

export type { Program };

class Program implements AsyncDisposable {
  readonly pid: number;
  /** Resolves when the program has ended, and no process has its output open any more. */
  readonly exit: Promise<Exit>;
  /** Whether `exit` has resolved. */
  hasEnded = false;
  stdout = "";
  stderr = "";
  /** Both streams, in the order of their arrival. */
  output = "";
  readonly #name: string;
  readonly #child: ChildProcess;
  readonly #leavesChildren: boolean;
  readonly #changes = new EventEmitter().setMaxListeners(0);
  /** The length of the part of `stdout` that `line` has returned. */
  #readLength = 0;

  constructor(name: string, child: ChildProcess, { output, errors, leavesChildren = false }: ProgramOptions) {
    this.pid = child.pid as number;
    this.#name = name;
    this.#child = child;
    this.#leavesChildren = leavesChildren;
    // A program can end without reading its input. `exit` reports that.
    child.stdin?.on("error", () => undefined);
    if (!leavesChildren) child.once("exit", () => child.stdio[3]?.destroy());
    const streams = [this.#read(child.stdout, "stdout", output), this.#read(child.stderr, "stderr", errors)];
    this.exit = Promise.all([once(child, "exit"), ...streams])
      .then(([[code, signal]]) => code ?? signal)
      .finally(() => {
        this.hasEnded = true;
        this.#changes.emit("change");
      });
  }

  /** Resolves with the next line of standard output. Rejects with the output if the program ends first. */
  async line(): Promise<string> {
    await this.#until("a further line", () => this.stdout.includes("\n", this.#readLength));
    const start = this.#readLength;
    this.#readLength = this.stdout.indexOf("\n", start) + 1;
    return this.stdout.slice(start, this.#readLength - 1);
  }

  /** Resolves with the first group of a pattern, or with its match, once `output` has it. Rejects as `line` does. */
  async printed(pattern: RegExp): Promise<string> {
    await this.#until(`${pattern}`, () => pattern.test(this.output));
    const [all, group = all] = pattern.exec(this.output) as RegExpExecArray;
    return group;
  }

  /** Resolves with standard output when the program has ended. Rejects with the output unless the exit code is 0. */
  async result(): Promise<string> {
    if ((await this.exit) !== 0) throw await this.#failure("");
    return this.stdout;
  }

  /** Writes a line to standard input. */
  say(line: string): void {
    this.#input.write(`${line}\n`);
  }

  /** Closes standard input after a last text, and waits for the program's end. */
  endInput(text = ""): Promise<Exit> {
    this.#input.end(text);
    return this.exit;
  }

  /** Sends a signal to the program, and waits for its end. */
  stop(signal: NodeJS.Signals = "SIGTERM"): Promise<Exit> {
    this.#child.kill(signal);
    return this.exit;
  }

  /** Sends a signal to the program and its children, as a terminal does, and waits for their end. */
  stopGroup(signal: NodeJS.Signals): Promise<Exit> {
    if (process.platform === "win32" || (this.hasEnded && !this.#leavesChildren)) return this.stop(signal);
    try {
      process.kill(-this.pid, signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
    }
    return this.exit;
  }

  /** Lets this process end while the program runs, which then ends too. */
  unref(): void {
    this.#child.stdout?.destroy();
    this.#child.unref();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stopGroup("SIGKILL");
  }

  get #input(): NodeJS.WritableStream {
    if (this.#child.stdin === null) throw new Error(`${this.#name} needs the option input: "pipe"`);
    return this.#child.stdin;
  }

  async #read(stream: Readable | null, kept: "stdout" | "stderr", destination?: Destination): Promise<void> {
    if (stream === null) return;
    if (typeof destination === "function") createInterface(stream).on("line", destination);
    else {
      stream.setEncoding("utf8").on("data", (text: string) => {
        this[kept] += text;
        this.output += text;
        this.#changes.emit("change");
      });
    }
    await once(stream, "close");
  }

  async #until(what: string, isThere: () => boolean): Promise<void> {
    while (!isThere()) {
      if (this.hasEnded) throw await this.#failure(` before it printed ${what}`);
      await once(this.#changes, "change");
    }
  }

  async #failure(when: string): Promise<Error> {
    return new Error(`${this.#name} ended with ${await this.exit}${when}:\n${this.output}`);
  }
}

/** Returns the `env` that gives a program only these variables. */
export function onlyVariables(variables: Readonly<NodeJS.ProcessEnv>): NodeJS.ProcessEnv {
  return { ...Object.fromEntries(Object.keys(process.env).map((name) => [name, undefined])), ...variables };
}

/**
 * Runs a command that ends by itself within moments, such as `git` or `openssl`, and returns its standard output. Unless
 * the exit code is 0, it throws an error with `status`, `stdout` and `stderr`.
 */
export function runSync(command: string, args: readonly string[], options: Place & { input?: string } = {}): string {
  const env = { ...process.env, ...options.env };
  return execFileSync(command, args, { ...options, env, encoding: "utf8", stdio: "pipe", maxBuffer: 2 ** 28 });
}

/** Returns the same as `runSync`, or `undefined` if the command is missing or fails. */
export function trySync(command: string, args: readonly string[], place: Place = {}): string | undefined {
  try {
    return runSync(command, args, place);
  } catch {
    return undefined;
  }
}
