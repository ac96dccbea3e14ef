import {
  type CommandSubscribe,
  CommandSubscribeInitialPosition,
  CommandSubscribeSubType,
  KeySharedMode,
  type MessageIdData,
  type Schema,
} from "@pulsewire/protocol";
import type { PulsarErrorCode } from "../../../errors/errors.ts";
import { type SchemaInfo, schemaMessage } from "../../../schema/schema-info.ts";
import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";

/** The fields of SUBSCRIBE that differ between attempts. */
export interface SubscribeArguments {
  readonly topic: string;
  readonly subscription: string;
  readonly consumerId: number;
  readonly consumerName: string;
  readonly requestId: number;
  readonly consumerEpoch: number;
  /** What a typed consumer announces if it has no `offer`. */
  readonly anySchema: Schema | undefined;
  /** The definition that the broker checks or registers. */
  readonly offer: SchemaInfo | undefined;
  /** False if the broker must not create a missing topic, because it has a `setup`. */
  readonly mayCreate: boolean;
  /** The start position of a non-durable subscription. */
  readonly startMessageId?: MessageIdData;
  /** The start position as a duration before the current time. */
  readonly startMessageRollbackDurationSec?: number;
  /** Whether a table view that has keys reads the compacted part anyway. */
  readonly resumesCompacted?: boolean | undefined;
  /** Replaces the option `initialPosition`. */
  readonly initialPosition?: ResolvedConsumerOptions["initialPosition"] | undefined;
}

/** Returns the body of SUBSCRIBE. */
export function subscribeCommand(o: ResolvedConsumerOptions, a: SubscribeArguments): CommandSubscribe {
  const readsAny = a.offer === undefined && (o.schema?.readerFor ?? o.schema?.info) !== undefined;
  return {
    topic: a.topic,
    subscription: a.subscription,
    subType: CommandSubscribeSubType[o.type],
    consumerId: a.consumerId,
    requestId: a.requestId,
    consumerName: a.consumerName,
    priorityLevel: o.priorityLevel,
    durable: o.durable,
    startMessageId: a.startMessageId,
    startMessageRollbackDurationSec: a.startMessageRollbackDurationSec,
    metadata: pairs(o.properties),
    // Compaction removes the messages that delete keys, which a table view needs once it has keys.
    readCompacted: o.readCompacted && !(o.keepsKeys === true && a.initialPosition === "Latest" && !a.resumesCompacted),
    initialPosition: CommandSubscribeInitialPosition[a.initialPosition ?? o.initialPosition],
    replicateSubscriptionState: o.replicateSubscriptionState ? true : undefined,
    // Do not recreate a deleted topic that matched a pattern.
    forceTopicCreation: a.mayCreate && o.topicsPattern === undefined && !o.needsTopic,
    keySharedMeta: keySharedMeta(o),
    subscriptionProperties: pairs(o.subscriptionProperties),
    consumerEpoch: a.consumerEpoch,
    schema: readsAny ? a.anySchema : schemaMessage(a.offer),
  };
}

/**
 * Errors that end even an attached consumer, as a missing topic does. Time can lift a rate, a limit or a permission, and
 * a producer can give a topic its schema again.
 */
export const FINAL_FOR_CONSUMER: ReadonlySet<PulsarErrorCode> = new Set<PulsarErrorCode>([
  "InvalidTopicName",
  "SubscriptionNotFound",
  "Unsupported",
  "UnsupportedVersionError",
]);

function pairs(texts: Readonly<Record<string, string>> | undefined): { key: string; value: string }[] {
  return Object.entries(texts ?? {}).map(([key, value]) => ({ key, value }));
}

function keySharedMeta(o: ResolvedConsumerOptions): CommandSubscribe["keySharedMeta"] {
  const policy = o.keySharedPolicy;
  // Also send the policy for a reader, which uses key ranges on an Exclusive subscription.
  if (o.type !== "Key_Shared" && policy === undefined) return undefined;
  const allowOutOfOrderDelivery = policy?.allowOutOfOrderDelivery ?? false;
  if (policy?.mode !== "Sticky") return { keySharedMode: KeySharedMode.AUTO_SPLIT, allowOutOfOrderDelivery };
  const hashRanges = policy.ranges.map(([start, end]) => ({ start, end }));
  const { entryBucketDispatch } = o;
  return { keySharedMode: KeySharedMode.STICKY, hashRanges, allowOutOfOrderDelivery, entryBucketDispatch };
}
