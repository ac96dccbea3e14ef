import { isConnectionFailure } from "../../errors/trouble.ts";
import { orderKeyOf } from "../../messages/message.ts";
import { RecentMap } from "../partition/acknowledging/recent-map.ts";
import type { ReceivedMessage } from "../partition/entries/received-message.ts";
import { originOf } from "../subscription/letters/letter.ts";

/** The number of different messages whose failures in a row are an outage. */
const MESSAGES = 10;
/** The number that is enough once one of them has failed again. */
const REPEATING_MESSAGES = 6;
/** The number of keys that is then enough, if `MESSAGES` more wait. */
const REPEATING_KEYS = 3;
const REMEMBERED_MAX = 10_000;

/** A call of the application's code for a message. */
export interface NumberedCall {
  readonly message: ReceivedMessage;
  /** 1 for the first attempt. */
  readonly attempt: number;
  /** Counts the calls of its workers. */
  readonly serial: number;
}

/**
 * Tells an outage from poison messages by the pattern of failures. A message is to blame for its failures once a later
 * call has succeeded. Its retries then say nothing about an outage, even if no other message is left.
 */
export class CircuitBreaker {
  readonly #concurrency: number;
  /** For each failed message, the serial number above which a success puts the blame on it. */
  readonly #blamedAfter = new RecentMap<number>(REMEMBERED_MAX);
  /** The keys of the other messages that have failed since the latest success. */
  readonly #failing = new Map<string, string>();
  #succeeded = 0;

  constructor(concurrency: number) {
    this.#concurrency = concurrency;
  }

  onSuccess({ serial }: NumberedCall): void {
    if (serial > this.#succeeded) this.#succeeded = serial;
    if (this.#failing.size > 0) this.#failing.clear();
  }

  /** Records a failure, and returns whether it shows an outage. `workers` has the numbers of started and waiting messages. */
  onFailure(
    call: NumberedCall,
    error: unknown,
    workers: { readonly started: number; readonly waiting: number },
  ): boolean {
    const failing = this.#failing;
    const id = originOf(call.message);
    const known = this.#blamedAfter.get(id);
    // A call beside this one can have succeeded just before an outage. Many such calls mean that this one hung alone.
    const blamedAfter = known ?? Math.min(workers.started, call.serial + 2 * this.#concurrency);
    this.#blamedAfter.set(id, blamedAfter);
    if (this.#succeeded > blamedAfter) return false;
    if (failing.size < MESSAGES) failing.set(id, orderKeyOf(call.message) ?? id);
    if (failing.size >= MESSAGES) return true;
    if (known === undefined && call.attempt === 1) return false;
    if (failing.size >= REPEATING_MESSAGES || isConnectionFailure(error)) return true;
    return new Set(failing.values()).size >= REPEATING_KEYS && workers.waiting - failing.size >= MESSAGES;
  }
}
