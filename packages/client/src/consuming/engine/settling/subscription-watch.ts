import type { Timer } from "@pulsewire/runtime";
import { keyText } from "../../../kit/redaction.ts";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import type { BlockedKey } from "../../../observability/blocked-key.ts";
import { compareEntries } from "../../partition/entries/places.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import { remainingDelayMs } from "../../subscription/letters/letter.ts";
import { hasLaneKey } from "../../subscription/letters/returned-letter.ts";
import type { Loan } from "../loans/loan.ts";
import type { Loans } from "../loans/loans.ts";

const INTERVAL_MS = 2000;
/** Maximum number of blocked keys to report for a partition. */
const KEYS_MAX = 10;
/** Number of open messages from which the consumer asks whether the broker's limit explains a silence. */
const SUSPECT_MESSAGES = 20;
/** Number of remembered failures from which the consumer asks which of them other consumers have finished. */
const HISTORY_CHECKED = 1000;

/** A failed message, and the number of messages with its key. */
interface FailingKey {
  readonly key: string;
  readonly loan: Loan;
  readonly messages: number;
}

/**
 * Asks the broker for the position of the subscription while failed messages wait in this client. The broker does not
 * report that an operator has skipped them, that they have expired, or that it has stopped to deliver because of them.
 */
export class SubscriptionWatch {
  readonly #loans: Loans;
  /** Set until the next check has ended. */
  #timer: Timer | undefined;
  #timerDueMs = 0;
  /** The subscription no longer has the entries after `after`, up to and including `upTo`. */
  #removed: { readonly after: ChunkPlace | undefined; readonly upTo: ChunkPlace } | undefined;
  /** What the broker has done since the previous check. `stopped`: it holds back messages because of its limit. */
  #flow: "delivered" | "quiet" | "stopped" = "quiet";
  /** The failed messages whose keys are reported as stalls. */
  #reported: Loan[] = [];

  constructor(loans: Loans) {
    this.#loans = loans;
  }

  onDelivered(): void {
    this.#flow = "delivered";
  }

  onWaiting({ message }: Loan): void {
    const { history, partition } = this.#loans;
    const needsStart = partition.options.readCompacted && this.#removed === undefined;
    const isMany = history.failedCount >= HISTORY_CHECKED || partition.memory.roomBytes <= 0;
    if (message !== undefined || isMany) this.#checkIn(needsStart ? 0 : INTERVAL_MS);
  }

  /** Called when the broker starts again, possibly at an earlier position. */
  reset(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#removed = undefined;
    this.#flow = "quiet";
  }

  isRemoved(entry: ChunkPlace): boolean {
    const { after, upTo } = this.#removed ?? {};
    return upTo !== undefined && compareEntries(entry, upTo) <= 0 && (!after || compareEntries(entry, after) > 0);
  }

  /** Returns the failing keys with the most waiting messages, if the partition receives no more messages. */
  blockedKeys(): BlockedKey[] {
    const { topic, options } = this.#loans.partition;
    if (!this.#isFull) return [];
    const { subscription } = options;
    return this.#failingKeys().map(({ key, messages }) => ({ topic, subscription, key, messages }));
  }

  /** Returns the failing keys with the most waiting messages. */
  #failingKeys(): FailingKey[] {
    const counts = new Map<string, number>();
    const failing = new Map<string, Loan>();
    for (const loan of this.#loans.table.all()) {
      const { processor, failure } = loan;
      // In an outage, no key is the cause.
      if (processor?.orderedByKey !== true || processor.outage.isOn) continue;
      const key = keyOf(loan);
      if (key === undefined) continue;
      counts.set(key, (counts.get(key) ?? 0) + 1);
      // After an outage, a message can wait for a worker for some time.
      if (failure !== undefined && !loan.detail?.isOutage && !failing.has(key)) failing.set(key, loan);
    }
    const keys = Array.from(failing, ([key, loan]) => ({ key, loan, messages: counts.get(key) ?? 0 }));
    return keys.sort((a, b) => b.messages - a.messages).slice(0, KEYS_MAX);
  }

  /** Whether a limit is reached, and mostly by failed messages and those behind them. A backlog also reaches limits. */
  get #isFull(): boolean {
    const { table, partition, heldBytes, scheduled } = this.#loans;
    const { roomBytes, usedBytes } = partition.memory;
    if (heldBytes === 0 || (this.#flow !== "stopped" && roomBytes > 0)) return false;
    const all = table.all();
    if (all.some(({ processor }) => processor?.outage.isOn)) return false;
    const hasFailed = (loan: Loan): boolean => loan.failures > 0 || loan.awaitsDelay;
    const keys = new Set(all.flatMap((loan) => (hasFailed(loan) && !scheduled.has(loan) ? (keyOf(loan) ?? []) : [])));
    const stuck = all.filter((loan) => hasFailed(loan) || keys.has(keyOf(loan) as string));
    return roomBytes > 0
      ? stuck.length > all.length / 2
      : stuck.reduce((sum, { bytes }) => sum + bytes, 0) > usedBytes / 2;
  }

  #checkIn(delayMs: number): void {
    const { clock } = this.#loans.parts.context.runtime;
    const dueMs = clock.monotonicMs() + delayMs;
    if (this.#timer !== undefined && this.#timerDueMs <= dueMs + INTERVAL_MS) return;
    this.#timer?.cancel();
    this.#timerDueMs = dueMs;
    this.#timer = clock.setTimer(delayMs, () => void this.#check(), { recurring: delayMs > 0 });
  }

  async #check(): Promise<void> {
    const { partition, table, comesAgain, scheduled } = this.#loans;
    const timer = this.#timer;
    const position = comesAgain ? await partition.position() : undefined;
    const isSilent = this.#flow !== "delivered" && position?.hasMore === true && table.all().length >= SUSPECT_MESSAGES;
    // The later messages can also be delayed, or belong to other consumers.
    const isBlocked = isSilent && this.#timer === timer && (await partition.isBlocked());
    if (this.#timer !== timer) return;
    this.#timer = undefined;
    this.#flow = isBlocked ? "stopped" : "quiet";
    if (position?.markDelete !== undefined) this.#release(position.markDelete);
    this.#reportKeys();
    this.#reportFull();
    const isCopy = (loan: Loan): boolean => loan.message !== undefined && (loan.awaitsDelay || loan.stage === "ready");
    // A message that waits for hours needs a check only shortly before it starts, unless it keeps others out.
    const nowMs = this.#loans.parts.context.runtime.clock.now();
    const quietMs = (loan: Loan): number =>
      scheduled.has(loan) && partition.memory.roomBytes > 0
        ? remainingDelayMs(loan.message as ReceivedMessage, nowMs)
        : 0;
    const nextMs = table
      .all()
      .reduce((ms, loan) => (isCopy(loan) ? Math.min(ms, quietMs(loan)) : ms), Number.POSITIVE_INFINITY);
    if (Number.isFinite(nextMs)) this.#checkIn(Math.max(INTERVAL_MS, nextMs - INTERVAL_MS));
  }

  #release(upTo: ChunkPlace): void {
    const loans = this.#loans;
    // The broker also delivers compacted messages from before the position of the subscription.
    const after = loans.partition.options.readCompacted ? (this.#removed?.after ?? upTo) : undefined;
    this.#removed = { after, upTo };
    loans.releaseHeld(({ place }) => this.isRemoved(place));
    loans.partition.skipped(loans.releaseQueued((message) => this.isRemoved(message)));
    loans.history.forgetUpTo(upTo);
  }

  #reportKeys(): void {
    const { stalls } = this.#loans.parts.context;
    const { topic, options } = this.#loans.partition;
    const failing = this.#failingKeys().filter(({ messages }) => messages > 1);
    const before = this.#reported;
    this.#reported = failing.map(({ loan }) => loan);
    // Without dead letters, the wait can last for ever, so the default logger has to show it.
    const isEndless = options.deadLetterPolicy === undefined;
    const remedy = isEndless ? "; if it can never succeed, set deadLetterPolicy to let them go on" : "";
    for (const { key, loan, messages } of failing) {
      const reason = `${loan.message?.messageId} has failed in attempt ${loan.failures}, and holds back ${messages - 1} more of its key ${keyText(key)}${remedy}`;
      const lasts = (): boolean => !loan.isOver && loan.processor?.outage.isOn !== true;
      stalls.report(loan, {
        kind: "failingKey",
        topic,
        subscription: options.subscription,
        key,
        reason,
        lasts,
        level: isEndless ? "aloud" : "info",
      });
    }
    for (const loan of before) if (!this.#reported.includes(loan)) stalls.forget(loan);
  }

  #reportFull(): void {
    const { stalls } = this.#loans.parts.context;
    const lasts = (): boolean => this.#isFull;
    if (!lasts()) return void stalls.forget(this);
    const { topic, options } = this.#loans.partition;
    const { subscription } = options;
    const { table, scheduled } = this.#loans;
    const scheduledBytes = table.all().reduce((sum, loan) => sum + (scheduled.has(loan) ? loan.bytes : 0), 0);
    if (scheduledBytes > this.#loans.heldBytes / 2) {
      const reason =
        `the consumer of ${subscription} receives no new messages, because delayed ones fill its part of memoryLimitBytes. ` +
        'Set type: "Shared" or "Key_Shared" to let the broker keep them, or type: "Exclusive" to get them at once';
      return void stalls.report(this, { kind: "full", topic, subscription, reason, lasts, isUnready: () => true });
    }
    const blocked = this.blockedKeys();
    const keys = blocked.map(({ key, messages }) => `${keyText(key)} (${messages})`);
    const cause = keys.length > 0 ? `messages wait behind failing keys: ${keys.join(", ")}` : "failed messages wait";
    const reason =
      `the consumer of ${subscription} has received no new messages while ${cause}. ` +
      "These count toward memoryLimitBytes and the broker's limit of unacknowledged messages. " +
      "Fix the handler, or skip the failing messages";
    stalls.report(this, {
      kind: "full",
      topic,
      subscription,
      ...(blocked[0] && { key: blocked[0].key }),
      reason,
      lasts,
    });
  }
}

function keyOf({ message }: Loan): string | undefined {
  if (message === undefined || !hasLaneKey(message)) return undefined;
  return message.orderingKey ? new TextDecoder().decode(message.orderingKey) : message.key;
}
