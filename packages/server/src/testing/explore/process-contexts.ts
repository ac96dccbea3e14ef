import { type Clock, type ServerRuntime, shareRuntime } from "@pulsewire/runtime";
import { createContextStore } from "../platform.ts";

/** A process by its runtime, or the functions of `onExit`. `undefined` stands for the test and the cluster. */
type Context = ServerRuntime | "clean-up" | undefined;

/** Knows which launched process is running, so that a client with only the cluster's URL gets the runtime of its process. */
export class ProcessContexts {
  readonly #store = createContextStore<Context>();
  /** Stands in for the context in a start that has lost it, as in the callback of an older pool. */
  readonly #starting = new Set<ServerRuntime>();
  #shared: Disposable | undefined;

  get current(): Context {
    return this.#store.getStore();
  }

  share(urls: readonly (string | undefined)[], ofTest: ServerRuntime): void {
    this.#shared = shareRuntime(urls, ofTest, () =>
      this.current === "clean-up" ? undefined : (this.current ?? [...this.#starting].at(-1)),
    );
  }

  async start<T>(runtime: ServerRuntime, start: () => Promise<T>): Promise<T> {
    this.#starting.add(runtime);
    try {
      return await this.run(runtime, start);
    } finally {
      this.#starting.delete(runtime);
    }
  }

  /** Runs code, and all that it starts, in a context. */
  run<T>(context: Context, code: () => T): T {
    // The first use of the store slows all promises down, until it is disabled.
    return this.#shared === undefined || this.current === context ? code() : this.#store.run(context, code);
  }

  /** Returns a clock whose callbacks are a part of a process. */
  clockOf(clock: Clock, runtime: () => ServerRuntime | undefined): Clock {
    const own = (callback: () => void) => (): void => this.run(runtime(), callback);
    return {
      now: () => clock.now(),
      monotonicMs: () => clock.monotonicMs(),
      setTimer: (delayMs, callback, options) => clock.setTimer(delayMs, own(callback), options),
      setTicker: (periodMs, callback, options) => clock.setTicker(periodMs, own(callback), options),
      soon: (callback) => clock.soon(own(callback)),
    };
  }

  close(): void {
    this.#shared?.[Symbol.dispose]();
    this.#shared = undefined;
    this.#store.disable();
  }
}
