import { findInCauses, isConnectionFailure, suggestsOutage, wordsOf } from "../../errors/outage.ts";
import { orderKeyOf } from "../../messages/message.ts";
import { RecentMap } from "../partition/acknowledging/recent-map.ts";
import type { ReceivedMessage } from "../partition/entries/received-message.ts";
import { originOf } from "../subscription/letters/letter.ts";
import type { Excuse } from "./loan.ts";

/** The number of different messages whose failures in a row are an outage. */
export const OUTAGE_MESSAGES = 10;
/** The number that is enough once one of them has failed again. */
const REPEATING_MESSAGES = 6;
/** The number of keys that is then enough, if `OUTAGE_MESSAGES` more wait. */
const REPEATING_KEYS = 3;
const REMEMBERED_MAX = 10_000;

/** A call of the application's code for a message. */
export interface NumberedCall {
  readonly message: ReceivedMessage;
  /** 1 for the first attempt. */
  readonly attempt: number;
  /** Whether the message has failed before, also in an outage. */
  readonly isRetry: boolean;
  /** Counts the calls of its workers. */
  readonly serial: number;
}

/** What the workers have to do. */
export interface Workload {
  /** The serial number of the latest call. */
  readonly started: number;
  readonly waiting: number;
  readonly isInOutage: boolean;
  /** Whether no other message is going to start. */
  readonly isEnding: boolean;
  /** Returns the messages that could start next, and optionally those in progress. */
  others(withRunning: boolean): Iterable<ReceivedMessage>;
}

/**
 * Tells an outage from poison messages by the pattern of failures. A message is to blame for its failures once a later
 * call has succeeded. Its retries then say nothing about an outage, even if no other message is left.
 */
export class CircuitBreaker {
  readonly #concurrency: number;
  /** For the first and the latest failure of each message, the serial number above which a success is a later one. */
  #failed = new RecentMap<{ readonly first: number; readonly latest: number }>(REMEMBERED_MAX);
  /** The keys of the messages that have failed since the latest success, without those that are to blame. */
  readonly #failing = new Map<string, string>();
  /** The serial numbers of the latest calls in which a message has failed for the first time. */
  readonly #firstFailures: number[] = [];
  #succeeded = 0;
  /** The serial number at the latest failure in an outage, until one of its messages succeeds. Otherwise 0. */
  #outageAt = 0;

  constructor(concurrency: number) {
    this.#concurrency = concurrency;
  }

  onSuccess(call: NumberedCall): void {
    const { serial } = call;
    // The outage was real, so its failures prove nothing against their messages if it returns.
    if (this.#outageAt > 0 && call.isRetry) {
      this.#outageAt = 0;
      this.#failed = new RecentMap(REMEMBERED_MAX);
    }
    if (serial > this.#succeeded) this.#succeeded = serial;
    if (this.#failing.size > 0) this.#failing.clear();
  }

  /** Records a failure. Returns why it does not count, if that is so. */
  onFailure(call: NumberedCall, error: unknown, workload: Workload): Excuse | undefined {
    const excuse = this.#judge(call, error, workload);
    if (excuse === "outage" || workload.isInOutage) this.#outageAt = workload.started;
    return excuse;
  }

  #judge({ message, serial, attempt }: NumberedCall, error: unknown, workload: Workload): Excuse | undefined {
    const failing = this.#failing;
    const id = originOf(message);
    const known = this.#failed.get(id);
    // A call beside this one can have succeeded just before an outage. Many such calls mean that this one hung alone.
    const latest = Math.min(workload.started, serial + 2 * this.#concurrency);
    const first = known?.first ?? latest;
    this.#failed.set(id, { first, latest });
    if (known === undefined && this.#firstFailures.push(serial) > REPEATING_MESSAGES) this.#firstFailures.shift();
    const isRelapse = first <= this.#outageAt && isConnectionFailure(error);
    if ((this.#succeeded <= first || isRelapse) && failing.size < OUTAGE_MESSAGES)
      failing.set(id, orderKeyOf(message) ?? id);
    if (failing.size >= (workload.isInOutage ? 2 : OUTAGE_MESSAGES)) return "outage";
    if (known === undefined && attempt === 1) return undefined;
    const isAmongSuccesses = this.#succeeded > (known?.latest ?? latest);
    if (failing.size >= REPEATING_MESSAGES || (!isAmongSuccesses && this.#isEnough(error, workload))) return "outage";
    // A call from before an outage can succeed in it and empty `failing`, so the order of the starts counts too.
    const inRow = this.#firstFailures.filter((started) => started > this.#succeeded).length;
    if (this.#succeeded <= first && inRow === REPEATING_MESSAGES) return "outage";
    const { deadLetterPolicy, retryPolicy } = message.entry.owner.options;
    const isLast = attempt > ((deadLetterPolicy ?? retryPolicy)?.maxRedeliverCount ?? attempt);
    const isDoubtful = !isAmongSuccesses || failing.size >= REPEATING_KEYS;
    if (!isLast || !isDoubtful) return undefined;
    if (workload.isEnding) return "outage";
    return this.#hasUntried(workload) ? "undecided" : undefined;
  }

  /** Returns whether the failures are an outage, given that one message has failed again. */
  #isEnough(error: unknown, { waiting }: Workload): boolean {
    const { size } = this.#failing;
    if (size > 0 && isConnectionFailure(error)) return true;
    // If each key begins with poison, no other message could end the pause.
    if (!findInCauses(error, (cause) => suggestsOutage(wordsOf(cause)) || undefined)) return false;
    return new Set(this.#failing.values()).size >= REPEATING_KEYS && waiting - size >= OUTAGE_MESSAGES;
  }

  #hasUntried({ others }: Workload): boolean {
    // A call can hang for ever, so a message that is known to be at fault does not wait for one.
    for (const message of others(this.#failing.size > 0))
      if (this.#failed.get(originOf(message)) === undefined) return true;
    return false;
  }
}
