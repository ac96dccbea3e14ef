// What an application can observe of the rules for schemas, chunks, sizes and names, with the default settings.
import { CommandType, SchemaType } from "@pulsewire/protocol";
import { adminPath, sleep } from "../client/kit.ts";
import { arrival, entryIds, type OBSERVATIONS, type Subject } from "./observations.ts";
import { happens, ownNamespace } from "./strict-observations.ts";

const NULL_LAST = { name: "a", type: ["string", "null"], default: null };
const NULL_FIRST = { name: "a", type: ["null", "string"], default: null };
const ADDED = { name: "z", type: "int", default: 1 };
const REQUIRED = { name: "r", type: "int" };

const record = (fields: readonly object[], namespace = "n"): object => ({
  type: "record",
  name: "A",
  namespace,
  fields,
});

/** Opens and closes a producer or consumer with an Avro definition. Returns whether the broker accepts it. */
async function accepts(
  subject: Subject,
  topic: string,
  role: "producer" | "consumer",
  definition?: object,
): Promise<boolean> {
  const { client } = await subject.connect();
  const schemaData = new TextEncoder().encode(JSON.stringify(definition));
  const schema = definition && { name: "", type: SchemaType.Avro, schemaData };
  try {
    await client[role](topic, 1, { schema });
  } catch {
    return false;
  }
  if (role === "producer") await client.request(CommandType.CLOSE_PRODUCER, { producerId: 1 });
  else await client.request(CommandType.CLOSE_CONSUMER, { consumerId: 1 });
  return true;
}

/** Returns for each definition in turn whether a producer and then a consumer can use it. */
async function evolution(subject: Subject, suffix: string, ...definitions: readonly object[]): Promise<boolean[][]> {
  const topic = `${subject.topic}-${suffix}`;
  const answers: boolean[][] = [];
  for (const definition of definitions) {
    answers.push([
      await accepts(subject, topic, "producer", definition),
      await accepts(subject, topic, "consumer", definition),
    ]);
  }
  return answers;
}

const chunk = (chunkId: number) => ({ uuid: "p-0", chunkId, numChunksFromMsg: 3, totalChunkMsgSize: 3 });

export const APPLICATION_OBSERVATIONS: typeof OBSERVATIONS = {
  async "a default that fits a later branch of its union"(subject) {
    return {
      first: await evolution(subject, "first", record([NULL_LAST]), record([NULL_LAST]), record([NULL_LAST, ADDED])),
      repaired: await evolution(subject, "repaired", record([NULL_LAST]), record([NULL_FIRST])),
      added: await evolution(subject, "added", record([]), record([NULL_LAST])),
      text: await evolution(subject, "text", record([]), record([{ ...NULL_FIRST, default: "x" }])),
      valid: await evolution(subject, "valid", record([]), record([NULL_FIRST])),
    };
  },

  "an Avro namespace with a hyphen": (subject) =>
    evolution(subject, "t", record([], "a-b"), record([ADDED], "a-b"), record([ADDED, REQUIRED], "a-b")),

  async "the chunks of a message for two Shared consumers"(subject) {
    const consumers = [await subject.subscribe({}), await subject.subscribe({})];
    const { client } = await subject.connect();
    await client.producer(subject.topic, 1);
    // Pulsar applies permits in the background.
    await sleep(500);
    for (let id = 0; id < 3; id++) {
      client.publish(1, 0, "x", chunk(id));
      await arrival(id + 1, ...consumers);
    }
    return { isComplete: consumers.some((consumer) => entryIds(consumer).length === 3) };
  },

  async "the chunks of a message with deduplication"(subject) {
    const { topic } = await ownNamespace(subject, undefined, { deduplicationEnabled: true });
    const { client } = await subject.connect();
    await client.producer(topic("t"), 1, { producerName: "p" });
    const stored: boolean[] = [];
    for (let id = 0; id < 3; id++) {
      client.publish(1, 0, "x", chunk(id));
      stored.push(Number((await client.next(CommandType.SEND_RECEIPT)).messageId?.entryId) === id);
    }
    return stored;
  },

  async "the schema of a deleted topic"(subject) {
    const isKept: Record<string, boolean> = {};
    const endings = ["", "/partitions"].flatMap((path) =>
      ["", "?force=true", "?deleteSchema=true"].map((query) => path + query),
    );
    for (const [i, ending] of endings.entries()) {
      const topic = `${subject.topic}-${i}`;
      const isPartitioned = ending.startsWith("/");
      if (isPartitioned) await subject.change("PUT", `${adminPath(topic)}/partitions`, 1);
      await accepts(subject, isPartitioned ? `${topic}-partition-0` : topic, "producer", record([]));
      await subject.change("DELETE", adminPath(topic) + ending);
      isKept[ending] = !(await accepts(subject, topic, "producer", record([REQUIRED])));
    }
    return isKept;
  },

  async "large properties of consumers and producers"(subject) {
    const { client } = await subject.connect();
    const { topic } = subject;
    await client.producer(topic, 1, { metadata: [{ key: "a", value: "x".repeat(20_000) }] });
    const answers: unknown[] = [];
    for (const [consumerId, value] of ["x".repeat(511), "ü".repeat(511), "x".repeat(512)].entries()) {
      const metadata = ["a", "b"].map((key) => ({ key, value }));
      const request = { topic, consumerId, subscription: "s", subType: 1, metadata } as const;
      const answer = await client.request(CommandType.SUBSCRIBE, request);
      answers.push(answer.type === CommandType.ERROR ? [answer.body.error, answer.body.message] : "accepted");
    }
    return answers;
  },

  async "the partitions of new dead-letter and retry topics"(subject) {
    const autoTopicCreationOverride = {
      allowAutoTopicCreation: true,
      topicType: "partitioned",
      defaultNumPartitions: 2,
    };
    const { topic } = await ownNamespace(subject, undefined, { autoTopicCreationOverride });
    const { client } = await subject.connect();
    const partitions: Record<string, unknown> = {};
    for (const name of ["t", "t-s-DLQ", "t-s-RETRY", "t-dlq", "t-DLQ-x", "t-partition-0-s-DLQ"]) {
      partitions[name] = (
        await client.request(CommandType.PARTITIONED_METADATA, { topic: topic(name) })
      ).body.partitions;
    }
    return partitions;
  },

  async "a partition without its partitioned topic"(subject) {
    return {
      producer: await accepts(subject, `${subject.topic}-partition-3`, "producer"),
      consumer: await accepts(subject, `${subject.topic}-partition-4`, "consumer"),
    };
  },

  async "new partitions of a topic that a client of Pulsar 5 watches"(subject) {
    const { client, connected } = await subject.connect();
    if (!connected.featureFlags?.supportsScalableTopics) return "not supported";
    const path = `${adminPath(subject.topic)}/partitions`;
    const segments = async (sessionId: number): Promise<number | undefined> => {
      client.send(CommandType.SCALABLE_TOPIC_LOOKUP, { sessionId, topic: subject.topic });
      return (await client.next(CommandType.SCALABLE_TOPIC_UPDATE)).dag?.segments?.length;
    };
    await subject.change("PUT", path, 2);
    const before = await segments(1);
    await subject.change("POST", path, 3);
    const isNotified = await happens(() => client.pendingTypes.includes(CommandType.SCALABLE_TOPIC_UPDATE));
    return { before, isNotified, after: await segments(2) };
  },

  // This comes last, because it leaves a request of Pulsar 5.0 without an answer.
  async "a peek at a message with large properties"(subject) {
    await subject.subscribe({});
    const isReturned: Record<number, boolean> = {};
    for (const [i, length] of [7000, 8200, 15_000, 16_400].entries()) {
      await subject.publish({ properties: [{ key: "a", value: "x".repeat(length) }] });
      // Our admin client sends this parameter, and Pulsar ignores it.
      const url = `${subject.adminUrl}${adminPath(subject.topic)}/subscription/s/position/${i + 1}?textsInBody=true`;
      const signal = AbortSignal.timeout(10_000);
      try {
        isReturned[length] = (await fetch(url, { signal })).ok;
      } catch (error) {
        if (!signal.aborted) throw error;
        isReturned[length] = false;
      }
    }
    return isReturned;
  },
};
