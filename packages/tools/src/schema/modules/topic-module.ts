import { type ChildProcess, spawn } from "node:child_process";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { serialize } from "node:v8";
import type { Clock, Timer } from "@pulsewire/runtime";
import { checkSchedules, definitionsIn } from "@pulsewire/workbench/definitions/exported";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../../printable.ts";
import { watchCreators } from "./creators.ts";
import { type Copied, copyDefinitions, type DefinitionCopies, withMethods } from "./definition-copies.ts";
import { type ExportedTopic, hostModule, type Loaded, type Offers, type Question } from "./module-host.ts";
import { projectTsx, resolveAsCompiled, type Tsx } from "./typescript-loader.ts";

/** A busy machine can take a minute to load a module. */
const ANSWER_SECONDS = 120;
const NOTE_SECONDS = 15;
const ERRORS_LENGTH_MAX = 8000;
/** Node's exit code for a top-level `await` that can never end. */
const UNSETTLED = 13;
const APART = "Keep the definitions in a module that starts nothing";
const COMPILE = "Install tsx in the project (npm install --save-dev tsx), or name the compiled JavaScript file";
const LOADER = `. It may need a loader. ${COMPILE}`;

/** What helps if Node cannot load TypeScript itself. */
const NODE_ADVICE: readonly (readonly [RegExp, string])[] = [
  [/ERR_INVALID_TYPESCRIPT_SYNTAX/, ""],
  [
    /outside a module|Unexpected token 'export'/,
    `. Node needs "type": "module" in package.json (npm pkg set type=module). If the project must stay CommonJS: ${COMPILE}`,
  ],
  [/does not provide an export named/, `. If that is a type, Node needs "import type", or else a loader. ${COMPILE}`],
  // Node reports decorators, accessors and the names of types as syntax errors. No loader cures any other.
  [/[\s(,](@\w|accessor ).*SyntaxError|is not defined in module|Named export .* not found/s, LOADER],
  [/\[ERR_|Cannot find|in ES module scope/, LOADER],
];

/**
 * A user's module that exports topic definitions. It runs in a process of its own, because it can print, exit or never
 * end. All methods reject with a `UsageError`.
 */
export class TopicModule implements AsyncDisposable {
  readonly #path: string;
  readonly #clock: Clock;
  /** What runs the module, if it is TypeScript. */
  readonly #loader: Tsx | "node" | undefined;
  readonly #child: ChildProcess;
  /** Resolves with the reason why the process has ended. */
  readonly #ended: Promise<string>;
  #asked: Promise<unknown> = Promise.resolve();

  /** @param variables What the module gets in addition to the environment of this process. */
  constructor(path: string, clock: Clock, variables: Readonly<Record<string, string>> = {}) {
    this.#path = path;
    this.#clock = clock;
    const file = resolve(path);
    this.#loader = /\.[cm]?tsx?$/i.test(path) ? (projectTsx(file) ?? "node") : undefined;
    this.#child = startHost(file, this.#loader, variables);
    this.#ended = endOf(this.#child);
  }

  /** Returns the exported definitions. Call it once, directly after the constructor. */
  async topics(): Promise<readonly ExportedTopic[]> {
    const loaded = await this.#answer<Loaded>();
    if ("topics" in loaded) return loaded.topics;
    throw this.#failure(`fails to load: ${loaded.error}`);
  }

  offers(question: Question): Promise<Offers> {
    return this.#ask(question);
  }

  /** Returns copies of all definitions. Its topics have the same order as those of `topics`, which you call first. */
  async copies(): Promise<DefinitionCopies & { readonly serialized: Uint8Array }> {
    const copied = await this.#ask<Copied>("copy");
    if ("error" in copied) throw this.#failure(copied.error);
    // The functions that `withMethods` adds cannot be serialized.
    const serialized = serialize(copied);
    return { ...withMethods(copied), serialized };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#child.kill("SIGKILL");
    // A process that the module has started can keep the pipe open.
    this.#child.stderr?.destroy();
    await this.#ended;
  }

  /** Waits for the earlier answers, because an answer does not name its question. */
  #ask<T>(question: Question | "copy"): Promise<T> {
    const answer = this.#asked.then(() => {
      this.#child.send(question);
      return this.#answer<T>();
    });
    this.#asked = answer;
    return answer;
  }

  async #answer<T>(): Promise<T> {
    let timer: Timer | undefined;
    const waiting = `Waiting for ${this.#path}, which is still loading after ${NOTE_SECONDS} s. The limit is ${ANSWER_SECONDS} s.`;
    const note = this.#clock.setTimer(NOTE_SECONDS * 1000, () => console.error(printable(waiting)));
    try {
      return await new Promise<T>((answer, reject) => {
        const fail = (reason: string): void => reject(this.#failure(reason));
        const late = `is still busy after ${ANSWER_SECONDS} s. ${APART}`;
        timer = this.#clock.setTimer(ANSWER_SECONDS * 1000, () => fail(late));
        // The module can send messages too, such as "ready" for a process manager.
        this.#child.on(
          "message",
          (message: { pulsewire?: T } | null) => message?.pulsewire && answer(message.pulsewire),
        );
        void this.#ended.then(fail);
      });
    } finally {
      note.cancel();
      timer?.cancel();
      this.#child.removeAllListeners("message");
    }
  }

  #failure(reason: string): UsageError {
    return new UsageError(`${this.#path} ${reason.replace(/\s+/g, " ").trim()}${adviceFor(reason, this.#loader)}`);
  }
}

function adviceFor(reason: string, loader: Tsx | "node" | undefined): string {
  if (loader === "node") return NODE_ADVICE.find(([cause]) => cause.test(reason))?.[1] ?? "";
  if (loader?.config === undefined || !/Cannot find|decorators/.test(reason)) return "";
  return `. It loads with ${loader.config}; TSX_TSCONFIG_PATH chooses another file`;
}

function startHost(
  file: string,
  loader: Tsx | "node" | undefined,
  variables: Readonly<Record<string, string>>,
): ChildProcess {
  const tsx = loader === "node" ? undefined : loader;
  // Bun has no hooks, and needs none.
  const hooks = `process.getBuiltinModule("node:module").registerHooks?.({ resolve: ${resolveAsCompiled} });`;
  const load = `() => import(${JSON.stringify(pathToFileURL(file).href)})`;
  const program = `${loader === "node" ? hooks : ""}
    await (${hostModule})(${load}, ${definitionsIn}, ${checkSchedules}, ${copyDefinitions}, ${watchCreators}, process);`;
  const flags = [...process.execArgv, ...(tsx ? ["--import", tsx.url] : []), "--no-warnings", "--input-type=module"];
  // Modules read `process.argv[1]` to learn whether they are the main program.
  const args = [...flags, "-e", program, process.execPath];
  const env = { TSX_TSCONFIG_PATH: tsx?.config, ...process.env, ...variables };
  return spawn(process.execPath, args, { env, stdio: ["ignore", "ignore", "pipe", "ipc"], serialization: "advanced" });
}

function endOf(child: ChildProcess): Promise<string> {
  let errors = "";
  child.stderr?.setEncoding("utf8").on("data", (text) => {
    errors = (errors + text).slice(-ERRORS_LENGTH_MAX);
  });
  return new Promise((end) => {
    child.on("error", ({ message }) => end(`cannot run: ${message}`));
    child.once("close", (code, signal) => {
      const printed = errors.replace(/^( +at .*|\s*\^+|Node\.js v.*)$/gm, "").trim();
      if (code === UNSETTLED) end(`awaits something that never happens. ${APART}`);
      else if (code !== 0 && printed !== "") end(`fails to load: ${printed.slice(-700)}`);
      else end(`ends the process with ${signal ?? `the code ${code}`}. ${APART}`);
    });
  });
}
