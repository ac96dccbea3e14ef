import { defineTopic, jsonSchema, type Producer, stringSchema } from "@pulsewire/client";
import { expect } from "vitest";
import { numbers } from "../../../interop/client/kit.ts";
import { SENDERS, type Sender } from "../drivers/senders.ts";
import type { Scenario } from "./scenario.ts";

const schema = stringSchema();
const messages = numbers(0, 6).map((value) => ({ value, key: value }));
const withField = (name: string) =>
  jsonSchema<unknown>({ definition: { type: "record", name: "Order", fields: [{ name, type: "int", default: 0 }] } });

function createdAgain(before: number, after: number): Scenario<Sender> {
  return {
    name: `follows a topic with ${before} partitions that is created again with ${after}`,
    namespace: "manual",
    partitions: before,
    async play(scene, open) {
      const send = await open(scene.client, defineTopic(scene.topic, { schema }));
      await send(messages);
      // Pulsar 2.10 can answer a forced deletion with "Concurrent modification".
      await scene.until(() =>
        scene.admin.topics[before > 0 ? "deletePartitioned" : "delete"](scene.topic, { force: true }).then(
          () => true,
          (error) => (error.status === 409 ? false : Promise.reject(error)),
        ),
      );
      await scene.create("", after);
      const ids = await send(messages);
      expect(new Set(ids.map(({ partition }) => partition)).size).toBe(Math.max(1, after));
      expect(await scene.take(scene.topic)).toHaveLength(messages.length);
    },
  };
}

export const PRODUCERS: readonly Scenario<Sender>[] = [
  createdAgain(3, 2),
  { ...createdAgain(0, 2), applies: (open) => open === SENDERS.producer },
  {
    ...createdAgain(2, 0),
    applies: (open) => open === SENDERS["client.send"] || open === SENDERS["send$ of a light client"],
  },
  {
    name: "uses the schema versions of a topic that is created again",
    namespace: "manual",
    applies: (open) => open === SENDERS.producer,
    async play(scene) {
      const { client, admin, topic } = scene;
      const producer = await client.createProducer({ topic, schema: withField("a") });
      const message = { value: { b: 1 }, schema: withField("b") };
      await producer.send(message);
      await admin.topics.delete(topic, { force: true });
      await scene.create();
      await client.createProducer({ topic, schema: withField("c") });
      await producer.send(message);
      const [stored] = await scene.take(topic);
      expect(JSON.stringify(await admin.schemas.get(topic, stored?.schemaVersion?.at(-1)))).toMatch(/"b\b/);
    },
  },
  {
    name: "times out while its producer opens, and does not send the message later",
    applies: (open) => open === SENDERS["client.send"],
    async play(scene) {
      const { client, admin, topic } = scene;
      const leader = await client.createProducer({ topic, accessMode: "Exclusive" });
      await using standby = scene.connect();
      const waiting = defineTopic(topic, {
        accessMode: "WaitForExclusive",
        producerName: "standby",
        sendTimeoutMs: 100,
      });
      await expect(standby.send(waiting, "late")).rejects.toMatchObject({ code: "Timeout" });
      await leader.close();
      await scene.until(async () => (await admin.topics.stats(topic)).publishers[0]?.producerName === "standby");
      await standby.close();
      await scene.until(async () => (await admin.topics.stats(topic)).publishers.length === 0);
      expect(await scene.take(topic)).toEqual([]);
    },
  },
  {
    name: "makes one waiting instance after another the writer of all partitions",
    partitions: 2,
    applies: (open) => open === SENDERS.producer,
    async play(scene) {
      const { admin, topic } = scene;
      const writers: Producer<string>[] = [];
      const start = async () =>
        writers.push(await scene.connect().createProducer({ topic, schema, accessMode: "WaitForExclusive" }));
      const starting = [start(), start(), start()];
      await Promise.race(starting);
      await scene.until(
        async () => Reflect.get(await admin.topics.stats(`${topic}-partition-0`), "waitingPublishers") === 2,
      );
      await admin.topics.unload(`${topic}-partition-0`);
      // Any instance can get the partition that has moved.
      await scene.until(() => writers.some(({ isConnected }) => isConnected));
      for (const turn of [1, 2]) {
        await writers[turn - 1]?.close();
        await scene.until(() => writers.length > turn);
      }
      await Promise.all(messages.map((message) => writers[2]?.send(message)));
      await writers[2]?.close();
      expect(await scene.take(topic)).toHaveLength(messages.length);
    },
  },
];
