import { join } from "node:path";
import { root } from "../../support/bundle.ts";
import { type Program, startProgram } from "../../support/program.ts";

export const RECIPES: string = join(root, "examples/postgres");
/** Lets the examples, and the programs that they start, import the sources of the packages. */
export const FROM_SOURCES: NodeJS.ProcessEnv = { NODE_OPTIONS: "--conditions=source" };

/** A program of `examples/postgres` that starts again a second after each exit. */
export class SupervisedRecipe implements Disposable {
  readonly #processes: Program[] = [];
  #isDisposed = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(program: "relay" | "projection", env: NodeJS.ProcessEnv) {
    this.#start(`src/${program}.ts`, { ...env, ...FROM_SOURCES });
  }

  /** What each of its processes has printed. */
  get logs(): string[] {
    return this.#processes.map(({ stderr }) => stderr);
  }

  [Symbol.dispose](): void {
    this.#isDisposed = true;
    clearTimeout(this.#timer);
    void this.#processes.at(-1)?.stop("SIGKILL");
  }

  #start(file: string, env: NodeJS.ProcessEnv): void {
    const program = startProgram(process.execPath, [file], { cwd: RECIPES, env, output: "ignore", errors: "pipe" });
    this.#processes.push(program);
    void program.exit.then(() => {
      if (!this.#isDisposed) this.#timer = setTimeout(() => this.#start(file, env), 1000);
    });
  }
}
