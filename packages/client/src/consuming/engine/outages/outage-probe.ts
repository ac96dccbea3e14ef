import { TimeLimit, type Timer } from "@pulsewire/runtime";
import type { ClientContext } from "../../../context/client-context.ts";
import { TimeoutError } from "../../../errors/errors.ts";
import type { Outage } from "../../../errors/outage.ts";
import { completion, observableOf } from "../../../kit/observables.ts";
import { LASTING_MS } from "../../../observability/stalls.ts";
import type { CircuitBreakerOptions } from "../../options/circuit-breaker-options.ts";

/** Why a probe has failed, or `undefined` if it has succeeded. */
export type ProbeFailure = { readonly error: unknown } | undefined;

interface ProbeParts extends Required<CircuitBreakerOptions> {
  readonly context: ClientContext;
  onAnswer(failure: ProbeFailure): void;
  /** Called when a call takes long. A stall that has the probe as its owner ends with that call. */
  onSlow(): void;
}

interface ProbeCall {
  readonly answer: PromiseWithResolvers<Outage | undefined>;
  readonly controller: AbortController;
  readonly limit: Timer;
}

/** Calls the application's probe, one call at a time. */
export class OutageProbe {
  readonly #parts: ProbeParts;
  #running: ProbeCall | undefined;
  /** For the failures since the running call has started. Its success says nothing about them. */
  #next: PromiseWithResolvers<Outage | undefined> | undefined;

  constructor(parts: ProbeParts) {
    this.#parts = parts;
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** Resolves with `undefined` once a call that starts from now on has succeeded. Never rejects. */
  ask(): Promise<Outage | undefined> {
    this.#next ??= Promise.withResolvers();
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
    const { probeTimeoutMs, context, onAnswer, onSlow } = this.#parts;
    const controller = new AbortController();
    const onEnded = (failure?: ProbeFailure): void => {
      if (this.#running?.answer !== answer) return;
      onAnswer(failure);
      this.#end(failure && {});
    };
    const limit = new TimeLimit(context.runtime.clock, probeTimeoutMs, () => {
      const error = new TimeoutError(`the probe did not finish within ${probeTimeoutMs} ms`);
      onEnded({ error });
      controller.abort(error);
    });
    this.#next = undefined;
    this.#running = { answer, controller, limit: limit.start() };
    context.stalls.after(LASTING_MS, this, onSlow);
    this.#call(controller.signal).then(onEnded, (error: unknown) => onEnded({ error }));
  }

  async #call(signal: AbortSignal): Promise<ProbeFailure> {
    const returned = await this.#parts.probe({ signal });
    const observable = observableOf(returned);
    const result = observable === undefined ? returned : await completion(observable, signal);
    return result === false ? { error: "it has returned false" } : undefined;
  }

  #end(outage: Outage | undefined): void {
    this.#parts.context.stalls[outage ? "forget" : "resolve"](this);
    this.#running?.limit.cancel();
    this.#running?.answer.resolve(outage);
    this.#running = undefined;
    if (outage === undefined) return void this.#startNext();
    this.#next?.resolve(outage);
    this.#next = undefined;
  }
}
