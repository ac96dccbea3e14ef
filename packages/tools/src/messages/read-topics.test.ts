import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { writeNew } from "./read-topics.ts";

it("follows the added partitions of all topics, also after a topic without partitions", async () => {
  const clock = new ManualClock();
  const topics = new Map([
    ["mails", ["mails"]],
    ["orders", ["orders-partition-0"]],
    ["audit", ["audit-partition-0"]],
  ]);
  // Both partitioned topics have grown, and each partition has its name as its only message.
  const client = {
    getPartitionsForTopic: async (topic) => [`${topic}-partition-0`, `${topic}-partition-1`],
    async createReader({ topic }) {
      const messages = [topic];
      return {
        getLastMessageIds: async () => [],
        readNext: async () => messages.shift() ?? Promise.withResolvers().promise,
      };
    },
  };
  const ended = Promise.withResolvers<void>();
  const written: string[] = [];
  const output = { ended: ended.promise, add: (message) => void written.push(message) };
  const reading = { client, connectionListeners: new Set() };
  const writing = writeNew([], output, { reading, clock, topics, onWaiting: () => undefined });
  await clock.advance(25_000);
  ended.resolve();
  await writing;
  expect(written.sort()).toEqual(["audit-partition-1", "orders-partition-1"]);
});
