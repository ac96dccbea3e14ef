import type { Clock } from "@pulsewire/runtime";
import { InvalidConfigurationError } from "../errors/errors.ts";
import { FinalError } from "../errors/final-error.ts";
import { findInCauses, isConnectionFailure, outageOf, suggestsOutage, wordsOf } from "../errors/outage.ts";

const MISSING =
  /\b(404|ENOENT)\b|(?<!\bE)not.?found|not exist|\b(no|unknown|missing)( such| private| public)? key(?![ -]?(store|serv|vault|manag))|\bkey\b[^:,;]{0,80}(deleted|destroyed|revoked)/i;
/** The codes `DEADLINE_EXCEEDED` and `UNAVAILABLE` of gRPC. */
const GRPC_OUTAGES: readonly unknown[] = [4, 14];
/** Time in ms for which the message of an error is enough to wait for a key. */
const SUSPECTED_MS_MAX = 300_000;

/** What an error of a key reader says about its store. */
export type KeyStoreFailure = "unavailable" | "unclear" | "missing";

/**
 * Classifies the errors of key readers, which throw both for a key that they lack and for a store that is down.
 *
 * The class, code and status of an error and its causes decide first. Then its text does, without paths and URLs: a
 * quoted code counts as that code, and "not found" means a missing key. Words such as "unavailable" are weak evidence, so
 * they mean an outage only for `SUSPECTED_MS_MAX`.
 */
export class KeyStoreFailures {
  readonly #clock: Clock;
  /** The keys whose errors have suggested an outage, from the least to the most recent. */
  readonly #suspected = new Map<string, { readonly sinceMs: number; readonly latestMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Classifies an error. Its message counts only if class, code and status say nothing. `id` identifies the key. */
  onFailure(id: string, keyName: string, thrown: unknown): KeyStoreFailure {
    const guess = (error: object): KeyStoreFailure | undefined => {
      const message = messageOf(error, keyName);
      // A wrapper can quote the code of its cause.
      if (isConnectionFailure({ message })) return "unavailable";
      if (suggestsOutage(message) && this.#suspectedMs(id) < SUSPECTED_MS_MAX) return "unavailable";
      return MISSING.test(message) ? "missing" : undefined;
    };
    return findInCauses(thrown, statedBy) ?? findInCauses(thrown, guess) ?? "unclear";
  }

  onSuccess(id: string): void {
    this.#suspected.delete(id);
  }

  /** Records a suspicion, and returns how long it has lasted. */
  #suspectedMs(id: string): number {
    const nowMs = this.#clock.monotonicMs();
    for (const [other, { latestMs }] of this.#suspected) {
      if (nowMs - latestMs < SUSPECTED_MS_MAX) break;
      this.#suspected.delete(other);
    }
    const sinceMs = this.#suspected.get(id)?.sinceMs ?? nowMs;
    this.#suspected.delete(id);
    this.#suspected.set(id, { sinceMs, latestMs: nowMs });
    return nowMs - sinceMs;
  }
}

/** Returns whether an error suggests an outage, and has no class, code or status that could tell. */
export function soundsLikeOutage(thrown: unknown, keyName: string): boolean {
  if (findInCauses(thrown, statedBy) !== undefined) return false;
  const read = (error: object): boolean | undefined => {
    const message = messageOf(error, keyName);
    return suggestsOutage(message) || (MISSING.test(message) ? false : undefined);
  };
  return findInCauses(thrown, read) === true;
}

/** Returns what the class, the code or the status of an error says. */
function statedBy(error: object): KeyStoreFailure | undefined {
  if (error instanceof FinalError || error instanceof InvalidConfigurationError) return "missing";
  const { code, syscall, message } = error as Record<string, unknown>;
  // The Unix socket of a stopped store fails with ENOENT.
  if (outageOf(error) !== undefined || isConnectionFailure({ code }) || syscall === "connect") return "unavailable";
  if (GRPC_OUTAGES.includes(code)) return "unavailable";
  const facts = wordsOf(error).slice(0, -` ${message ?? ""}`.length);
  if (MISSING.test(facts)) return "missing";
  // A class such as `ConnectError` is named after its library.
  return suggestsOutage(facts.replace(/connect(?!ion)/gi, "")) ? "unavailable" : undefined;
}

/** Returns the text of an error without paths, URLs and the name of the key. */
function messageOf(error: object, keyName: string): string {
  const text = wordsOf(error).replace(/[^\s"',]+/g, (word) => (/[/\\]/.test(word) ? "" : word));
  return suggestsOutage(keyName) || MISSING.test(keyName) ? text.replaceAll(keyName, "") : text;
}
