import type { HandlerContext } from "../consuming/options/run-options.ts";

/**
 * The attempt at one request. It is aborted with the consumer's attempt, unless it is detached, and also ends with the
 * time limit of the caller. An `AbortSignal` is slow to create, so only a handler that asks gets one.
 */
export class RequestAttempt implements HandlerContext {
  readonly attempt: number;
  readonly isLastAttempt: boolean;
  /** Called once when the attempt expires or is aborted. */
  onStopped: ((reason: unknown) => void) | undefined;
  #state: "running" | "expired" | "aborted" = "running";
  #reason: unknown;
  #controller: AbortController | undefined;
  #source: AbortSignal | undefined;

  constructor({ attempt, isLastAttempt, signal }: HandlerContext) {
    this.attempt = attempt;
    this.isLastAttempt = isLastAttempt;
    this.#source = signal;
    signal.addEventListener("abort", () => this.#source && this.abort(signal.reason));
  }

  /** An abort also replaces `expired`. */
  get state(): "running" | "expired" | "aborted" {
    return this.#state;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#state !== "running") this.#controller.abort(this.#reason);
    return this.#controller.signal;
  }

  /** Stops following the consumer's attempt. Returns false if that one is already aborted. */
  detach(): boolean {
    if (this.#source?.aborted) return false;
    this.#source = undefined;
    return true;
  }

  expire(reason: unknown): void {
    if (this.#state === "running") this.#stop("expired", reason);
  }

  abort(reason: unknown): void {
    if (this.#state === "running") this.#stop("aborted", reason);
    else this.#state = "aborted";
  }

  throwIfStopped(): void {
    if (this.#state !== "running") throw this.#reason;
  }

  #stop(state: "expired" | "aborted", reason: unknown): void {
    this.#state = state;
    this.#reason = reason;
    this.onStopped?.(reason);
    this.#controller?.abort(reason);
  }
}
