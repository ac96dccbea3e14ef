import type { Command, Int64 } from "@pulsewire/protocol";
import { type Clock, TimeLimit, type Timer } from "@pulsewire/runtime";
import { type PulsarError, ServerResponseError, TimeoutError } from "../errors/errors.ts";

interface PendingRequest {
  readonly what: string;
  readonly answer: PromiseWithResolvers<Command>;
  readonly onQueued: (() => void) | undefined;
  timer: Timer | undefined;
}

/** The unanswered requests of one connection by their ids. */
export class RequestRegistry {
  readonly #clock: Clock;
  readonly #pending = new Map<Int64, PendingRequest>();
  readonly #onTimeout: () => void;

  constructor(clock: Clock, onTimeout: () => void) {
    this.#clock = clock;
    this.#onTimeout = onTimeout;
  }

  /** Whether a request with a time limit is unanswered. */
  get isAwaiting(): boolean {
    for (const { timer } of this.#pending.values()) if (timer !== undefined) return true;
    return false;
  }

  /** Registers a request and resolves with its response. Rejects with a `TimeoutError` after `timeoutMs`. */
  add(requestId: Int64, what: string, timeoutMs: number, onQueued?: () => void): Promise<Command> {
    const answer = Promise.withResolvers<Command>();
    const timer = new TimeLimit(this.#clock, timeoutMs, () => {
      this.#onTimeout();
      this.reject(requestId, new TimeoutError(`${what}: no response within ${timeoutMs} ms`));
    }).start();
    this.#pending.set(requestId, { what, answer, onQueued, timer });
    return answer.promise;
  }

  /** Removes the time limit of a request. */
  waitOn(requestId: Int64): void {
    const request = this.#pending.get(requestId);
    request?.timer?.cancel();
    if (request !== undefined) request.timer = undefined;
    request?.onQueued?.();
  }

  /**
   * Resolves the request that a response belongs to. Returns false if no such request is waiting, for example after a
   * timeout.
   */
  resolve(requestId: Int64, command: Command): boolean {
    const request = this.#take(requestId);
    request?.answer.resolve(command);
    return request !== undefined;
  }

  reject(requestId: Int64, error: PulsarError): boolean {
    const request = this.#take(requestId);
    if (request === undefined) return false;
    request.answer.reject(error instanceof ServerResponseError ? error.about(request.what) : error);
    return true;
  }

  rejectAll(error: PulsarError): void {
    for (const requestId of [...this.#pending.keys()]) this.reject(requestId, error);
  }

  #take(requestId: Int64): PendingRequest | undefined {
    const request = this.#pending.get(requestId);
    if (request === undefined) return undefined;
    this.#pending.delete(requestId);
    request.timer?.cancel();
    return request;
  }
}
