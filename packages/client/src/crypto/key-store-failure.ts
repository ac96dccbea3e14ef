import { InvalidConfigurationError } from "../errors/errors.ts";
import { FinalError } from "../errors/final-error.ts";
import { findInCauses, isConnectionFailure, outageOf, suggestsOutage, wordsOf } from "../errors/outage.ts";

const MISSING =
  /\b(404|ENOENT)\b|not.?found|not exist|\b(no|unknown|missing)( such| private| public)? key(?![ -]?(store|serv|vault|manag))|\bkey\b[^:,;]{0,80}(deleted|destroyed|revoked)/i;

/** What an error of a key reader says about its store. */
export type KeyStoreFailure = "unavailable" | "unclear" | "missing";

/** Key readers throw both for a key that they lack and for a store that is down, so the words of the error count too. */
export function keyStoreFailureOf(thrown: unknown, keyName: string): KeyStoreFailure {
  const read = (error: object): KeyStoreFailure | undefined => {
    if (error instanceof FinalError || error instanceof InvalidConfigurationError) return "missing";
    if (outageOf(error) !== undefined || isConnectionFailure(error)) return "unavailable";
    const whole = wordsOf(error);
    const text = suggestsOutage(keyName) || MISSING.test(keyName) ? whole.replaceAll(keyName, "") : whole;
    if (suggestsOutage(text)) return "unavailable";
    return MISSING.test(text) ? "missing" : undefined;
  };
  return findInCauses(thrown, read) ?? "unclear";
}
