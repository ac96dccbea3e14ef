import { type Span, SpanStatusCode } from "@opentelemetry/api";
import type { ErrorReport } from "../kit/error-report.ts";
import type { MessagePlace } from "../observability/telemetry.ts";
import { recordError } from "./operation.ts";

/** The `error.type` for each way in which an attempt ends, unless its handler has thrown. */
const ERROR_TYPES = {
  acknowledged: undefined,
  returned: undefined,
  "delivered again": "Redelivered",
  "never acknowledged": "NeverAcknowledged",
  "negatively acknowledged": "NegativelyAcknowledged",
  "the consumer was closed": "ConsumerClosed",
  "timed out": "AckTimeout",
  "the transaction was aborted": "TransactionAborted",
} as const;

export type Ending = keyof typeof ERROR_TYPES;

/** Receives the results of attempts. */
export interface AttemptMetrics {
  monotonicMs(): number;
  onCalled(durationMs: number, errorType: string | undefined): void;
  onFailed(errorType: string): void;
}

/** One attempt to process a message. It ends once it has an outcome, and its handler has returned or failed. */
export class TracedAttempt {
  readonly place: MessagePlace;
  readonly span: Span | undefined;
  readonly #metrics: AttemptMetrics;
  /** Set while the handler runs. */
  #calledMs: number | undefined;
  #errorType: string | undefined;
  #ending: Ending | undefined;

  constructor(place: MessagePlace, span: Span | undefined, metrics: AttemptMetrics) {
    this.place = place;
    this.span = span;
    this.#metrics = metrics;
  }

  /** Whether the attempt has yet to learn of an error of its handler. */
  get canFail(): boolean {
    return this.#calledMs !== undefined || (this.#ending === undefined && this.#errorType === undefined);
  }

  onCalled(): void {
    this.#calledMs = this.#metrics.monotonicMs();
  }

  onReturned(): void {
    if (this.#calledMs === undefined) return;
    this.#metrics.onCalled(this.#metrics.monotonicMs() - this.#calledMs, this.#errorType);
    this.#calledMs = undefined;
    if (this.#ending !== undefined) this.span?.end();
  }

  fail(error: ErrorReport): void {
    const type = recordError(this.span, error);
    if (this.#errorType === undefined) this.#metrics.onFailed(type);
    this.#errorType = type;
    this.onReturned();
  }

  settle(ending: Ending): void {
    const { span } = this;
    const type = ERROR_TYPES[ending];
    this.#ending = ending;
    span?.setAttribute("messaging.pulsar.acknowledgment.type", ending);
    if (type !== undefined && this.#errorType === undefined) {
      this.#errorType = type;
      span?.setAttribute("error.type", type);
      span?.setStatus({ code: SpanStatusCode.ERROR, message: ending });
      this.#metrics.onFailed(type);
    }
    if (this.#calledMs === undefined) span?.end();
    // Do not wait for a handler that has lost its message, because it may never return.
    else if (type !== undefined && ending !== "negatively acknowledged") this.onReturned();
  }
}
