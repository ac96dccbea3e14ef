import { LETTER } from "@pulsewire/protocol/letters";
import type { ReceivedMessage } from "../../consuming/partition/entries/received-message.ts";
import { PulsarError, reasonOf, SchemaError } from "../../errors/errors.ts";
import { jobIdAt, type ParsedJobId, parseJobId } from "../../messages/job-id.ts";
import type { Message } from "../../messages/message.ts";
import { jobIdOf } from "../../queue/stored-job-id.ts";
import { comparePositions } from "../inspection/positions.ts";
import { gapOf, MessageFields, type ReadMessage, type Undecoded } from "../inspection/read-message.ts";
import type { JobState, QueueJob } from "./job-states.ts";

/** A message in one of a queue's topics. It is one job, unless it is an encrypted batch or chunk that has stayed sealed. */
export class StoredJob extends MessageFields implements ReadMessage {
  readonly content: ReadMessage["content"];
  /** The message as its reader has returned it. */
  readonly message: Message<Undecoded>;
  readonly #message: ReceivedMessage;

  constructor(message: Message<Undecoded>) {
    super(message);
    this.content = { kind: gapOf(message) ?? "bytes" };
    this.message = message;
    this.#message = message as ReceivedMessage;
  }

  get dueAt(): number {
    return this.#message.entry.metadata.deliverAtTime || this.publishTime;
  }

  /** The number of jobs in its entry, which the broker can only acknowledge together. */
  get jobsInEntry(): number {
    return this.#message.entry.metadata.numMessagesInBatch ?? 1;
  }

  /** Whether it is only one chunk of a job. A reader cannot join chunks that it cannot decrypt. */
  get isChunk(): boolean {
    const { metadata, chunks } = this.#message.entry;
    return chunks === undefined && (metadata.numChunksFromMsg ?? 1) > 1;
  }

  /** Returns whether it is, or contains, the job with an id. Two topics can repeat a stamp, so the positions must fit too. */
  has({ stamp, place }: ParsedJobId, state: JobState): boolean {
    return this.#idsIn(state).some((id) => {
      const own = parseJobId(id);
      if (own?.stamp !== stamp) return false;
      return place === undefined || own.place === undefined || this.isChunk || comparePositions(place, own.place) === 0;
    });
  }

  /** Returns its jobs as `QueueAdmin` lists them. A job in chunks has the position of the last one. */
  listed<T>(state: JobState): QueueJob<T>[] {
    const { chunkId = 0, numChunksFromMsg = 1 } = this.#message.entry.metadata;
    if (this.isChunk && chunkId < numChunksFromMsg - 1) return [];
    const { properties, dueAt } = this;
    const read = (): T => this.#value() as T;
    const retries = isLetterIn(state) ? Number(properties[LETTER.retries]) || 0 : 0;
    const isFailed = state === "failed";
    return this.#idsIn(state).map((id) => ({
      id,
      get value(): T {
        return read();
      },
      failures: isFailed ? Number(properties[LETTER.attempts]) || Math.max(1, retries) : retries,
      dueAt,
      error: isFailed ? (properties[LETTER.errorMessage] ?? properties[LETTER.error]) : undefined,
    }));
  }

  #idsIn(state: JobState): string[] {
    const { metadata } = this.#message.entry;
    const { numMessagesInBatch: length } = metadata;
    if (length === undefined || this.batchIndex >= 0) return [jobIdOf(this.#message, isLetterIn(state))];
    const { ledgerId, entryId } = this;
    return Array.from({ length }, (_, batchIndex) => jobIdAt({ ledgerId, entryId, batchIndex }, metadata));
  }

  #value(): unknown {
    const where = `message ${this.id} of ${this.topic}`;
    if (this.content.kind === "encrypted") {
      throw new PulsarError(
        "CryptoError",
        `${where} is encrypted; give the queue a cryptoKeyReader with its private key`,
      );
    }
    try {
      return (this.#message.value as Undecoded).decode();
    } catch (error) {
      if (error instanceof SchemaError) throw error;
      throw new SchemaError("SchemaDecoding", `${where} cannot be decoded: ${reasonOf(error)}`, { cause: error });
    }
  }
}

function isLetterIn(state: JobState): boolean {
  return state === "retrying" || state === "failed";
}
