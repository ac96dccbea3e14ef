import type { MessageId, ProducerMessage, TopicDefinition } from "@pulsewire/client";
import { send$, sendTo } from "@pulsewire/client/rxjs";
import { from, lastValueFrom, toArray } from "rxjs";
import type { TwinClient } from "./twin-client.ts";

/** Takes each message from the iterable and sends it, without waiting for earlier receipts. */
export type Send<T> = (messages: Iterable<ProducerMessage<T>>) => Promise<MessageId[]>;

/** Prepares one way to send. */
export type Sender = <T>(client: TwinClient, topic: TopicDefinition<T>) => Promise<Send<T>>;

export const SENDERS: Readonly<Record<string, Sender>> = {
  async producer(client, topic) {
    const producer = await client.createProducer({ topic });
    return (messages) => Promise.all(Array.from(messages, (message) => producer.send(message)));
  },
  async "client.send"(client, topic) {
    return (messages) => Promise.all(Array.from(messages, ({ value, ...fields }) => client.send(topic, value, fields)));
  },
  async "send$ of a light client"({ light }, topic) {
    return (messages) =>
      Promise.all(Array.from(messages, ({ value, ...fields }) => lastValueFrom(send$(light, topic, value, fields))));
  },
  async sendTo(client, topic) {
    const producer = await client.createProducer({ topic });
    return (messages) => lastValueFrom(from(messages).pipe(sendTo(producer, { maxInFlight: 10 }), toArray()));
  },
};
