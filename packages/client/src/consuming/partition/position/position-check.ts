// Pulsar's protocol has no identity for a topic, and brokers silently replace a position that they do not have. These
// functions find out with temporary subscriptions what has become of a position.

import {
  CommandSubscribeInitialPosition,
  CommandSubscribeSubType,
  type Decoded,
  EARLIEST,
  LATEST,
  type MessageMetadata,
} from "@pulsewire/protocol";
import { deferred } from "@pulsewire/runtime";
import type { Connection } from "../../../connection/connection.ts";
import type { ConsumerHandler } from "../../../connection/handlers.ts";
import { consumerClosed, TimeoutError, toPulsarError } from "../../../errors/errors.ts";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { gapOf } from "../../options/gap.ts";
import { fingerprintOf } from "../entries/fingerprint.ts";
import { compareEntries } from "../entries/places.ts";
import { ConsumerWire, type LastMessage } from "../wire/consumer-wire.ts";
import { readable, temporarySubscription } from "../wire/entry-scan.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import type { Witness } from "./start-position.ts";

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
  readonly first: SeenEntry | undefined;
}

/** What has become of a witness. */
export type Finding =
  | { readonly kind: "same"; readonly witness: Witness }
  /** `isByTime` is set if that is only likely, so that reading continues at the witness's time. */
  | { readonly kind: "replaced"; readonly isByTime?: boolean }
  /** The topic starts after it, with the ledger of `head`. `end` is the last entry that the broker has written. */
  | { readonly kind: "gone"; readonly head: Witness; readonly end: ChunkPlace };

/** Resolves with what has become of a witness. Rejects with a `PulsarError`. */
export async function findWitness(scope: PartitionScope, connection: Connection, witness: Witness): Promise<Finding> {
  const { ledgerId, entryId, fingerprint } = witness;
  const same: Finding = { kind: "same", witness };
  const there = entryId < 0 ? undefined : await look(scope, connection, { ledgerId, entryId }, "last");
  const compared = compareWith(witness, there?.first);
  if (compared !== undefined) return compared;
  const { markDelete: head, last } = await look(scope, connection, EARLIEST);
  if (head === undefined || (entryId < 0 && head.ledgerId === ledgerId && last.entryId >= 0)) return same;
  const { markDelete: end = head, last: lastAtEnd } = await look(scope, connection, LATEST);
  if (ledgerId < head.ledgerId) return { kind: "gone", head: { ledgerId: head.ledgerId, entryId: -1 }, end };
  // The topic has written the witness's id and has no message left, whichever ledger the broker names as its first.
  const isInLastLedger = ledgerId === end.ledgerId && entryId <= end.entryId;
  if (fingerprint !== undefined && isInLastLedger && lastAtEnd.entryId < 0) {
    return { kind: "gone", head: { ledgerId, entryId: -1 }, end };
  }
  // Brokers remove entries only from the head, so a topic with earlier entries must have the witness too.
  if (there === undefined) return ledgerId === head.ledgerId ? same : { kind: "replaced" };
  if (compareEntries(end, witness) < 0) return { kind: "replaced" };
  if (fingerprint === undefined) {
    // An entry that the client has never read can be hidden, such as a marker.
    if ((there.first?.ledgerId ?? ledgerId) === ledgerId) return same;
    if (witness.lastAtMs !== undefined) return { kind: "replaced", isByTime: true };
    return there.markDelete?.ledgerId === ledgerId ? same : { kind: "replaced" };
  }
  // Some versions name the last compacted message as the last one, although later entries exist.
  const first = there.first ?? (await look(scope, connection, { ledgerId, entryId }, "briefly")).first;
  return compareWith(witness, first) ?? { kind: "replaced" };
}

/** Compares a witness with an entry. Returns `undefined` if the entry has another id. */
export function compareWith(witness: Witness, entry: SeenEntry | undefined): Finding | undefined {
  if (entry === undefined || compareEntries(entry, witness) !== 0) return undefined;
  if (entry.metadata === undefined) return { kind: "same", witness };
  const found = witnessOf(entry);
  const { fingerprint = found.fingerprint, lastAtMs = Number.POSITIVE_INFINITY } = witness;
  const isSame = fingerprint === found.fingerprint && entry.metadata.publishTime <= lastAtMs;
  return isSame ? { kind: "same", witness: found } : { kind: "replaced", isByTime: witness.fingerprint === undefined };
}

export function witnessOf({ ledgerId, entryId, metadata }: SeenEntry): Witness {
  return { ledgerId, entryId, fingerprint: metadata && fingerprintOf(metadata) };
}

/**
 * Opens a temporary subscription at an id. With `awaits`, reads its first entry: `last` waits while the topic has a
 * later message, and `briefly` waits for a moment even without one. Rejects with a `PulsarError`.
 */
export async function look(
  scope: PartitionScope,
  connection: Connection,
  startMessageId: ChunkPlace,
  awaits?: "last" | "briefly",
): Promise<Sight> {
  const { context, topic } = scope;
  const arrived = deferred<SeenEntry>();
  const detached = deferred<never>();
  const handler: ConsumerHandler = {
    onMessage: ({ messageId: { ledgerId, entryId } }, bytes) =>
      arrived.resolve({ ledgerId, entryId, metadata: readable(bytes)?.metadata }),
    onActiveChange: () => undefined,
    onEndOfTopic: () => undefined,
    onDetached: ({ error }) => detached.reject(error),
  };
  const own = { topic, subscription: temporarySubscription(scope, "check"), consumerId: context.nextId() };
  const wire = new ConsumerWire({ ...own, partition: -1 });
  const read = async (): Promise<Sight> => {
    await wire.subscribe(connection, handler, (requestId) => ({
      ...own,
      requestId,
      startMessageId,
      subType: CommandSubscribeSubType.Exclusive,
      durable: false,
      initialPosition: CommandSubscribeInitialPosition[startMessageId === EARLIEST ? "Earliest" : "Latest"],
      forceTopicCreation: false,
    }));
    wire.use(connection);
    const asking = wire.lastMessageId();
    if (awaits === undefined) return { ...(await asking), first: undefined };
    wire.flow(1);
    const initial = await asking;
    if (awaits === "briefly") return { ...initial, first: await briefly(scope, arrived.promise) };
    return { ...initial, first: await firstEntry(scope, wire, initial, arrived.promise) };
  };
  try {
    return await Promise.race([read(), detached.promise]);
  } finally {
    wire.detach();
    if (connection.hasConsumer(own.consumerId)) await wire.close(connection);
  }
}

/**
 * Waits for the first entry of a subscription while it has one, which can take long under a rate limit. A durable consumer
 * rejects with code `Timeout` instead, because its acknowledgements are waiting.
 */
export async function firstEntry(
  scope: PartitionScope,
  wire: ConsumerWire,
  initial: LastMessage,
  arrived: Promise<SeenEntry>,
): Promise<SeenEntry | undefined> {
  const { topic, options, consumer } = scope;
  for (let now = initial, waitedMs = 0; isBehind(now); waitedMs += QUIET_MS) {
    if (options.durable && waitedMs >= DURABLE_MS_MAX) throw new TimeoutError(`${topic}: the broker sent no entry`);
    const first = await briefly(scope, arrived);
    if (first !== undefined) return first;
    if (!consumer.isLive) throw consumerClosed(topic);
    now = await wire.lastMessageId();
  }
  return undefined;
}

function isBehind({ last, markDelete }: LastMessage): boolean {
  return last.entryId >= 0 && markDelete !== undefined && compareEntries(markDelete, last) < 0;
}

/** Resolves with a result, or with `undefined` if it does not come soon. */
export function briefly<T>({ context, topic }: PartitionScope, result: Promise<T>): Promise<T | undefined> {
  const late = (): TimeoutError => new TimeoutError(`${topic}: no entry arrived`);
  return context.waits.bounded(result, QUIET_MS, late).catch(() => undefined);
}

/** Returns whether the limits or permissions of a topic forbid a temporary subscription. */
export function isRefusal(error: unknown): boolean {
  return ["AuthorizationError", "ConsumerBusy", "IncompatibleSchema", "NotAllowedError"].includes(
    toPulsarError(error).code,
  );
}

/** Resolves with the result of a check. If the broker forbids the check, reports a possible gap instead. */
export function unlessRefused<T>({ topic, sink }: PartitionScope, check: Promise<T>): Promise<T | undefined> {
  return check.catch((error) => {
    if (!isRefusal(error)) throw error;
    sink.onGap(gapOf(topic, "removed", `the position cannot be checked: ${toPulsarError(error).message}`));
    return undefined;
  });
}
