import type { CoordinatedTransaction, TransactionOutcome } from "../../../coordinators/coordinated-transaction.ts";
import { takenBackError } from "../../../coordinators/transaction-checks.ts";
import { type PulsarError, toPulsarError } from "../../../errors/errors.ts";
import { TransactionAcks } from "../../partition/acknowledging/transaction-acks.ts";
import { type AckPlace, comparePlaces } from "../../partition/entries/places.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { Loan, Pending } from "../loans/loan.ts";
import type { Loans } from "../loans/loans.ts";
import type { FailedMessages } from "./failed-messages.ts";

interface Member {
  readonly place: AckPlace;
  readonly loan: Loan | undefined;
}

/** The messages of one partition that open transactions have acknowledged. They are settled or fail when these end. */
export class TransactionMembers {
  readonly #loans: Loans;
  readonly #failures: FailedMessages;
  readonly #acks: TransactionAcks;
  readonly #members = new WeakMap<CoordinatedTransaction, Loan[]>();

  constructor(loans: Loans, failures: FailedMessages) {
    this.#loans = loans;
    this.#failures = failures;
    this.#acks = new TransactionAcks(loans.partition.acknowledger.wire);
  }

  /** Acknowledges messages as one operation of their transaction. Rejects with the first error. */
  async acknowledgeIn(targets: readonly AckPlace[], pending: Pending): Promise<void> {
    if (targets.length === 0) return;
    const { acknowledger, delivered, topic, options } = this.#loans.partition;
    const { transaction, cumulative } = pending;
    const lentFrom = this.#loans.standings.before.takenBack;
    const members = targets.map((target): Member => {
      const place = delivered.complete(target);
      return { place, loan: this.#join(isDelivery(target) ? target : place, pending) };
    });
    let errors: Map<AckPlace, PulsarError> | undefined;
    try {
      await transaction.acknowledge(topic, options.subscription, async () => {
        errors = await acknowledger.acknowledgeIn(
          this.#acks,
          transaction.id,
          members.map(({ place }) => place),
          cumulative,
        );
        // An acknowledgement from before a lost attachment counts as rejected, even if it has succeeded:
        // 1. This consumer sends the acknowledgement, and loses its attachment.
        // 2. The broker gives the messages to another consumer, which acknowledges them in its own transaction.
        // 3. Pulsar may accept both acknowledgements, and both transactions would commit a result.
        const takenBack = this.#loans.standings.before.takenBack === lentFrom ? undefined : takenBackError(topic);
        for (const { place, loan } of members) {
          if (errors.has(place)) continue;
          if (takenBack !== undefined) {
            if (loan !== undefined) loan.detail ??= { isFinal: false, isOutage: true, reason: undefined };
            errors.set(place, takenBack);
          } else if (cumulative) this.#coveredBy(transaction, place);
          else this.#loans.settle(place);
        }
        const [first] = errors.values();
        if (first !== undefined) throw first;
      });
    } catch (failure) {
      for (const member of members) {
        const error = errors === undefined ? toPulsarError(failure) : errors.get(member.place);
        if (error !== undefined) this.#onRefused(member, pending, error);
      }
      throw failure;
    }
  }

  #onRefused({ place, loan }: Member, pending: Pending, error: PulsarError): void {
    const { transaction, cumulative, rewinds } = pending;
    if (loan?.stage !== "transaction" || loan.pending?.transaction !== transaction) return;
    // An earlier transaction commits, but its answer is lost, so the message gets another attempt. The broker then rejects
    // the second acknowledgement as "already acked". The message is done, and further attempts would fail in the same way.
    const isGone = !cumulative && /already acked/.test(error.message);
    // An operator can have skipped only the first chunks.
    if (isGone && place.chunks !== undefined) this.#loans.partition.acknowledger.repeat(place);
    if (isGone) this.#loans.acknowledged(place, loan);
    else this.#failures.retry(this.#undo(loan, rewinds ? pending : { ...pending, cause: "negative" }, "unknown"));
  }

  /** Moves a message into a transaction. Returns `undefined` if its state does not depend on this transaction. */
  #join(target: AckPlace, pending: Pending): Loan | undefined {
    const loans = this.#loans;
    const found = loans.find(target);
    const { transaction } = pending;
    if (found?.stage === "transaction" || (found?.stage === "forwarding" && found.managed !== transaction))
      return undefined;
    if (found === undefined && !pending.rewinds && !loans.table.isUnsettled(target)) return undefined;
    const loan = found ?? loans.open(target, "application");
    if (found === undefined && isDelivery(target)) loan.generation = target.entry.generation;
    if (!this.#members.has(transaction) && transaction.state === "OPEN") {
      const lentFrom = this.#loans.standings.before.takenBack;
      this.#members.set(transaction, []);
      transaction.onEnd((outcome) => this.#onEnd(transaction, outcome, lentFrom));
    }
    this.#members.get(transaction)?.push(loan);
    loans.unqueue(loan);
    loan.pending = pending;
    // The broker can have repeated the message during the attempt, for example after a reconnection. If the transaction
    // aborts later, that earlier delivery must not be taken for the one that the abort causes, so the loan forgets it here.
    if (isDelivery(loan.place)) loan.link(loan.place);
    loans.enter(loan, "transaction");
    return loan;
  }

  /** Records a transaction's cumulative acknowledgement, which now stands for the earlier messages. */
  #coveredBy(transaction: CoordinatedTransaction, place: AckPlace): void {
    this.#loans.table.settleUpTo(place);
    for (const loan of this.#loans.table.all()) {
      const { stage, pending, attempt } = loan;
      const isReplaced = stage === "transaction" && pending?.transaction === transaction && pending.cumulative;
      const isIdle = attempt === undefined && (stage === "application" || isReplaced);
      if (!isIdle || comparePlaces(loan.place, place) >= 0) continue;
      loan.awaitsOutcome = false;
      this.#loans.leaveToApplication(loan);
    }
    this.#loans.parts.onSettled();
  }

  /** `lentFrom` is that of the transaction's first acknowledgement. */
  #onEnd(transaction: CoordinatedTransaction, outcome: TransactionOutcome, lentFrom: number): void {
    const { acknowledger } = this.#loans.partition;
    const due: Loan[] = [];
    for (const loan of this.#members.get(transaction)?.splice(0) ?? []) {
      const { stage, pending, place } = loan;
      if (stage !== "transaction" || pending?.transaction !== transaction) continue;
      if (outcome !== "committed") {
        due.push(...this.#undo(loan, pending, outcome));
        continue;
      }
      // When Pulsar loads a topic, it forgets all acknowledgements of a request if one of their messages has expired.
      if (!pending.cumulative && lentFrom !== this.#loans.standings.before.takenBack) acknowledger.repeat(place);
      else acknowledger.onCommitted(place, pending.cumulative);
      if (pending.cumulative) this.#loans.acknowledgedUpTo(place);
      else this.#loans.acknowledged(place, loan);
    }
    this.#failures.retry(due);
  }

  /** Fails a message that its transaction has not acknowledged. A running handler can still decide about it. */
  #undo(loan: Loan, pending: Pending, outcome: TransactionOutcome): Loan[] {
    const loans = this.#loans;
    loan.pending = pending;
    if (pending.rewinds && loans.canRedeliver) {
      // The consumer accepts no further entries until it has requested all unacknowledged messages again. Otherwise:
      // 1. A transaction acknowledges up to this message, and aborts.
      // 2. The application receives a later message, and acknowledges it cumulatively.
      // 3. That includes this message and those before it, whose work has been undone.
      loans.rewinding.add(loan);
      loans.partition.redelivery.suspend();
    } else if (!loan.isRepeated && outcome === "unknown") {
      // If the commit may have succeeded, only the broker knows whether the message needs another attempt.
      if (loan.processor?.keepsFailed !== true) loan.message = undefined;
    } else if (!loan.isRepeated && (loans.isShared || loan.message === undefined)) {
      // After an abort, the broker delivers it to any consumer. With only one, the copy keeps its place in the queue.
      loan.generation = undefined;
    }
    if (loan.attempt === undefined) return this.#failures.fail(loan, pending.cause);
    loans.unsettle(loan.place);
    loans.enter(loan, "aborted");
    return [];
  }
}

/** Replaces `instanceof`, because a transaction of another copy of the package brings that copy's `TransactionMembers`. */
function isDelivery(place: AckPlace): place is ReceivedMessage {
  return "entry" in place;
}
