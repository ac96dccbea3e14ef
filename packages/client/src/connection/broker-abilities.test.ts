import { type CommandConnected, CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { startFixture } from "../testing/fixture.ts";

const PULSAR_2_10 = { protocolVersion: 19, maxMessageSize: 5_000_000 };
const PULSAR_2_11 = { ...PULSAR_2_10, featureFlags: { supportsTopicWatchers: true } };
const PULSAR_3 = { ...PULSAR_2_11, protocolVersion: 21 };
const PROXY = { protocolVersion: 21, featureFlags: { supportsGetPartitionedMetadataWithoutAutoCreation: true } };

async function startOn(connected: Partial<CommandConnected>): ReturnType<typeof startFixture> {
  const fixture = await startFixture();
  fixture.broker.on(CommandType.CONNECT, (_, connection) => {
    connection.send({ type: CommandType.CONNECTED, body: { serverVersion: "Pulsar Server", ...connected } });
    return true;
  });
  return fixture;
}

describe("a producer on an older broker", () => {
  it("announces transactions, so that the broker hides aborted messages", async () => {
    const { client, broker } = await startOn(PULSAR_3);
    await client.createProducer({ topic: "t" });
    expect(broker.of(CommandType.PRODUCER)).toMatchObject([{ txnEnabled: true }]);
  });

  it("fences on Pulsar 2.11, and is rejected on 2.10", async () => {
    const options = { topic: "t", accessMode: "ExclusiveWithFencing" } as const;
    expect((await (await startOn(PULSAR_2_11)).client.createProducer(options)).isConnected).toBe(true);
    const { client, broker } = await startOn(PULSAR_2_10);
    await expect(client.createProducer(options)).rejects.toMatchObject({ code: "Unsupported" });
    expect(broker.of(CommandType.PRODUCER)).toEqual([]);
  });

  it.each([
    ["the last of 2 chunks on Pulsar 2.10", PULSAR_2_10, 2],
    ["3 of 4 chunks on any version", PULSAR_3, 4],
  ])("rejects a message after the broker has dropped %s, and continues", async (_, connected, chunks) => {
    const { client, broker } = await startOn(connected);
    broker.on(CommandType.SEND, ({ producerId, sequenceId }, connection) => {
      if ((broker.sent.at(-1)?.entry.metadata.chunkId ?? 0) === 0) return false;
      const messageId = { ledgerId: -1, entryId: -1 };
      connection.send({ type: CommandType.SEND_RECEIPT, body: { producerId, sequenceId, messageId } });
      return true;
    });
    const producer = await client.createProducer({ topic: "t", chunkingEnabled: true, chunkMaxMessageSize: 1024 });
    await expect(producer.send(new Uint8Array(chunks * 1024))).rejects.toMatchObject({ code: "Unsupported" });
    expect((await producer.send("small")).ledgerId).toBe(1);
    expect(broker.connections).toHaveLength(1);
  });
});

describe.each([
  ["an older broker", PULSAR_3],
  ["Pulsar's proxy", PROXY],
])("the partitions of a topic on %s", (_, connected) => {
  it("are requested only if the topic is listed, because the request would create it", async () => {
    const { client, broker } = await startOn(connected);
    const topics = ["plain", "parts-partition-0", "typos"].map((name) => `persistent://public/default/${name}`);
    broker.on(CommandType.GET_TOPICS_OF_NAMESPACE, ({ requestId, topicsPattern }, connection) => {
      const matching = topics.filter((topic) => new RegExp(topicsPattern).test(topic.replace(/-partition-\d+$/, "")));
      connection.send({ type: CommandType.GET_TOPICS_OF_NAMESPACE_RESPONSE, body: { requestId, topics: matching } });
      return true;
    });
    await expect(client.getPartitionsForTopic("typo")).rejects.toMatchObject({ code: "TopicNotFound" });
    expect(broker.of(CommandType.PARTITIONED_METADATA)).toEqual([]);
    for (const name of ["plain", "parts", "parts-partition-0"]) await client.getPartitionsForTopic(name);
    expect(broker.of(CommandType.PARTITIONED_METADATA)).toHaveLength(3);
  });

  it("are still available to a role that cannot list the namespace", async () => {
    const { client, broker } = await startOn(connected);
    broker.on(CommandType.GET_TOPICS_OF_NAMESPACE, ({ requestId }, connection) => {
      connection.send({
        type: CommandType.ERROR,
        body: { requestId, error: ServerError.AuthorizationError, message: "no" },
      });
      return true;
    });
    expect(await client.getPartitionsForTopic("t")).toEqual(["persistent://public/default/t"]);
  });
});
