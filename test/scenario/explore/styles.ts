// The ways in which people consume. Each handles one message at a time, and acknowledges it unless its handler fails.
import type { Consumer, Message } from "@pulsewire/client";
import Pulsar from "@pulsewire/client/compat";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import type { Instance } from "@pulsewire/server/testing";
import { bufferTime, concatMap } from "rxjs";

/** The process in which a consumer runs. */
export type Host = Pick<Instance, "client" | "clientOptions" | "onExit">;

export interface Subscription {
  readonly topic: string;
  readonly subscription: string;
  readonly type?: "Shared" | "Key_Shared";
  readonly consumerName?: string;
}

/** A message in any style. */
export interface Received {
  readonly text: string;
  readonly key: string | undefined;
  readonly id: string;
  acknowledge(): Promise<unknown>;
  /** Undefined on `compat`, which has neither transactions nor the size of a batch. */
  readonly own?: { readonly message: Message; readonly consumer: Consumer };
}

export type Handler = (received: Received) => Promise<void>;
export type Style = (host: Host, subscription: Subscription, handle: Handler) => Promise<unknown>;

/** The period of the timers that flush batches, in ms. */
export const FLUSH_MS = 10;

export function received(message: Message, consumer: Consumer): Received {
  const acknowledge = (): Promise<void> => consumer.acknowledge(message);
  return {
    text: message.text(),
    key: message.key,
    id: `${message.messageId}`,
    acknowledge,
    own: { message, consumer },
  };
}

async function handleAndSettle(handle: Handler, message: Message, consumer: Consumer): Promise<void> {
  try {
    await handle(received(message, consumer));
    await consumer.acknowledge(message);
  } catch {
    consumer.negativeAcknowledge(message);
  }
}

export const STYLES = {
  async run({ client }, subscription, handle) {
    const consumer = await client.subscribe(subscription);
    void consumer.run((message) => handle(received(message, consumer)), { onError: () => undefined });
  },

  listener: ({ client }, subscription, handle) =>
    client.subscribe({ ...subscription, messageListener: (...given) => handleAndSettle(handle, ...given) }),

  async "receive loop"({ clientOptions }, { type = "Exclusive", ...subscription }, handle) {
    const client = new Pulsar.Client({ ...clientOptions, log: () => undefined });
    const subscriptionType = type === "Key_Shared" ? "KeyShared" : type;
    const consumer = await client.subscribe({ ...subscription, subscriptionType });
    // Like many real loops, this one never ends and does not expect `receive` to reject.
    void (async () => {
      for (;;) {
        const message = await consumer.receive();
        const acknowledge = (): Promise<null> => consumer.acknowledge(message);
        const [text, key, id] = [`${message.getData()}`, message.getPartitionKey(), `${message.getMessageId()}`];
        await handle({ text, key, id, acknowledge }).then(acknowledge, () => consumer.negativeAcknowledge(message));
      }
    })();
  },

  async "timer batch"({ client, onExit }, subscription, handle) {
    const waiting: Message[] = [];
    const consumer = await client.subscribe({ ...subscription, messageListener: (one) => void waiting.push(one) });
    let flushed = Promise.resolve();
    const timer = setInterval(() => {
      for (const message of waiting.splice(0)) flushed = flushed.then(() => handleAndSettle(handle, message, consumer));
    }, FLUSH_MS);
    onExit(() => clearInterval(timer));
  },

  async RxJS({ client, onExit }, subscription, handle) {
    const consumer = await client.subscribe(subscription);
    const handled = acknowledging((message: Message) => handle(received(message, consumer)), {
      onError: () => undefined,
    });
    const running = messages$(consumer).pipe(handled).subscribe();
    onExit(() => running.unsubscribe());
  },

  async bufferTime({ client, onExit }, subscription, handle) {
    const consumer = await client.subscribe(subscription);
    const flush = concatMap(async (deliveries: readonly { message: Message }[]) => {
      for (const { message } of deliveries) await handleAndSettle(handle, message, consumer);
    });
    const running = messages$(consumer).pipe(bufferTime(FLUSH_MS), flush).subscribe();
    onExit(() => running.unsubscribe());
  },
} as const satisfies Record<string, Style>;
