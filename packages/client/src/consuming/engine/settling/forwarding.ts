// Ends the attempt of a delivery with a letter. If that cannot be stored, these functions fail the attempt and reject.

import type { ReconsumeOptions } from "../../options/reconsume-options.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { LetterCause } from "../../subscription/letters/letter-reason.ts";
import type { Loan } from "../loans/loan.ts";
import { REASONS } from "./failed-messages.ts";
import { statesOf } from "./message-states.ts";

type Retry = Required<ReconsumeOptions>;

/** Stores a retry letter, or without `retry` a dead letter, and then acknowledges the message. */
export function forward(message: ReceivedMessage, retry: Retry | undefined, cumulative = false): Promise<void> {
  const states = statesOf(message);
  switch (states.standings.verdictOn("letter", message)) {
    case "ignore":
      return Promise.resolve();
    case "share": {
      const first = states.standings.letters.get(message) as Promise<void>;
      return cumulative ? first.then(() => states.acknowledgeCumulative(message)) : first;
    }
    case "copy":
      return remember(message, send(message, retry, { reason: REASONS.negative, attempts: 1 }));
    case "store":
      return remember(message, store(message, retry, cumulative));
  }
}

/** Keeps the result of a letter for later requests. After a failure, the application can ask again. */
export function remember(message: ReceivedMessage, result: Promise<void>): Promise<void> {
  const { letters } = statesOf(message).standings;
  letters.set(message, result);
  result.catch(() => letters.delete(message));
  return result;
}

async function store(message: ReceivedMessage, retry: Retry | undefined, cumulative: boolean): Promise<void> {
  const states = statesOf(message);
  const { loans } = states;
  const loan = loans.find(message) ?? loans.open(message, "application");
  const dueMs = retry && loans.parts.context.runtime.clock.monotonicMs() + retry.delayMs;
  // The letter stands for the attempt that has already failed.
  if (loan.stage === "waiting" && !loan.failure?.detail?.isOutage) loan.failures--;
  try {
    states.failures.forward(loan);
    await send(message, retry, causeOf(loan));
  } catch (error) {
    states.onLetterRefused(loan, dueMs);
    throw error;
  }
  // A seek can overtake the letter:
  // 1. The client begins to store the letter.
  // 2. The application seeks back, and the broker delivers the message again.
  // 3. The letter is stored. An acknowledgement would now remove the new delivery, which has not been processed.
  if (states.standings.is("rewound", message)) return;
  await (cumulative ? states.acknowledgeCumulative(message) : loans.acknowledge(message));
}

function send(message: ReceivedMessage, retry: Retry | undefined, cause: LetterCause): Promise<void> {
  const { letters } = statesOf(message).loans.parts;
  return retry === undefined ? letters.sendDead(message, cause) : letters.sendRetry(message, cause, retry);
}

export function causeOf(loan: Loan): LetterCause {
  const { reason = REASONS.negative, isPostponed } = loan.detail ?? {};
  return { reason, attempts: loan.failures + 1, isPostponed };
}
