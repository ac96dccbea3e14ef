import { type ChildProcess, spawn } from "node:child_process";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { Clock, Timer } from "@pulsewire/runtime";
import { definitionsIn } from "@pulsewire/workbench/definitions/exported";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { watchCreators } from "./creators.ts";
import { type Copied, copyDefinitions, type DefinitionCopies, withMethods } from "./definition-copies.ts";
import { type ExportedTopic, hostModule, type Loaded, type Offers, type Question } from "./module-host.ts";
import { type Loader, nodeTypeFlags, projectLoader } from "./typescript-loader.ts";

const ANSWER_SECONDS = 15;
const ERRORS_LENGTH_MAX = 8000;
/** Node's exit code for a top-level `await` that can never end. */
const UNSETTLED = 13;
const APART = "Keep the definitions in a module that starts nothing";
const COMPILE = "Install tsx in the project (npm install --save-dev tsx), or name the compiled JavaScript file";

/**
 * A user's module that exports topic definitions. It runs in a process of its own, because it can print, exit or never
 * end. All methods reject with a `UsageError`.
 */
export class TopicModule implements AsyncDisposable {
  readonly #path: string;
  readonly #clock: Clock;
  readonly #lacksLoader: boolean;
  /** The `tsconfig.json` that tsx has been given. */
  readonly #config: string | undefined;
  readonly #child: ChildProcess;
  /** Resolves with the reason why the process has ended. */
  readonly #ended: Promise<string>;
  #asked: Promise<unknown> = Promise.resolve();

  /** @param variables What the module gets in addition to the environment of this process. */
  constructor(path: string, clock: Clock, variables: Readonly<Record<string, string>> = {}) {
    this.#path = path;
    this.#clock = clock;
    const file = resolve(path);
    const isTypeScript = /\.[cm]?tsx?$/i.test(path);
    const loader = isTypeScript ? projectLoader(file) : undefined;
    this.#lacksLoader = isTypeScript && (loader === undefined || loader.isCommonJs === true);
    this.#config = loader?.variables?.TSX_TSCONFIG_PATH;
    this.#child = startHost(file, loader ?? { flags: isTypeScript ? nodeTypeFlags() : [] }, variables);
    this.#ended = endOf(this.#child);
  }

  /** Returns the exported definitions. Call it once, directly after the constructor. */
  async topics(): Promise<readonly ExportedTopic[]> {
    const loaded = await this.#answer<Loaded>();
    if ("topics" in loaded) return loaded.topics;
    if (this.#lacksLoader && loaded.code === "ERR_UNKNOWN_FILE_EXTENSION") {
      throw new UsageError(`${this.#path} is TypeScript, which Node ${process.versions.node} cannot run. ${COMPILE}`);
    }
    throw this.#failure(`fails to load: ${loaded.error}`);
  }

  offers(question: Question): Promise<Offers> {
    return this.#ask(question);
  }

  /** Returns copies of all definitions. Its topics have the same order as those of `topics`, which you call first. */
  async copies(): Promise<DefinitionCopies> {
    const copied = await this.#ask<Copied>("copy");
    if ("error" in copied) throw this.#failure(copied.error);
    return withMethods(copied);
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
      timer?.cancel();
      this.#child.removeAllListeners("message");
    }
  }

  #failure(reason: string): UsageError {
    const mayNeedLoader = this.#lacksLoader && /SyntaxError|\[ERR_|Cannot find/.test(reason);
    const advice = mayNeedLoader ? `. It may need a loader. ${COMPILE}` : "";
    const mayNeedConfig = this.#config !== undefined && /Cannot find|decorators/.test(reason);
    const config = mayNeedConfig ? `. It loads with ${this.#config}; TSX_TSCONFIG_PATH chooses another file` : "";
    return new UsageError(`${this.#path} ${reason.replace(/\s+/g, " ").trim()}${advice}${config}`);
  }
}

function startHost(file: string, loader: Loader, variables: Readonly<Record<string, string>>): ChildProcess {
  const { flags, isCommonJs } = loader;
  const url = JSON.stringify(pathToFileURL(file).href);
  const requiring = `
    try { return (await import("node:module")).createRequire(${url})(${JSON.stringify(file)}); }
    catch (error) { if (error?.code !== "ERR_REQUIRE_ESM") throw error; }`;
  // tsx adds calls of `__name` to the function when the command runs from its sources.
  const program = `const __name = (named) => named;
    await (${hostModule})(async () => { ${isCommonJs ? requiring : ""} return import(${url}); }, ${definitionsIn}, ${copyDefinitions}, ${watchCreators}, process);`;
  // Modules read `process.argv[1]` to learn whether they are the main program.
  const args = [...process.execArgv, ...flags, "--no-warnings", "--input-type=module", "-e", program, process.execPath];
  const env = { ...loader.variables, ...process.env, ...variables };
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
