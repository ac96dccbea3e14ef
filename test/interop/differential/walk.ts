import type { SubscriptionType } from "@pulsewire/client";
import type { Random } from "@pulsewire/runtime";

/** How a producer packs messages into entries. */
export type Packing = "single" | "batch" | "key batch" | "chunks" | "encrypted batch" | "compressed batch";

/** How a consumer's application gets its messages. */
export type Receiving = "listener" | "receive" | "batch receive";

/** What stays the same in one walk: a topic, a subscription, and how clients use them. */
export interface Walk {
  readonly seed: number;
  readonly type: SubscriptionType;
  /** Consumers at a time, at most. */
  readonly consumersMax: number;
  readonly receiverQueueSize: number;
  readonly receiving: Receiving;
  readonly packings: readonly Packing[];
  /** The broker drops messages whose sequence id is not above the last one of their producer. */
  readonly deduplication: boolean;
  /** The subscription is created over REST, before its topic exists. */
  readonly createdByAdmin: boolean;
  readonly steps: number;
  /** Some steps are transactions. */
  readonly transactional: boolean;
  /** All consumers connect before the first step, so that they compete for most messages. */
  readonly startsWithConsumers: boolean;
}

/** How the servers of a run deliver. */
export interface Rules {
  /** The version whose profile our server has, if any. */
  readonly version: string | undefined;
  /** Whether an acknowledged message can arrive again because other messages of its batch were not acknowledged. */
  readonly repeatsBatches: boolean;
  /** Whether that only happens after an unload. */
  readonly keepsBatchIndexes: boolean;
  /** Whether a Key_Shared consumer that joins waits for its own keys only, instead of all earlier messages. */
  readonly drainsKeys: boolean;
  readonly hasTransactions: boolean;
}

/** One consumer with the client's defaults, and one kind of producer. */
export const PLAIN_WALK: Walk = {
  seed: -1,
  type: "Exclusive",
  consumersMax: 1,
  receiverQueueSize: 1000,
  receiving: "listener",
  packings: ["single"],
  deduplication: false,
  createdByAdmin: false,
  steps: 0,
  transactional: false,
  startsWithConsumers: false,
};

const TYPES: readonly SubscriptionType[] = ["Exclusive", "Failover", "Shared", "Key_Shared"];
const PACKINGS: readonly Packing[] = ["single", "batch", "key batch", "chunks", "encrypted batch", "compressed batch"];
const RECEIVING: readonly Receiving[] = ["listener", "receive", "batch receive"];
/**
 * Names of consumers whose points on the Key_Shared hash ring do not collide. A shared point belongs to the consumer
 * that connects first, and this order varies after an unload.
 */
export const CONSUMERS = ["ada", "ben", "eve"] as const;
/** Small queues test the flow of permits; 1000 is the default. */
const QUEUE_SIZES = [1, 3, 10, 1000] as const;
const STEPS_MAX = 30;

export function pick<T>(random: Random, from: readonly T[]): T {
  return from[random.integer(from.length)] as T;
}

/** Draws a walk from its seed. */
export function planWalk(seed: number, random: Random): Walk {
  const type = pick(random, TYPES);
  const deduplication = random.integer(4) === 0;
  return {
    seed,
    type,
    consumersMax: type === "Exclusive" ? 1 : 1 + random.integer(3),
    receiverQueueSize: pick(random, QUEUE_SIZES),
    receiving: pick(random, RECEIVING),
    packings: packingsFor(type, random),
    deduplication,
    createdByAdmin: random.integer(4) === 0,
    steps: 5 + random.integer(STEPS_MAX - 5),
    // Deduplicated messages have sequence ids of their own, which an aborted transaction would use up.
    transactional: !deduplication && random.integer(3) === 0,
    startsWithConsumers: type !== "Exclusive" && random.integer(2) === 0,
  };
}

/** Returns a walk without what the servers lack, and without what timing decides under their rules. */
export function fitted(walk: Walk, { version, hasTransactions, keepsBatchIndexes, drainsKeys }: Rules): Walk {
  // With transactions on, Pulsar remembers some acknowledgements within batches although batch indexes are off.
  const hasBatches = keepsBatchIndexes || !hasTransactions;
  // In a classic Key_Shared subscription, who gets what depends on how full the queues are when a consumer joins.
  // In the same versions, a Shared subscription can stop for good if the chunks of a message exceed a queue.
  const isFragile = walk.type === "Key_Shared" || (walk.type === "Shared" && walk.packings.includes("chunks"));
  const needsRoom = !drainsKeys && isFragile && walk.consumersMax > 1;
  return {
    ...walk,
    transactional: walk.transactional && hasTransactions,
    // This version takes the later chunks of a message for duplicates.
    deduplication: walk.deduplication && !(version === "2.10.2" && walk.packings.includes("chunks")),
    packings: hasBatches ? walk.packings : ["single", ...walk.packings.filter((packing) => packing === "chunks")],
    receiverQueueSize: needsRoom ? PLAIN_WALK.receiverQueueSize : walk.receiverQueueSize,
  };
}

/** Key_Shared needs all messages of an entry to have one key, so batches of mixed keys are not drawn for it. */
function packingsFor(type: SubscriptionType, random: Random): readonly Packing[] {
  const allowed = type === "Key_Shared" ? PACKINGS.filter((p) => !p.endsWith(" batch") || p === "key batch") : PACKINGS;
  const chosen = allowed.filter((p) => p !== "batch" || type !== "Key_Shared").filter(() => random.integer(2) === 0);
  return chosen.length === 0 ? ["single"] : chosen;
}

export function describeWalk(walk: Walk): string {
  const { type, consumersMax, receiving, receiverQueueSize, packings, deduplication, createdByAdmin, transactional } =
    walk;
  return [
    `${type}, up to ${consumersMax} consumers (${receiving}, queue ${receiverQueueSize})`,
    `producers: ${packings.join(", ")}${deduplication ? ", deduplicated" : ""}`,
    ...(transactional ? ["transactions"] : []),
    ...(createdByAdmin ? ["subscription created over REST"] : []),
  ].join("; ");
}
