import { BoundedMap, type LogLimiter, type LogLine } from "@pulsewire/runtime";
import type { ErrorReport } from "../kit/error-report.ts";
import { keyText } from "../kit/redaction.ts";
import type { Message } from "../messages/message.ts";

/** Number of failed messages whose errors are kept for the lines about their dead letters. */
const REMEMBERED_MAX = 1000;

type FailureEvent = "failure" | "deadLetter" | "warning";
type Limit = Pick<LogLine, "level" | "burst">;

export const FAILURE_LINES: Limit = { level: "error", burst: 10 };

const EVENTS: Readonly<Record<FailureEvent, Limit>> = {
  failure: FAILURE_LINES,
  deadLetter: { level: "error", burst: 20 },
  warning: { level: "warn", burst: 3 },
};

/** The message that a line is about. */
export interface Subject {
  readonly message: Message<unknown>;
  readonly subscription: string;
  readonly attempt: number | undefined;
  readonly inTrace: LogLine["inTrace"];
}

/** Logs the failed messages of one client. */
export class FailureLog {
  readonly #limiter: LogLimiter;
  readonly #latest = new BoundedMap<ErrorReport>(REMEMBERED_MAX);
  /** The errors whose stacks are in the log. */
  readonly #logged = new WeakSet<ErrorReport>();

  constructor(limiter: LogLimiter) {
    this.#limiter = limiter;
  }

  /** Logs `what` has happened, followed by the error, the subject, what happens `next`, and the stack if it is new. */
  write(event: FailureEvent, what: string, error: ErrorReport, subject: Subject, next = ""): void {
    const { message, subscription, attempt, inTrace } = subject;
    // A binary key can be a part of the value.
    const key = message.hasBase64EncodedKey ? undefined : message.key;
    const facts = [
      attempt && `attempt ${attempt}`,
      subscription && `subscription ${subscription}`,
      key && `key ${keyText(key)}`,
    ];
    const isLogged = this.#limiter.write({
      ...EVENTS[event],
      series: `${event} ${subscription} ${error.origin}`,
      variant: `${message.topic} ${error.summary}`,
      text: `${what}: ${error.headline} (${facts.filter(Boolean).join(", ")})${next}`,
      error: this.#logged.has(error) ? { details: error.causes } : error,
      inTrace,
      name: event === "deadLetter" ? message.messageId.toString() : undefined,
    });
    if (isLogged) this.#logged.add(error);
  }

  remember(subject: Subject, error: ErrorReport): void {
    this.#latest.set(idOf(subject), error);
  }

  /** Returns the error of a recent attempt. */
  recall(subject: Subject): ErrorReport | undefined {
    return this.#latest.get(idOf(subject));
  }
}

function idOf({ message, subscription, attempt }: Subject): string {
  return `${message.topic} ${subscription} ${message.messageId} ${attempt}`;
}
