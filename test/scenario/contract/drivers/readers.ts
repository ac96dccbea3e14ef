import { type Gap, MessageId, type PulsarClient } from "@pulsewire/client";
import { type LightClient, messages$, watch$ } from "@pulsewire/client/rxjs";
import type { TwinClient } from "./twin-client.ts";

export interface ReadOptions {
  readonly topic: string;
  readonly autoUpdatePartitionsIntervalMs: number;
  readonly onGap: (gap: Gap) => void;
}

/** Follows a topic from its end, without a durable subscription, until the client is closed. */
export type Follower = (client: TwinClient, options: ReadOptions, onText: (text: string) => void) => Promise<unknown>;

const startMessageId = MessageId.latest;

function watch(
  client: PulsarClient | LightClient,
  options: ReadOptions,
  onText: (text: string) => void,
): Promise<unknown> {
  return new Promise((onPosition, error) => {
    watch$(client, { ...options, onPosition }).subscribe({ next: (message) => onText(message.text()), error });
  });
}

export const FOLLOWERS: Readonly<Record<string, Follower>> = {
  readerListener: (client, options, onText) =>
    client.createReader({ ...options, startMessageId, readerListener: (message) => onText(message.text()) }),
  "RxJS reader without a queue": async (client, options, onText) => {
    const reader = await client.createReader({ ...options, startMessageId, receiverQueueSize: 0 });
    messages$(reader).subscribe(({ message }) => onText(message.text()));
  },
  watch$: watch,
  "watch$ of a light client": ({ light }, options, onText) => watch(light, options, onText),
  "non-durable run": async (client, options, onText) => {
    const consumer = await client.subscribe({
      ...options,
      subscription: "own",
      subscriptionMode: "NonDurable",
      type: "Shared",
    });
    void consumer.run((message) => onText(message.text()));
  },
};
