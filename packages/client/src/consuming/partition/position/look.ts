import type { Decoded, MessageMetadata } from "@pulsewire/protocol";
import type { Connection } from "../../../connection/connection.ts";
import { consumerClosed, PulsarError, TimeoutError } from "../../../errors/errors.ts";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { compareEntries } from "../entries/places.ts";
import type { LastMessage } from "../wire/consumer-wire.ts";
import { readable } from "../wire/entry-scan.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import { ALL_TYPES, ORDERED_TYPES, RawSubscription, temporaryName } from "../wire/raw-subscription.ts";

/** Time in ms without an entry after which the client asks whether the broker has skipped the rest. */
const QUIET_MS = 1000;
/** Maximum time in ms for which the consumer of a durable subscription waits for an entry. */
const DURABLE_MS_MAX = 3000;

/** An entry that has arrived. A damaged one has no metadata. */
export interface SeenEntry extends ChunkPlace {
  readonly metadata: Decoded<MessageMetadata> | undefined;
}

/** Where a new subscription is, and the first entry that it has received. */
export interface Sight extends LastMessage {
  readonly first?: SeenEntry | undefined;
}

export interface LookOptions {
  /** Reads the first entry: `last` waits while the topic has a later message, and `briefly` for a moment even without one. */
  readonly awaits?: "last" | "briefly";
  readonly readCompacted?: boolean;
}

/** Thrown when the broker answers, but does not show the entry that a check needs. */
export class HiddenEntryError extends PulsarError {
  constructor(detail: string) {
    super("Timeout", detail);
  }
}

/** Opens a temporary subscription at an id, and closes it again. Rejects with a `PulsarError`. */
export async function look(
  scope: PartitionScope,
  connection: Connection,
  start: ChunkPlace,
  { awaits, readCompacted }: LookOptions = {},
): Promise<Sight> {
  const { context, options, topic } = scope;
  const arrived = Promise.withResolvers<SeenEntry>();
  const closed = Promise.withResolvers<PulsarError>();
  const raw = await RawSubscription.open(connection, context.nextId(), {
    topic,
    subscription: temporaryName(context, options.subscription, "check"),
    types: readCompacted ? ORDERED_TYPES : ALL_TYPES,
    start,
    beyondEnd: start.ledgerId < 0 ? "Earliest" : "Latest",
    readCompacted,
    onEntry: (place, bytes) => arrived.resolve({ metadata: readable(bytes)?.metadata, ...place }),
    onClosed: closed.resolve,
  });
  const read = async (): Promise<Sight> => {
    const asking = raw.lastMessageId();
    if (awaits === undefined) return asking;
    raw.request(1);
    const initial = await asking;
    const first = await (awaits === "briefly"
      ? briefly(scope, arrived.promise)
      : firstEntry(scope, raw, initial, arrived.promise));
    // A delayed message is missing from a shared subscription, but not from its topic.
    const mayBeDelayed = raw.isShared && initial.markDelete?.ledgerId === start.ledgerId && isBehind(initial);
    if (mayBeDelayed && (first === undefined || compareEntries(first, start) !== 0))
      throw new HiddenEntryError("the topic allows only shared subscriptions");
    return { ...initial, first };
  };
  try {
    return await Promise.race([read(), closed.promise.then((error) => Promise.reject(error))]);
  } finally {
    await raw.close();
  }
}

/**
 * Waits for the first entry of a subscription while it has one, which can take long under a rate limit. A durable consumer
 * rejects with `HiddenEntryError` instead, because its messages and acknowledgements are waiting.
 */
export async function firstEntry(
  scope: PartitionScope,
  subscription: { lastMessageId(): Promise<LastMessage> },
  initial: LastMessage,
  arrived: Promise<SeenEntry>,
): Promise<SeenEntry | undefined> {
  const { topic, options, consumer } = scope;
  for (let now = initial, waitedMs = 0; isBehind(now); waitedMs += QUIET_MS) {
    if (options.durable && waitedMs >= DURABLE_MS_MAX) throw new HiddenEntryError("the broker sent no entry in time");
    const first = await briefly(scope, arrived);
    if (first !== undefined) return first;
    if (!consumer.isLive) throw consumerClosed(topic);
    now = await subscription.lastMessageId();
  }
  return undefined;
}

function isBehind({ last, markDelete }: LastMessage): boolean {
  return last.entryId >= 0 && markDelete !== undefined && compareEntries(markDelete, last) < 0;
}

/** Resolves with a result, or with `undefined` if it does not come soon. */
export function briefly<T>(
  { context, topic }: PartitionScope,
  result: Promise<T>,
  ms: number = QUIET_MS,
): Promise<T | undefined> {
  const late = (): TimeoutError => new TimeoutError(`${topic}: no entry arrived`);
  return context.waits.bounded(result, ms, late).catch(() => undefined);
}
