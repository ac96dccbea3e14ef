import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { MessageId } from "../messages/message-id.ts";
import { type Fixture, startFixture } from "../testing/fixture.ts";
import type { Reader } from "./reader.ts";
import { parsePosition } from "./stored-position.ts";

const TOPIC = "persistent://public/default/t";
const DISCOVERY_MS = 60_000;

/** Starts a reader of two partitions. The broker rejects a subscription to the topic without a partition, or ignores it. */
async function start(answers: boolean): Promise<Fixture & { reader: Reader; report(partitions: number): void }> {
  const fixture = await startFixture();
  const { broker, client } = fixture;
  let reported = 2;
  broker.on(CommandType.PARTITIONED_METADATA, ({ requestId }, connection) => {
    const body = { requestId, partitions: reported, response: 0 as const };
    connection.send({ type: CommandType.PARTITIONED_METADATA_RESPONSE, body });
    return true;
  });
  broker.on(CommandType.SUBSCRIBE, ({ requestId, topic }, connection) => {
    if (topic !== TOPIC) return false;
    const body = { requestId, error: ServerError.TopicNotFound, message: "deleted" };
    if (answers) connection.send({ type: CommandType.ERROR, body });
    return true;
  });
  const reader = await client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  const report = (partitions: number): void => {
    reported = partitions;
  };
  return { ...fixture, reader, report };
}

describe("a reader's position", () => {
  it.each([
    ["has failed", true],
    ["is pending", false],
  ])("causes no gap if a deleted topic seemed to have no partitions, and subscribing to it %s", async (_, answers) => {
    const { broker, client, clock, reader, report } = await start(answers);
    report(0);
    await clock.advance(DISCOVERY_MS + 1000);
    expect(broker.of(CommandType.SUBSCRIBE).map(({ topic }) => topic)).toContain(TOPIC);
    const startPosition = reader.position;
    report(2);
    const gaps: string[] = [];
    await client.createReader({ topic: TOPIC, startPosition, onGap: ({ topic }) => void gaps.push(topic) });
    expect(gaps).not.toContain(TOPIC);
  });

  it("includes a later partition once the reader has subscribed to it", async () => {
    const { clock, reader, report } = await start(true);
    report(3);
    await clock.advance(DISCOVERY_MS + 1000);
    expect([...parsePosition(reader.position, TOPIC).keys()]).toEqual([0, 1, 2]);
  });
});
