import { InvalidConfigurationError } from "../errors/errors.ts";
import { FinalError } from "../errors/final-error.ts";
import { findInCauses, isConnectionFailure, troubleOf } from "../errors/trouble.ts";

const UNAVAILABLE = /\b(50[0234]|429|down|ENOTFOUND)\b|unavailable|unreachable|timed? ?out|throttl/i;
const MISSING =
  /\b(404|ENOENT)\b|not.?found|not exist|\b(no|unknown|missing)( such| private| public)? key(?![ -]?(store|serv|vault|manag))|deleted|destroyed|revoked/i;

/** What an error of a key reader says about its store. */
export type KeyStoreFailure = "unavailable" | "unclear" | "missing";

/** Key readers throw both for a key that they lack and for a store that is down, so the words of the error count too. */
export function keyStoreFailureOf(thrown: unknown, keyName: string): KeyStoreFailure {
  const read = (error: object): KeyStoreFailure | undefined => {
    if (error instanceof FinalError || error instanceof InvalidConfigurationError) return "missing";
    if (troubleOf(error) !== undefined || isConnectionFailure(error)) return "unavailable";
    const { name, code, status, statusCode, message } = error as Record<string, unknown>;
    const whole = [name, code, status, statusCode, message].join(" ");
    const text = UNAVAILABLE.test(keyName) || MISSING.test(keyName) ? whole.replaceAll(keyName, "") : whole;
    if (UNAVAILABLE.test(text)) return "unavailable";
    return MISSING.test(text) ? "missing" : undefined;
  };
  return findInCauses(thrown, read) ?? "unclear";
}
