import type { PulsarClient } from "@pulsewire/client";
import { type Case, equal, nothing, numbers, take, texts } from "./kit.ts";

/** Sends all messages at once. Their texts are their sequence ids. */
async function resend(client: PulsarClient, topic: string, ids: readonly number[], extra: object = {}): Promise<void> {
  const producer = await client.createProducer({ topic, producerName: "dd", batchingMaxPublishDelayMs: 50, ...extra });
  await Promise.all(ids.map((id) => producer.send({ data: String(id), sequenceId: id, key: `k${id % 7}` })));
  await producer.close();
}

const range = (from: number, below: number): number[] => numbers(from, below).map(Number);

export const DEDUPLICATION: readonly Case[] = [
  {
    name: "deduplication drops only repeated sequence ids",
    async run({ client, topic, namespace }) {
      const t = topic("dedup-back", await namespace("dedup"));
      const consumer = await client.subscribe({ topic: t, subscription: "s" });
      await resend(client, t, [0, 1, 2, 3, 4, 5, 6, 8, 7, 8, 9, 10, 12, 13, 14, 15]);
      const want = ["0", "1", "2", "3", "4", "5", "6", "8", "9", "10", "12", "13", "14", "15"];
      equal(texts(await take(consumer, want.length, { ms: 3000 })), want, "stored once each");
      await nothing(consumer);
    },
  },
  {
    name: "standbys with one name take over in turn, and continue its sequence ids",
    async run({ client, topic, namespace }) {
      const t = topic("dedup-standby", await namespace("dedup"));
      const consumer = await client.subscribe({ topic: t, subscription: "s" });
      const options = { topic: t, producerName: "outbox", accessMode: "WaitForExclusive" } as const;
      const relay = async (): Promise<void> => {
        const producer = await client.createProducer(options);
        for (let i = 0; i < 2; i++) await producer.send(String(producer.lastSequenceId + 1));
        await producer.close();
      };
      await Promise.all([relay(), relay(), relay()]);
      equal(texts(await take(consumer, 6)), numbers(0, 6), "stored once each");
    },
  },
  ...(["Default", "KeyBased"] as const).map(
    (batchingType): Case => ({
      name: `deduplication stores only new messages of a restarted producer, ${batchingType}`,
      async run({ client, topic, namespace }) {
        const t = topic(`dedup-restart-${batchingType}`, await namespace("dedup"));
        const consumer = await client.subscribe({ topic: t, subscription: "s" });
        await resend(client, t, range(0, 100), { batchingType });
        await resend(client, t, range(50, 150), { batchingType });
        const got = texts(await take(consumer, 150, { ms: 3000 }));
        equal(
          [...got].sort((a, b) => Number(a) - Number(b)),
          numbers(0, 150),
          "stored once each",
        );
        await nothing(consumer);
      },
    }),
  ),
];
