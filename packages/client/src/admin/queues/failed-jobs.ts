import { QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import { parseTopic } from "../inspection/topic-name.ts";
import { type Letter, nameOf } from "../letters/letter.ts";
import { type Returning, returnLetters } from "../letters/return-letters.ts";
import { wholeStretch } from "../letters/stretches.ts";
import type { JobChoice } from "./job-choice.ts";
import { missingSubscription, type QueueAccess } from "./queue-access.ts";
import type { StoredJob } from "./stored-job.ts";

/** Retries and dismisses the dead letters of a queue. */
export class FailedJobs {
  readonly #queue: QueueAccess;
  /** The end of the latest return. The broker admits one at a time, so the calls of one program take turns. */
  #turn: Promise<unknown> = Promise.resolve();

  constructor(queue: QueueAccess) {
    this.#queue = queue;
  }

  /** Resolves with the number of retried jobs, and of those that stay because they cannot be decrypted. */
  async retry(choice: JobChoice, correction?: Returning["correction"]): Promise<{ retried: number; sealed: number }> {
    const queue = this.#queue;
    if ((choice.stretches ?? (await queue.stretchesOf("failed"))).length === 0) return { retried: 0, sealed: 0 };
    const { retrying } = queue.topics;
    if ((await queue.subscriptionIn("retrying")) === undefined) throw missingSubscription(retrying);
    let sealed = 0;
    const isWanted = (job: Letter<StoredJob>): boolean => {
      if (choice.isWanted?.(job) === false) return false;
      const canCopy = job.content.kind !== "encrypted";
      if (!canCopy) sealed++;
      return canCopy;
    };
    const how = { to: parseTopic(retrying), ...(correction && { correction }) };
    return { retried: await this.#return({ ...choice, isWanted }, how), sealed };
  }

  /** Resolves with the number of chosen letters that were still open. */
  dismiss(choice: JobChoice): Promise<number> {
    return this.#return(choice, { dismisses: true });
  }

  #return(
    { stretches, isWanted = () => true, signal, onDone }: JobChoice,
    how: Pick<Returning, "to" | "dismisses" | "correction">,
  ): Promise<number> {
    const queue = this.#queue;
    const returned = this.#turn.then(async () => {
      let count = 0;
      await returnLetters(queue, {
        ...how,
        ...(signal && { signal }),
        clock: queue.clock,
        stretches: stretches ?? (await queue.stretchesOf("failed")),
        subscription: QUEUE_SUBSCRIPTION,
        addressing: () => queue.topic,
        isWanted,
        onReturned(more) {
          count += more;
          onDone?.(more);
        },
      });
      return count;
    });
    this.#turn = Promise.allSettled([returned]);
    return returned;
  }
}

/** Returns the choice of some letters, which are in their stored order. */
export function choiceOf(letters: readonly Letter<StoredJob>[]): JobChoice {
  const first = letters.at(0);
  const last = letters.at(-1);
  if (first === undefined || last === undefined) return { stretches: [] };
  const names = new Set(letters.map(nameOf));
  return {
    stretches: [wholeStretch(first.topic, first.messageId.chunks?.[0] ?? first.messageId, last.messageId)],
    isWanted: (letter) => names.has(nameOf(letter)),
  };
}
