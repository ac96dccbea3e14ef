import { type Decoded, isBatchSize, type MessageMetadata, parseMetadata } from "@pulsewire/protocol";
import { chunkRole, isChunk } from "../consuming/partition/chunks/chunk-role.ts";
import type { EntryConsumer } from "../consuming/partition/wire/entry-consumer.ts";
import type { SegmentEnd } from "../consuming/partition/wire/partition-scope.ts";
import { ORDERED_TYPES, RawSubscription, startAfter } from "../consuming/partition/wire/raw-subscription.ts";
import type { ClientContext } from "../context/client-context.ts";
import { type PulsarError, TimeoutError } from "../errors/errors.ts";
import type { ChunkPlace } from "../messages/message-id.ts";
import { parseTopic, wholeTopic } from "../messages/parse-topic.ts";
import { readLayout } from "./layout-watch.ts";

/** Number of messages that the broker can send ahead. */
const PERMITS = 1000;
/** Time in ms without a message after which an open transaction probably hides the end of the segment. */
const QUIET_MS_MAX = 1000;

/**
 * Reads a sealed segment to its end, and returns the chunks that belong to no complete message. The producers have sent
 * these messages again to the next segments. Returns `undefined` while further chunks can arrive: if the segment accepts
 * messages, or if an open transaction hides its end. Rejects with a `PulsarError`.
 */
export async function unfinishedChunks(
  context: ClientContext,
  { topic, base, connection, after }: SegmentEnd,
): Promise<readonly ChunkPlace[] | undefined> {
  const { segments } = await readLayout(context, parseTopic(wholeTopic(base)));
  if (segments.some((segment) => segment.topic === topic && segment.active)) return undefined;
  const reading = new ChunkReading();
  const consumer = await RawSubscription.open(connection, context.nextId(), {
    topic,
    subscription: `unfinished-chunks-${context.runtime.random.bytes(5).join("")}`,
    types: ORDERED_TYPES,
    start: startAfter(after),
    onEntry: (place, entry) => reading.onEntry(place, entry),
    onEndOfTopic: () => reading.onEnd(),
    onClosed: (error) => reading.onClosed(error),
  });
  try {
    return await reading.finish(context, consumer);
  } finally {
    await consumer.close();
  }
}

/** Receives the entries of a sealed segment. */
class ChunkReading {
  readonly #chunks = new ChunkSequences();
  #received: ChunkPlace[] = [];
  #permitsUsed = 0;
  #isAtEnd = false;
  #error: PulsarError | undefined;
  #changed: PromiseWithResolvers<void> = Promise.withResolvers();

  onEntry(place: ChunkPlace, entry: Uint8Array): void {
    this.#received.push(place);
    let messages = 1;
    try {
      const metadata = parseMetadata(entry);
      const { numMessagesInBatch = 1 } = metadata;
      if (isBatchSize(numMessagesInBatch)) messages = numMessagesInBatch;
      this.#chunks.add(metadata, place);
    } catch {
      // An unreadable entry contains no chunk that a consumer could use.
    }
    this.#permitsUsed += messages;
    this.#changed.resolve();
  }

  onEnd(): void {
    this.#isAtEnd = true;
    this.#changed.resolve();
  }

  onClosed(error: PulsarError): void {
    this.#error = error;
    this.#changed.resolve();
  }

  /** Acknowledges the entries until the broker reports the end. */
  async finish(context: ClientContext, consumer: EntryConsumer): Promise<readonly ChunkPlace[] | undefined> {
    consumer.request(PERMITS);
    const late = (): PulsarError => new TimeoutError("the end of the segment is hidden");
    while (!this.#isAtEnd) {
      if (this.#error !== undefined) throw this.#error;
      if (this.#received.length === 0) {
        this.#changed = Promise.withResolvers();
        const isQuiet = await context.waits.bounded(this.#changed.promise, QUIET_MS_MAX, late).then(
          () => false,
          () => true,
        );
        if (isQuiet) return undefined;
        continue;
      }
      const received = this.#received;
      this.#received = [];
      consumer.request(this.#permitsUsed);
      this.#permitsUsed = 0;
      await consumer.acknowledge(received);
    }
    return this.#chunks.unfinished();
  }
}

/** Finds the chunks that belong to no complete message. */
export class ChunkSequences {
  /** The chunks of the messages that are not complete yet, by uuid. */
  readonly #begun = new Map<string, ChunkPlace[]>();
  readonly #unfinished: ChunkPlace[] = [];

  /** Adds the next entry of the topic. Ignores entries that are not chunks. */
  add(metadata: Decoded<MessageMetadata>, place: ChunkPlace): void {
    if (!isChunk(metadata)) return;
    const { uuid = "" } = metadata;
    const places = this.#begun.get(uuid) ?? [];
    const role = chunkRole(metadata, places.length);
    if (role === "first" || role === "afterGap") this.#drop(uuid);
    if (role === "first") this.#begun.set(uuid, [place]);
    else if (role === "next") places.push(place);
    else if (role === "last") this.#begun.delete(uuid);
    else this.#unfinished.push(place);
  }

  /** Returns the unfinished chunks. Called at the end of the topic. */
  unfinished(): readonly ChunkPlace[] {
    for (const uuid of [...this.#begun.keys()]) this.#drop(uuid);
    return this.#unfinished;
  }

  #drop(uuid: string): void {
    this.#unfinished.push(...(this.#begun.get(uuid) ?? []));
    this.#begun.delete(uuid);
  }
}
