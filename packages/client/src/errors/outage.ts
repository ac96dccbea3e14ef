// Tells the errors that no message is to blame for from all others.
import { FinalError } from "./final-error.ts";
import { UnavailableError } from "./unavailable-error.ts";

/** Maximum number of causes of an error to look at. They can form a cycle. */
const CAUSES_MAX = 10;
/** A longer `retryAfterMs` is probably a date. */
const RETRY_AFTER_MS_MAX = 86_400_000;
const CONNECTION_CODES =
  /\b(ECONNREFUSED|ECONNRESET|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT|UND_ERR_SOCKET|ConnectionRefused|ConnectFailed|ConnectTimeout)\b/;
const OUTAGE_WORDS =
  /\b(50[0234]|429|down|ENOTFOUND)\b|unavailable|unreachable|connect|timed? ?out|deadline|throttl|fetch failed/i;

/** Why nothing can work now. */
export interface Outage {
  /** Whether waiting cannot help. */
  readonly isPermanent?: boolean;
  readonly retryAfterMs?: number;
}

/** Not a property, because applications compare and print errors. */
const own = new WeakMap<object, Outage>();

/** Marks an error as the client's own trouble, so that it uses no attempt if a handler passes it on. */
export function asOutage<E extends object>(error: E, trouble: Outage = {}): E {
  own.set(error, trouble);
  return error;
}

/** Returns the first result of `read` for anything thrown and its causes. Never throws. */
export function findInCauses<T>(thrown: unknown, read: (error: object) => T | undefined): T | undefined {
  try {
    let error = thrown;
    for (let depth = 0; depth <= CAUSES_MAX && typeof error === "object" && error !== null; depth++) {
      const found = read(error);
      if (found !== undefined) return found;
      error = (error as Error).cause;
    }
  } catch {
    // A getter or a proxy that throws says nothing about the error.
  }
  return undefined;
}

/** Returns the trouble that an error or one of its causes reports. A `FinalError` overrules its causes. */
export function outageOf(thrown: unknown): Outage | undefined {
  const read = (error: object): Outage | null | undefined => {
    if (error instanceof FinalError) return null;
    // `Promise.any` rejects with the errors of all replicas.
    const members: unknown[] = error instanceof AggregateError && error.errors.length > 0 ? error.errors : [error];
    if (!members.every((member) => member instanceof UnavailableError)) return own.get(error);
    const retryAfterMs = members[0]?.retryAfterMs;
    return typeof retryAfterMs === "number" && retryAfterMs > 0 && retryAfterMs <= RETRY_AFTER_MS_MAX
      ? { retryAfterMs }
      : {};
  };
  return findInCauses(thrown, read) ?? undefined;
}

/** Returns whether an error or one of its causes says that another machine cannot be reached. */
export function isConnectionFailure(thrown: unknown): boolean {
  const read = ({ code, message }: { code?: unknown; message?: unknown }): true | undefined =>
    [code, message].some((text) => typeof text === "string" && CONNECTION_CODES.test(text)) || undefined;
  return findInCauses(thrown, read) === true;
}

/** Returns the name, the message, the code and the HTTP status of an error, where common libraries put them. */
export function wordsOf(error: object): string {
  const { name, message, code, response, $metadata } = error as Record<string, unknown>;
  const statuses = [error, response, $metadata]
    .map(Object)
    .flatMap((one) => [one.status, one.statusCode, one.httpStatusCode]);
  return [name, code, ...statuses, message].join(" ");
}

/** Returns whether the words of an error suggest an outage. They decide only where nothing else can. */
export function suggestsOutage(words: string): boolean {
  return OUTAGE_WORDS.test(words);
}
