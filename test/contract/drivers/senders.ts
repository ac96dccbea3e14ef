import type { MessageId, ProducerMessage, PulsarClient, TopicDefinition } from "@pulsewire/client";
import { sendTo } from "@pulsewire/client/rxjs";
import { from, lastValueFrom, toArray } from "rxjs";

/** Takes each message from the iterable and sends it, without waiting for earlier receipts. */
export type Send<T> = (messages: Iterable<ProducerMessage<T>>) => Promise<MessageId[]>;

/** Prepares one way to send. */
export type Sender = <T>(client: PulsarClient, topic: TopicDefinition<T>) => Promise<Send<T>>;

export const SENDERS: Readonly<Record<string, Sender>> = {
  async producer(client, topic) {
    const producer = await client.createProducer({ topic });
    return (messages) => Promise.all(Array.from(messages, (message) => producer.send(message)));
  },
  async "client.send"(client, topic) {
    return (messages) => Promise.all(Array.from(messages, ({ value, ...fields }) => client.send(topic, value, fields)));
  },
  async sendTo(client, topic) {
    const producer = await client.createProducer({ topic });
    return (messages) => lastValueFrom(from(messages).pipe(sendTo(producer, { maxInFlight: 10 }), toArray()));
  },
};
