import { isBatchSize, type ParsedEntry, parseEntry, verifyChecksum } from "@pulsewire/protocol";
import type { Connection } from "../../../connection/connection.ts";
import { type PulsarError, TimeoutError } from "../../../errors/errors.ts";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { compareEntries } from "../entries/places.ts";
import type { PartitionScope } from "./partition-scope.ts";
import { ORDERED_TYPES, RawSubscription, startAfter, temporaryName } from "./raw-subscription.ts";

/** Number of messages that the broker can send ahead. */
const PERMITS = 100;
/** Time in ms without an entry after which the rest may be hidden, such as the markers of transactions. */
const QUIET_MS = 1000;

/** A part of a topic to read. */
export interface Scan {
  /** The position after which to start. Default: before the first entry. */
  readonly after: ChunkPlace | undefined;
  /** Skips the entries that were published longer ago. Only without `after`. */
  readonly rollbackMs?: number;
  /** The last entry to read. */
  readonly until: ChunkPlace;
  readonly readCompacted?: boolean;
  /** Called for each readable entry, in order. Returns true to end the scan. */
  visit(place: ChunkPlace, entry: ParsedEntry): boolean;
}

/**
 * Reads a part of a consumer's partition with a temporary subscription, without moving the consumer. Resolves with
 * whether `visit` has ended the scan. Rejects with a `PulsarError`.
 */
export async function scanEntries(scope: PartitionScope, connection: Connection, scan: Scan): Promise<boolean> {
  const { context, options, topic } = scope;
  const { clock } = context.runtime;
  const done = Promise.withResolvers<boolean | PulsarError>();
  let isOver = false;
  const end = (result: boolean | PulsarError): void => {
    isOver = true;
    done.resolve(result);
  };
  let latest: ChunkPlace | undefined;
  let latestMs = clock.monotonicMs();
  const consumer = await RawSubscription.open(connection, context.nextId(), {
    ...scan,
    topic,
    subscription: temporaryName(context, options.subscription, "scan"),
    types: ORDERED_TYPES,
    start: startAfter(scan.after),
    onClosed: end,
    onEntry(place, bytes) {
      if (isOver) return;
      [latest, latestMs] = [place, clock.monotonicMs()];
      const order = compareEntries(place, scan.until);
      const entry = order > 0 ? undefined : readable(bytes);
      const { numMessagesInBatch = 1 } = entry?.metadata ?? {};
      if (entry !== undefined && scan.visit(place, entry)) end(true);
      else if (order >= 0) end(false);
      else consumer.request(isBatchSize(numMessagesInBatch) ? numMessagesInBatch : 1);
    },
  });
  const check = async (): Promise<void> => {
    const quietMs = clock.monotonicMs() - latestMs;
    if (quietMs >= context.operationTimeoutMs)
      return end(new TimeoutError(`${topic}: the broker sent no more entries`));
    if (quietMs < QUIET_MS) return;
    // The broker acknowledges the entries that it hides, so the subscription passes them once all others are released.
    if (latest !== undefined) consumer.release([latest]);
    const { markDelete } = await consumer.lastMessageId();
    if (markDelete !== undefined && compareEntries(markDelete, scan.until) >= 0) end(false);
  };
  const ticker = clock.setTicker(QUIET_MS, () => void check().catch(end), { keepAlive: true });
  consumer.request(PERMITS);
  const result = await done.promise;
  ticker.cancel();
  await consumer.close();
  if (typeof result !== "boolean") throw result;
  return result;
}

/** Parses an entry. Returns `undefined` if it is damaged. */
export function readable(bytes: Uint8Array): ParsedEntry | undefined {
  try {
    return verifyChecksum(bytes) ? parseEntry(bytes) : undefined;
  } catch {
    // The consumer reports a damaged entry when it receives the entry itself.
    return undefined;
  }
}
