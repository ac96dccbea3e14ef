import type { ChildProcess } from "node:child_process";
import { join } from "node:path";
import { spawnBound } from "../../support/bound-process.ts";
import { root } from "../../support/bundle.ts";

export const RECIPES: string = join(root, "examples/postgres");
/** Lets the examples, and the programs that they start, import the sources of the packages. */
export const FROM_SOURCES: NodeJS.ProcessEnv = { NODE_OPTIONS: "--conditions=source" };

/** A program of `examples/postgres` that starts again a second after each exit. */
export class SupervisedRecipe implements Disposable {
  /** What each of its processes has printed. */
  readonly logs: string[] = [];
  #child: ChildProcess | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(program: "relay" | "projection", env: NodeJS.ProcessEnv) {
    this.#start(`src/${program}.ts`, { ...env, ...FROM_SOURCES });
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#timer);
    this.#child?.kill("SIGKILL");
    this.#child = undefined;
  }

  #start(file: string, env: NodeJS.ProcessEnv): void {
    const index = this.logs.push("") - 1;
    const child = spawnBound(process.execPath, [file], {
      cwd: RECIPES,
      env,
      output: "ignore",
      errors: "pipe",
    });
    this.#child = child;
    child.stderr?.on("data", (chunk) => {
      this.logs[index] += chunk;
    });
    child.once("exit", () => {
      if (this.#child === child) this.#timer = setTimeout(() => this.#start(file, env), 1000);
    });
  }
}
