import { CommandType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { startFixture } from "../../testing/fixture.ts";

it.each([
  ["a new message", "t", false, true, 1],
  ["a message that it has sent again", "t", true, true, 0],
  ["a message to a non-persistent topic", "non-persistent://public/default/t", false, false, 0],
])("interprets a receipt without a position for %s", async (_, topic, reconnects, isDuplicate, warnings) => {
  const lines: string[] = [];
  const ignore = () => undefined;
  const logger = { debug: ignore, info: ignore, warn: (text: string) => lines.push(text), error: ignore };
  const { broker, client, clock, settle } = await startFixture({ logger });
  const producer = await client.createProducer({ topic, producerName: "outbox", batchingEnabled: false });
  broker.autoReceipts = false;
  const sending = producer.send("a", { sequenceId: 4 });
  await settle();
  if (reconnects) broker.connection.drop();
  await clock.advance(500);
  const body = { producerId: 0, sequenceId: 4, messageId: { ledgerId: -1, entryId: -1 } };
  broker.connection.send({ type: CommandType.SEND_RECEIPT, body });
  expect([(await sending).isDuplicate, producer.stats().duplicates]).toEqual([isDuplicate, Number(isDuplicate)]);
  expect(lines.filter((line) => line.includes("as a duplicate"))).toHaveLength(warnings);
});

it.each([
  ["the highest id again", "t", [3, 4, 4], 1],
  ["the highest id after a lower one", "t", [4, 2, 4], 1],
  ["the first id again", "t", [0, 0], 1],
  ["rising and lower ids", "t", [1, 4, 2], 0],
  ["an id again on a non-persistent topic", "non-persistent://public/default/t", [4, 4], 0],
])("warns only if the broker has stored a copy: %s", async (_, topic, ids, warnings) => {
  const lines: string[] = [];
  const ignore = () => undefined;
  const logger = { debug: ignore, info: ignore, warn: (text: string) => lines.push(text), error: ignore };
  const { client, settle } = await startFixture({ logger });
  const producer = await client.createProducer({ topic, producerName: "outbox", batchingEnabled: false });
  for (const sequenceId of ids) await Promise.all([producer.send("a", { sequenceId }), settle()]);
  expect(lines.filter((line) => line.includes("has stored two messages"))).toHaveLength(warnings);
});
