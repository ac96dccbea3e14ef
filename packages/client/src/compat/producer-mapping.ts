import { isScalable } from "../messages/parse-topic.ts";
import type { ProducerOptions } from "../producing/options/producer-options.ts";
import type { ProducerConfig } from "./config.ts";
import { FileKeyReader } from "./crypto-key-reader.ts";
import type { Edition } from "./edition.ts";
import { wrapOutgoing } from "./message.ts";
import { schemaOf } from "./schema-info.ts";
import {
  type Accepted,
  accepted,
  anyIn,
  flagIn,
  functionIn,
  nameFrom,
  numberFrom,
  type OnIgnored,
  objectIn,
  present,
  propertiesIn,
  stringsIn,
  textIn,
} from "./values.ts";

const OPTIONS = {
  topic: textIn,
  producerName: textIn,
  sendTimeoutMs: numberFrom(1),
  initialSequenceId: numberFrom(-1),
  maxPendingMessages: numberFrom(1),
  maxPendingMessagesAcrossPartitions: numberFrom(1),
  blockIfQueueFull: flagIn,
  messageRoutingMode: nameFrom({
    UseSinglePartition: "SinglePartition",
    RoundRobinDistribution: "RoundRobinPartition",
    CustomPartition: "CustomPartition",
  }),
  messageRouter: functionIn,
  hashingScheme: nameFrom({
    Murmur3_32Hash: "Murmur3_32Hash",
    BoostHash: "BoostHash",
    JavaStringHash: "CppStringHash",
  }),
  compressionType: nameFrom({ None: "NONE", Zlib: "ZLIB", LZ4: "LZ4", ZSTD: "ZSTD", SNAPPY: "SNAPPY" }),
  batchingEnabled: flagIn,
  batchingMaxPublishDelayMs: numberFrom(1),
  batchingMaxMessages: numberFrom(1),
  batchingMaxAllowedSizeInBytes: numberFrom(1),
  batchingType: nameFrom({ DefaultBatching: "Default", KeyBasedBatching: "KeyBased" }),
  accessMode: nameFrom({
    Shared: "Shared",
    Exclusive: "Exclusive",
    WaitForExclusive: "WaitForExclusive",
    ExclusiveWithFencing: "ExclusiveWithFencing",
  }),
  properties: propertiesIn,
  schema: objectIn,
  chunkingEnabled: flagIn,
  encryptionKey: textIn,
  encryptionKeys: stringsIn,
  // An invalid source of keys must fail, because ignoring it would send messages unencrypted.
  publicKeyPath: anyIn,
  cryptoKeyReader: anyIn,
  cryptoFailureAction: nameFrom({ FAIL: "FAIL", SEND: "SEND" }),
} satisfies Record<keyof ProducerConfig, unknown>;

type Options = Accepted<typeof OPTIONS>;

/** Converts the official client's options. Throws the errors of the official client. */
export function producerOptions(config: ProducerConfig, edition: Edition, onIgnored: OnIgnored): ProducerOptions {
  const c = accepted(OPTIONS, config, onIgnored);
  const { topic } = c;
  if (topic === undefined)
    throw new Error("Topic is required and must be specified as a string when creating producer");
  return {
    topic,
    ...edition.defaults.producer,
    ...present({
      batchingMaxPublishDelayMs: c.batchingMaxPublishDelayMs,
      producerName: c.producerName,
      sendTimeoutMs: c.sendTimeoutMs,
      initialSequenceId: numberFrom(edition.initialSequenceIdMin)(c.initialSequenceId),
      maxPendingMessages: c.maxPendingMessages,
      maxPendingMessagesAcrossPartitions: c.maxPendingMessagesAcrossPartitions,
      blockIfQueueFull: c.blockIfQueueFull,
      hashingScheme: c.hashingScheme ?? (isScalable(topic) ? undefined : edition.defaults.hashingScheme),
      compressionType: c.compressionType,
      // A batch cannot be split into chunks.
      batchingEnabled: c.chunkingEnabled === true ? false : c.batchingEnabled,
      batchingMaxMessages: c.batchingMaxMessages,
      batchingMaxBytes: c.batchingMaxAllowedSizeInBytes,
      batchingType: c.batchingType,
      accessMode: c.accessMode,
      properties: c.properties,
      schema: schemaOf(c.schema),
      chunkingEnabled: c.chunkingEnabled,
    }),
    ...routing(c, onIgnored),
    ...encryption(c, onIgnored),
  };
}

function routing(c: Options, onIgnored: OnIgnored): Pick<ProducerOptions, "messageRoutingMode" | "messageRouter"> {
  const { messageRoutingMode = "RoundRobinPartition", messageRouter } = c;
  if (messageRoutingMode !== "CustomPartition") {
    if (messageRouter !== undefined) onIgnored("messageRouter", "messageRoutingMode is not CustomPartition");
    return { messageRoutingMode };
  }
  if (messageRouter === undefined) {
    onIgnored("messageRoutingMode", "CustomPartition needs a messageRouter");
    return { messageRoutingMode: "SinglePartition" };
  }
  return {
    messageRoutingMode,
    messageRouter: (message, numPartitions) => {
      // The official client converts the result to a whole number, and reports `UnknownError` for other partitions.
      const chosen = Number(messageRouter(wrapOutgoing(message), { numPartitions })) | 0;
      if (chosen >= 0 && chosen < numPartitions) return chosen;
      throw new Error(`messageRouter returned ${chosen}, but the topic has ${numPartitions} partitions`);
    },
  };
}

function encryption(c: Options, onIgnored: OnIgnored): object {
  const encryptionKeys = [c.encryptionKey ?? [], c.encryptionKeys ?? []].flat();
  const publicKeyPath = c.publicKeyPath as string | undefined;
  const reader = c.cryptoKeyReader ?? (publicKeyPath === undefined ? undefined : new FileKeyReader({ publicKeyPath }));
  if (reader !== undefined && encryptionKeys.length > 0) {
    return { encryptionKeys, cryptoKeyReader: reader, ...present({ cryptoFailureAction: c.cryptoFailureAction }) };
  }
  if (reader !== undefined || encryptionKeys.length > 0) {
    onIgnored("the encryption", "it needs both the name of a key, and publicKeyPath or cryptoKeyReader");
  }
  return {};
}
