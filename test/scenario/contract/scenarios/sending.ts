import { defineTopic, jsonSchema, type ProducerMessage, stringSchema } from "@pulsewire/client";
import { expect } from "vitest";
import { numbers } from "../../../interop/client/kit.ts";
import type { Sender } from "../drivers/senders.ts";
import type { Scene } from "../scene.ts";
import type { Scenario } from "./scenario.ts";

const schema = stringSchema();
const key = (text: string): string => `k${Number(text) % 5}`;
const byKey = (texts: readonly string[]): string[] => texts.toSorted((a, b) => key(a).localeCompare(key(b)));
const messagesOf = (texts: readonly string[]): ProducerMessage<string>[] => texts.map((value) => ({ value }));
const stored = async (scene: Scene): Promise<string[]> => (await scene.take(scene.topic)).map((one) => one.text());

export const SENDING: readonly Scenario<Sender>[] = [
  {
    name: "keeps each key in order, in one partition and in batches of its own",
    partitions: 2,
    async play(scene, open) {
      const send = await open(scene.client, defineTopic(scene.topic, { schema, key }));
      const ids = await send(messagesOf(numbers(0, 100)));
      const messages = await scene.take(scene.topic);
      expect(new Set(ids.map(String)).size).toBe(100);
      expect(byKey(messages.map((one) => one.text()))).toEqual(byKey(numbers(0, 100)));
      expect(new Set(messages.map((one) => `${one.key} ${one.topic}`)).size).toBe(5);
      const entries = messages.map(({ topic, messageId }) => `${topic} ${messageId.ledgerId}:${messageId.entryId}`);
      expect(new Set(entries.map((entry, i) => `${entry} ${messages[i]?.key}`)).size).toBe(new Set(entries).size);
    },
  },
  {
    name: "takes the value and the properties at the call",
    async play(scene, open) {
      const definition = { type: "record", name: "Order", fields: [{ name: "orderState", type: "string" }] };
      const send = await open(scene.client, defineTopic(scene.topic, { schema: jsonSchema({ definition }) }));
      const states = numbers(0, 15);
      function* changing(): Iterable<ProducerMessage<unknown>> {
        const order = { orderState: "" };
        for (order.orderState of states) yield { value: order, properties: order };
      }
      await send(changing());
      const messages = await scene.take(scene.topic);
      expect(messages.map((one) => JSON.parse(one.text()).orderState)).toEqual(states);
      expect(messages.map((one) => one.properties.orderState)).toEqual(states);
    },
  },
  {
    name: "stores each message once through an unload, with deduplication",
    namespace: "deduplicated",
    async play(scene, open) {
      const send = await open(scene.client, defineTopic(scene.topic, { schema, key }));
      let count = 0;
      const sendMore = (): Promise<unknown> => {
        count += 10;
        return send(messagesOf(numbers(count - 10, count)));
      };
      await sendMore();
      let isUnloaded = false;
      const unloading = scene.admin.topics.unload(scene.topic).finally(() => {
        isUnloaded = true;
      });
      while (!isUnloaded) await sendMore();
      await Promise.all([unloading, sendMore()]);
      expect(byKey(await stored(scene))).toEqual(byKey(numbers(0, count)));
    },
  },
  {
    name: "stores a repeated sequence id once, with deduplication",
    namespace: "deduplicated",
    async play(scene, open) {
      const send = await open(scene.client, defineTopic(scene.topic, { schema, producerName: "outbox" }));
      const ids = [0, 1, 2, 3, 4, 5, 6, 8, 7, 8, 9, 10, 12, 13, 14, 15];
      await send(ids.map((sequenceId) => ({ value: `${sequenceId}`, sequenceId })));
      expect((await stored(scene)).join()).toBe("0,1,2,3,4,5,6,8,9,10,12,13,14,15");
    },
  },
  {
    name: "sends to new partitions",
    partitions: 1,
    async play(scene, open) {
      const send = await open(
        scene.client,
        defineTopic(scene.topic, { schema, key, autoUpdatePartitionsIntervalMs: 200 }),
      );
      const ids = await send(messagesOf(numbers(0, 5)));
      await scene.grow(2);
      await scene.until(async () => {
        ids.push(...(await send(messagesOf(numbers(0, 5)))));
        return ids.some(({ partition }) => partition === 1);
      });
      expect(await stored(scene)).toHaveLength(ids.length);
    },
  },
  {
    name: "rejects a message for a deleted topic",
    namespace: "manual",
    async play(scene, open) {
      const send = await open(scene.client, defineTopic(scene.topic, { schema }));
      await send(messagesOf(["1"]));
      await scene.admin.topics.delete(scene.topic, { force: true });
      await expect(send(messagesOf(["2"]))).rejects.toMatchObject({ code: "TopicNotFound" });
      await scene.create();
      expect(await stored(scene)).toEqual([]);
    },
  },
];
