import type { CoordinatedTransaction } from "../../../coordinators/coordinated-transaction.ts";
import type { ReconsumeOptions } from "../../options/reconsume-options.ts";
import type { AckPlace } from "../../partition/entries/places.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { LetterCause } from "../../subscription/letters/letter-reason.ts";
import type { FailureCause, Loan } from "../loans/loan.ts";
import type { Loans } from "../loans/loans.ts";
import { type FailedMessages, REASONS } from "./failed-messages.ts";

type Send = (cause: LetterCause) => Promise<void>;

/** Begins the transactions that a consumer needs itself. */
export interface OwnTransactions {
  /** Calls `work` with a new transaction, and aborts it if `work` leaves it open. */
  within(work: (transaction: CoordinatedTransaction) => Promise<void>): Promise<void>;
}

/** The part of `MessageStates` that settles a message once it has a letter. */
interface Settling {
  readonly failures: FailedMessages;
  manage(loan: Loan, transaction: CoordinatedTransaction): void;
  mayTransact(message: ReceivedMessage): boolean;
  acknowledgeCumulative(target: AckPlace): Promise<void>;
  acknowledgeIn(transaction: CoordinatedTransaction, targets: readonly AckPlace[], cause: FailureCause): Promise<void>;
}

/** Ends the attempts of one partition's deliveries with a letter. If that cannot be stored, fails the attempt and rejects. */
export class Forwarding {
  readonly #loans: Loans;
  readonly #states: Settling;

  constructor(loans: Loans, states: Settling) {
    this.#loans = loans;
    this.#states = states;
  }

  deadLetter(message: ReceivedMessage): Promise<void> {
    return this.#forward(message, (cause) => this.#loans.parts.letters.sendDead(message, cause), false);
  }

  reconsumeLater(message: ReceivedMessage, options: Required<ReconsumeOptions>, cumulative: boolean): Promise<void> {
    const send: Send = (cause) => this.#loans.parts.letters.sendRetry(message, cause, options);
    return this.#forward(message, send, cumulative, options.delayMs);
  }

  /**
   * Stores a retry letter and acknowledges its message in one transaction. Otherwise, a lost acknowledgement would leave
   * two messages, and each would get its result. Without a commit, the message fails as if there were no retry topic.
   */
  reconsumeAtomically(
    loan: Loan,
    message: ReceivedMessage,
    options: Required<ReconsumeOptions>,
    transactions: OwnTransactions,
  ): Promise<void> {
    const states = this.#states;
    states.failures.forward(loan);
    const ended = transactions.within(async (transaction) => {
      states.manage(loan, transaction);
      await this.#loans.parts.letters.sendRetry(message, letterCauseOf(loan), options, transaction);
      if (loan.stage !== "forwarding" || transaction.mayHaveDuplicates || !states.mayTransact(message)) return;
      await states.acknowledgeIn(transaction, [message], "negative");
      await transaction.commitNow();
    });
    return this.#remember(
      message,
      ended.finally(() => states.failures.onLetterRefused(loan)),
    );
  }

  #forward(message: ReceivedMessage, send: Send, cumulative: boolean, delayMs?: number): Promise<void> {
    const { standings } = this.#loans;
    switch (standings.verdictOn("letter", message)) {
      case "ignore":
        return Promise.resolve();
      case "share":
        return (standings.letters.get(message) as Promise<void>).then(() =>
          cumulative ? this.#states.acknowledgeCumulative(message) : undefined,
        );
      case "copy":
        return this.#remember(message, send({ reason: REASONS.negative, attempts: 1 }));
      case "store":
        return this.#remember(message, this.#store(message, send, cumulative, delayMs));
    }
  }

  /** Keeps the result of a letter for later requests. After a failure, the application can ask again. */
  #remember(message: ReceivedMessage, result: Promise<void>): Promise<void> {
    const { letters } = this.#loans.standings;
    letters.set(message, result);
    result.catch(() => letters.delete(message));
    return result;
  }

  async #store(message: ReceivedMessage, send: Send, cumulative: boolean, delayMs?: number): Promise<void> {
    const loans = this.#loans;
    const loan = loans.find(message) ?? loans.open(message, "application");
    const { failures } = this.#states;
    const dueMs = delayMs === undefined ? undefined : loans.parts.context.runtime.clock.monotonicMs() + delayMs;
    // The letter stands for the attempt that has already failed.
    if (loan.stage === "waiting" && !loan.failure?.detail?.isOutage) loan.failures--;
    try {
      failures.forward(loan);
      await send(letterCauseOf(loan));
    } catch (error) {
      failures.onLetterRefused(loan, dueMs);
      throw error;
    }
    // A seek can overtake the letter:
    // 1. The client begins to store the letter.
    // 2. The application seeks back, and the broker delivers the message again.
    // 3. The letter is stored. An acknowledgement would now remove the new delivery, which has not been processed.
    if (loans.standings.is("rewound", message)) return;
    await (cumulative ? this.#states.acknowledgeCumulative(message) : loans.acknowledge(message));
  }
}

function letterCauseOf(loan: Loan): LetterCause {
  return { reason: loan.detail?.reason ?? REASONS.negative, attempts: loan.failures + 1 };
}
