import { type Clock, Timeout } from "@pulsewire/runtime";
import { HangError, HOOK_ADVICE } from "./watchdog.ts";

/** Functions that release what a run or a process holds. */
export class CleanUps {
  readonly #functions: (() => unknown)[] = [];
  readonly #real: Clock;
  readonly #timeoutMs: number;
  #running: Promise<unknown> = Promise.resolve();

  /** @param timeoutMs The real time that each function gets, so that one that hangs does not hold up the others. */
  constructor(real: Clock, timeoutMs: number) {
    this.#real = real;
    this.#timeoutMs = timeoutMs;
  }

  /** Returns an empty list with the same limit. */
  another(): CleanUps {
    return new CleanUps(this.#real, this.#timeoutMs);
  }

  get isEmpty(): boolean {
    return this.#functions.length === 0;
  }

  /** @param hook The name under which the user knows this method. */
  add(hook: string, cleanUp: () => unknown): void {
    if (typeof cleanUp !== "function") throw new TypeError(`${hook} needs a function, not ${typeof cleanUp}`);
    this.#functions.push(() => this.#limited(cleanUp));
  }

  /** Adds a function that runs another list. It has no limit, because the functions of that list have their own. */
  addGroup(run: () => Promise<void>): void {
    this.#functions.push(run);
  }

  /** Calls each function once, the last one first. Then rejects with the first error, if any. */
  run(): Promise<void> {
    const running = this.#running.then(async () => {
      const errors: unknown[] = [];
      for (let next = this.#functions.pop(); next !== undefined; next = this.#functions.pop()) {
        try {
          await next();
        } catch (error) {
          errors.push(error);
        }
      }
      if (errors.length > 0) throw errors[0];
    });
    // The caller gets the error. A later call only waits for its turn.
    this.#running = running.catch(() => undefined);
    return running;
  }

  async #limited(cleanUp: () => unknown): Promise<void> {
    const text = `A function of onEnd or onExit did not end within ${this.#timeoutMs} ms (timeoutMs).`;
    const late = (): never => {
      throw new HangError(text, HOOK_ADVICE);
    };
    await new Timeout(this.#real, this.#timeoutMs, late, { keepAlive: true }).run(cleanUp);
  }
}
