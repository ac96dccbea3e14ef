import type { Consumer } from "../../consuming/options/consumer.ts";
import type { MessageId } from "../../messages/message-id.ts";
import { UsageError } from "../inspection/usage-error.ts";

/** Time limit for the broker to confirm acknowledgements, in ms. A consumer without a connection would wait forever. */
const CONFIRMATION_MS = 10_000;

/** The part of the runtime's `Clock` that limits a wait. */
export interface Timers {
  setTimer(delayMs: number, callback: () => void): { cancel(): void };
}

/** The broker has not confirmed acknowledgements in time. */
export class UnconfirmedError extends UsageError {}

/**
 * Acknowledges the whole entry of each id, and resolves once the broker has confirmed that.
 * @param consumer Needs `ackReceiptEnabled`.
 */
export async function acknowledgeEntries(consumer: Consumer, ids: readonly MessageId[], clock: Timers): Promise<void> {
  await new Promise((resolve, reject) => {
    const timer = clock.setTimer(CONFIRMATION_MS, () =>
      reject(
        new UnconfirmedError(`The broker of ${ids[0]?.topic} does not answer. Repeat this when the cluster is back`),
      ),
    );
    Promise.all(ids.map((id) => consumer.acknowledge(id.batchIndex < 0 ? id : entryOf(id))))
      .finally(() => timer.cancel())
      .then(resolve, reject);
  });
}

/** The class comes from the id, because the command line has a copy of this file, and loads the installed client. */
function entryOf(id: MessageId): MessageId {
  const { ledgerId, entryId, partition, topic } = id;
  return (id.constructor as typeof MessageId).of({ ledgerId, entryId, partition, ...(topic && { topic }) });
}
