import { QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import { PulsarError } from "../../errors/errors.ts";
import type { ParsedJobId } from "../../messages/job-id.ts";
import { parseTopic } from "../inspection/topic-name.ts";
import { type Letter, nameOf } from "../letters/letter.ts";
import { type Returning, returnLetters } from "../letters/return-letters.ts";
import { type Stretch, wholeStretch } from "../letters/stretches.ts";
import { findJob } from "./finding.ts";
import { missingSubscription, type QueueAccess } from "./queue-access.ts";
import type { StoredJob } from "./stored-job.ts";

type FailedJob = Letter<StoredJob>;

/** Retries and dismisses the dead letters of a queue. */
export class FailedJobs {
  readonly #queue: QueueAccess;
  /** The end of the latest return. The broker admits one at a time, so the calls of one program take turns. */
  #turn: Promise<unknown> = Promise.resolve();

  constructor(queue: QueueAccess) {
    this.#queue = queue;
  }

  /** Retries one job, or all without an id. Resolves with their number. */
  async retry(id: ParsedJobId | undefined): Promise<number> {
    const queue = this.#queue;
    const found = id && (await findJob(queue, id, "failed"));
    if ((found ?? (await queue.stretchesOf("failed"))).length === 0) return 0;
    const { retrying, failed } = queue.topics;
    if ((await queue.subscriptionIn("retrying")) === undefined) throw missingSubscription(retrying);
    let sealed = 0;
    const count = await this.#return(found, { to: parseTopic(retrying) }, ({ content }) => {
      const canCopy = content.kind !== "encrypted";
      if (!canCopy) sealed++;
      return canCopy;
    });
    if (sealed === 0) return count;
    throw new PulsarError(
      "CryptoError",
      `encrypted jobs stay in ${failed} (retried: ${count}, left: ${sealed}); ` +
        "give the queue a cryptoKeyReader with their private key",
    );
  }

  /** Dismisses some letters, or all. Resolves with the number of those that were still open. */
  dismiss(letters?: readonly FailedJob[]): Promise<number> {
    return this.#return(letters, { dismisses: true }, () => true);
  }

  #return(
    letters: readonly FailedJob[] | undefined,
    how: Pick<Returning, "to" | "dismisses">,
    accepts: (letter: FailedJob) => boolean,
  ): Promise<number> {
    const queue = this.#queue;
    const names = letters && new Set(letters.map(nameOf));
    const returned = this.#turn.then(async () => {
      let count = 0;
      await returnLetters(queue, {
        ...how,
        clock: queue.clock,
        stretches: letters === undefined ? await queue.stretchesOf("failed") : stretchesAround(letters),
        subscription: QUEUE_SUBSCRIPTION,
        addressing: () => queue.topic,
        isWanted: (letter) => names?.has(nameOf(letter)) !== false && accepts(letter),
        onReturned(more) {
          count += more;
        },
      });
      return count;
    });
    this.#turn = Promise.allSettled([returned]);
    return returned;
  }
}

/** Returns the stretch from the first to the last of some letters, which are in their stored order. */
function stretchesAround(letters: readonly FailedJob[]): Stretch[] {
  const first = letters.at(0);
  const last = letters.at(-1);
  if (first === undefined || last === undefined) return [];
  return [wholeStretch(first.topic, first.messageId.chunks?.[0] ?? first.messageId, last.messageId)];
}
