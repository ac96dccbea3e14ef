import { type Consumer, type MessageId, PulsarError, type SubscriptionType } from "@pulsewire/client";
import type { Written } from "@pulsewire/workbench/messages/seen-message";
import { comparePositions } from "@pulsewire/workbench/topics/positions";
import { printable } from "../printable.ts";
import { UsageError } from "../usage-error.ts";
import type { MessageOutput } from "./message-output.ts";
import { READER_NAME, type Reading, type TailedMessage } from "./partition-reader.ts";

export interface SubscriptionChoice {
  readonly topics: readonly string[];
  readonly subscription: string;
  readonly type: SubscriptionType;
  /** Where the subscription starts if it is new. */
  readonly initialPosition: "Earliest" | "Latest";
}

/** Time without a message after which the rest of the backlog counts as delayed or held by other consumers, in ms. */
const QUIET_MS = 2000;

/** Rejects with a `UsageError` if other consumers exclude this one. */
export async function subscribe({ client, schema }: Reading, choice: SubscriptionChoice): Promise<Consumer<Written>> {
  try {
    return await client.subscribe({
      ...choice,
      ...{ schema, consumerName: READER_NAME, cryptoFailureAction: "CONSUME" },
      // The queue grows with the rate of the output, so that a slow one holds few messages of other consumers.
      autoScaledReceiverQueueSizeEnabled: true,
      ...{ ackReceiptEnabled: true, batchIndexAckEnabled: true },
    });
  } catch (error) {
    if (!(error instanceof PulsarError) || error.code !== "ConsumerBusy") throw error;
    const remedy =
      "Join Shared, Key_Shared or Failover consumers with --subscription-type, or read without --subscription";
    throw new UsageError(printable(`The subscription ${choice.subscription} has other consumers. ${remedy}`));
  }
}

/** Writes the messages of a subscription until the output has ended. */
export async function writeReceived(consumer: Consumer<Written>, output: MessageOutput): Promise<void> {
  while (!output.isEnded) {
    const writing = output.add(await consumer.receive());
    if (writing !== undefined) await writing;
  }
}

/** Writes the messages that the topics of a subscription have now. */
export async function writeBacklog(consumer: Consumer<Written>, output: MessageOutput): Promise<void> {
  const ends = new Map((await consumer.getLastMessageIds()).map((id) => [id.topic, id]));
  const open = new Set(ends.keys());
  while (open.size > 0 && !output.isEnded) {
    const message = await nextOf(consumer);
    if (message === undefined) return;
    const end: MessageId | undefined = ends.get(message.topic);
    if (end === undefined || comparePositions(message.messageId, end) > 0) open.delete(message.topic);
    else {
      const writing = output.add(message);
      if (writing !== undefined) await writing;
    }
  }
}

async function nextOf(consumer: Consumer<Written>): Promise<TailedMessage | undefined> {
  if (consumer.queuedMessages > 0) return consumer.receive();
  for (let timeoutMs = 100; ; timeoutMs = QUIET_MS) {
    try {
      return await consumer.receive({ timeoutMs });
    } catch (error) {
      if (!(error instanceof PulsarError) || error.code !== "Timeout") throw error;
    }
    // The question also shows that the broker still answers.
    const isAvailable = await consumer.hasMessageAvailable();
    if (consumer.queuedMessages === 0 && (!isAvailable || timeoutMs === QUIET_MS)) return undefined;
  }
}
