import { type Clock, type Deferred, deferred, TimeLimit, type Timer } from "@pulsewire/runtime";
import { TimeoutError } from "../../errors/errors.ts";
import type { Outage } from "../../errors/outage.ts";
import { completion, observableOf } from "../../kit/observables.ts";
import type { CircuitBreakerOptions } from "../options/circuit-breaker-options.ts";

/** Why a probe has failed, or `undefined` if it has succeeded. */
export type ProbeFailure = { readonly error: unknown } | undefined;

interface ProbeCall {
  readonly answer: Deferred<Outage | undefined>;
  readonly controller: AbortController;
  readonly limit: Timer;
}

/** Calls the application's probe, one call at a time. */
export class OutageProbe {
  readonly #clock: Clock;
  readonly #options: Required<CircuitBreakerOptions>;
  readonly #onAnswer: (failure: ProbeFailure) => void;
  #running: ProbeCall | undefined;
  /** For the failures since the running call has started. Its success says nothing about them. */
  #next: Deferred<Outage | undefined> | undefined;

  constructor(clock: Clock, options: Required<CircuitBreakerOptions>, onAnswer: (failure: ProbeFailure) => void) {
    this.#clock = clock;
    this.#options = options;
    this.#onAnswer = onAnswer;
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** Resolves with `undefined` once a call that starts from now on has succeeded. Never rejects. */
  ask(): Promise<Outage | undefined> {
    this.#next ??= deferred();
    const { promise } = this.#next;
    this.#startNext();
    return promise;
  }

  /** Aborts the running call. The failures that wait for an answer do not count. */
  cancel(): void {
    const call = this.#running;
    this.#end({});
    call?.controller.abort();
  }

  #startNext(): void {
    const answer = this.#next;
    if (answer === undefined || this.isRunning) return;
    const { probeTimeoutMs } = this.#options;
    const controller = new AbortController();
    const onEnded = (failure?: ProbeFailure): void => {
      if (this.#running?.answer !== answer) return;
      this.#onAnswer(failure);
      this.#end(failure && {});
    };
    const limit = new TimeLimit(this.#clock, probeTimeoutMs, () => {
      const error = new TimeoutError(`the probe did not finish within ${probeTimeoutMs} ms`);
      onEnded({ error });
      controller.abort(error);
    });
    this.#next = undefined;
    this.#running = { answer, controller, limit: limit.start() };
    this.#call(controller.signal).then(onEnded, (error: unknown) => onEnded({ error }));
  }

  async #call(signal: AbortSignal): Promise<ProbeFailure> {
    const returned = await this.#options.probe({ signal });
    const observable = observableOf(returned);
    const result = observable === undefined ? returned : await completion(observable, signal);
    return result === false ? { error: "it has returned false" } : undefined;
  }

  #end(outage: Outage | undefined): void {
    this.#running?.limit.cancel();
    this.#running?.answer.resolve(outage);
    this.#running = undefined;
    if (outage === undefined) return void this.#startNext();
    this.#next?.resolve(outage);
    this.#next = undefined;
  }
}
