import type { Decoded, MessageMetadata } from "@pulsewire/protocol";
import { sameBytes } from "@pulsewire/runtime";
import type { ClientContext } from "../../../context/client-context.ts";
import { type LatestSchema, unlessRetryable } from "../../../context/latest-schema.ts";
import { fetchSchema } from "../../../context/retry.ts";
import { PulsarError, reasonOf, SchemaError, switchedError, toPulsarError } from "../../../errors/errors.ts";
import { asOutage, findInCauses, outageOf } from "../../../errors/outage.ts";
import { borrowsBytes } from "../../../kit/text-codec.ts";
import type { Message } from "../../../messages/message.ts";
import { wholeTopic } from "../../../messages/parse-topic.ts";
import { abilitiesOf, readerFor } from "../../../schema/negotiator.ts";
import type { Schema, SchemaReader } from "../../../schema/schema.ts";
import type { SchemaInfo } from "../../../schema/schema-info.ts";
import { type SchemaOrigin, schemaOrigin } from "./schema-origin.ts";

/** Loads a schema. Resolves with `undefined` if the registry does not have it. */
export type FetchSchema = (origin: SchemaOrigin) => Promise<SchemaInfo | undefined>;

/** Stands for the schema of messages without one. */
const NONE = "none";
const VERSION_BYTES = 8;
const RELOAD = { times: 12, everyMs: 5000 };

type Known =
  | { kind: "loading"; done: Promise<void> }
  | { kind: "ready"; reader: SchemaReader<unknown>; writer: SchemaInfo | undefined }
  | { kind: "failed"; error: PulsarError; isIncompatible: boolean };

interface Entry {
  readonly metadata: Decoded<MessageMetadata>;
}

/** Decodes the values of one partition's messages. If necessary, uses the schema that each message was written with. */
export class ValueReader {
  readonly #schema: Schema<never, unknown>;
  readonly #topic: string;
  readonly #fetch: FetchSchema;
  readonly #context: ClientContext;
  readonly #reloadsLeft = new Map<string, number>();
  readonly #known = new Map<string, Known>();
  readonly #usesWriter: boolean;
  /** The reader of the latest entry. Most entries have the same version. */
  #latest: { readonly version: Uint8Array; readonly reader: SchemaReader<unknown> } | undefined;

  constructor(schema: Schema<never, unknown>, topic: string, fetch: FetchSchema, context: ClientContext) {
    this.#schema = schema;
    this.#usesWriter = schema.readerFor !== undefined || abilitiesOf(schema) !== undefined;
    this.#topic = topic;
    this.#fetch = fetch;
    this.#context = context;
  }

  /**
   * Loads the schema of an entry. Returns `undefined` if it does not have to be loaded. The promise rejects if the registry
   * cannot be reached. After other failures, reading a value of that schema throws the error.
   */
  prepare(metadata: Decoded<MessageMetadata>): Promise<void> | undefined {
    if (!this.#usesWriter || this.#latestFor(metadata) !== undefined) return undefined;
    const origin = schemaOrigin(metadata, this.#topic);
    const key = origin?.text ?? NONE;
    const known = this.#known.get(key);
    if (known?.kind === "loading") return known.done;
    // Try again after a retryable failure, because the registry may be reachable again.
    if (known?.kind === "ready" || (known?.kind === "failed" && !known.error.retryable)) return undefined;
    if (origin === undefined) {
      // Create the reader immediately for messages without a schema. There is no schema to load.
      this.#make(key, undefined);
      return undefined;
    }
    const done = this.#load(origin, this.#known.has(origin.text));
    this.#known.set(origin.text, { kind: "loading", done });
    return done;
  }

  /** Returns the value of a message. `shared` is its payload without a copy. Throws a `SchemaError` if it cannot be decoded. */
  read(message: Message<unknown>, metadata: Decoded<MessageMetadata>, shared: Uint8Array): unknown {
    if (message.hasNullValue && !this.#hasValueInKey(metadata)) {
      throw new SchemaError(
        "SchemaDecoding",
        `${this.#where(message)}: the message was sent without a value; check hasNullValue first`,
      );
    }
    try {
      const reader = this.#readerOf(message, metadata);
      if (borrowsBytes(reader.decode)) return reader.decode(shared);
      return reader.decode(message.data, message.keyBytes, message.hasNullValue);
    } catch (error) {
      if (error instanceof SchemaError) throw error;
      const detail = `${this.#where(message)} cannot be decoded: ${reasonOf(error)}`;
      throw new SchemaError("SchemaDecoding", detail, { cause: error });
    }
  }

  /** Returns whether an error, or one of its causes, says that no version of this program can decode the value of a message. */
  isUndecodable(message: Message<unknown> & { readonly entry: Entry }, error: unknown): boolean {
    if (!findInCauses(error, (cause) => cause instanceof SchemaError || undefined)) return false;
    const known = this.#knownOf(message.entry.metadata);
    if (known?.kind === "failed") return known.isIncompatible;
    // The error can be about another message, for example one of a table view.
    try {
      void message.value;
      return false;
    } catch (own) {
      return own instanceof SchemaError && own.code === "SchemaDecoding" && !findInCauses(own, mayBeNewer);
    }
  }

  /** Returns whether the key of a message is a part of its value, which then exists even without a payload. */
  #hasValueInKey(metadata: Decoded<MessageMetadata>): boolean {
    const known = this.#knownOf(metadata);
    const encoding = known?.kind === "ready" ? known.writer?.properties["kv.encoding.type"] : undefined;
    return this.#schema.keyOf !== undefined || encoding === "SEPARATED";
  }

  #knownOf(metadata: Decoded<MessageMetadata>): Known | undefined {
    return this.#known.get(schemaOrigin(metadata, this.#topic)?.text ?? NONE);
  }

  #latestFor({ schemaVersion }: Decoded<MessageMetadata>): SchemaReader<unknown> | undefined {
    const latest = this.#latest;
    return latest && schemaVersion && sameBytes(schemaVersion, latest.version) ? latest.reader : undefined;
  }

  #readerOf(message: Message<unknown>, metadata: Decoded<MessageMetadata>): SchemaReader<unknown> {
    const usual = this.#usesWriter ? this.#latestFor(metadata) : this.#schema;
    if (usual !== undefined) return usual;
    const known = this.#knownOf(metadata);
    if (known?.kind === "ready") {
      if (metadata.schemaVersion?.length)
        this.#latest = { version: Uint8Array.from(metadata.schemaVersion), reader: known.reader };
      return known.reader;
    }
    if (this.#schema.readerFor === undefined) return this.#schema;
    const origin = schemaOrigin(metadata, this.#topic);
    const isRefused = known?.kind === "failed" && outageOf(known.error) !== undefined;
    // The next attempt can use a copy of this message, for which no entry arrives.
    if (isRefused && origin !== undefined) void this.#reload(origin);
    const why = known?.kind === "failed" ? `: ${known.error.message}` : "";
    const detail = `${this.#where(message)}: cannot load the schema it was written with${why}`;
    if (known?.kind === "failed") throw new SchemaError("SchemaUnavailable", detail, { cause: known.error });
    throw asOutage(new SchemaError("SchemaUnavailable", detail));
  }

  /** Asks for a refused schema for a while, so that the next try of a paused consumer finds it. Never rejects. */
  async #reload(origin: SchemaOrigin): Promise<void> {
    const key = origin.text;
    const isRunning = this.#reloadsLeft.has(key);
    this.#reloadsLeft.set(key, RELOAD.times);
    if (isRunning) return;
    for (
      let left = RELOAD.times;
      left > 0 && this.#known.get(key)?.kind === "failed";
      left = this.#reloadsLeft.get(key) ?? 0
    ) {
      this.#reloadsLeft.set(key, left - 1);
      // Reading a value reports the error.
      await this.#load(origin, true).catch(() => undefined);
      await new Promise<void>((resolve) => this.#context.runtime.clock.setTimer(RELOAD.everyMs, resolve));
    }
    this.#reloadsLeft.delete(key);
  }

  async #load(origin: SchemaOrigin, isRepeated: boolean): Promise<void> {
    const key = origin.text;
    try {
      // A validator can read without the writer's version, if the registry has lost or hides it.
      const isOptional = this.#schema.readerFor === undefined;
      const writer = await (isOptional ? this.#fetch(origin).catch(unlessRetryable) : this.#fetch(origin));
      if (writer !== undefined || isOptional) this.#make(key, writer);
      else this.#fail(key, new PulsarError("SchemaUnavailable", `the registry has no schema version ${key}`), false);
    } catch (thrown) {
      const error = toPulsarError(thrown);
      // A message can name a version that is none, or a topic that this client may not read.
      const isOwn = origin.version.length === VERSION_BYTES && wholeTopic(origin.topic) === wholeTopic(this.#topic);
      if (isOwn || error.retryable) asOutage(error);
      if (error.retryable || isRepeated) this.#known.set(key, { kind: "failed", error, isIncompatible: false });
      else this.#fail(key, error, false);
      if (error.retryable) throw error;
    }
  }

  #make(key: string, writer: SchemaInfo | undefined): void {
    try {
      this.#known.set(key, { kind: "ready", reader: readerFor(this.#schema, writer), writer });
    } catch (error) {
      this.#fail(key, error, true);
    }
  }

  #fail(key: string, error: unknown, isIncompatible: boolean): void {
    const failure = toPulsarError(error);
    this.#context.logger.error(`${this.#topic}: schema version ${key}: ${failure.message}`);
    this.#known.set(key, { kind: "failed", error: failure, isIncompatible });
  }

  #where(message: Message<unknown>): string {
    return `the value of ${message.messageId} of ${this.#topic}`;
  }
}

/** A validator marks its error if the value fits the topic's definition. */
function mayBeNewer(error: unknown): true | undefined {
  return (error as { mayBeNewer?: unknown } | undefined)?.mayBeNewer === true || undefined;
}

/** Returns a reader for a topic's values that loads schema versions from the topic's registry. */
export function valueReaderOf(
  context: ClientContext,
  schema: Schema<never, unknown> | undefined,
  partition: { readonly topic: string; readonly life: number; readonly migratedToUrl?: string | undefined },
  latest: LatestSchema | undefined,
): ValueReader | undefined {
  if (schema === undefined) return undefined;
  const { topic, life } = partition;
  const fetch: FetchSchema = async (origin) => {
    const isLatest = origin.topic === topic && latest?.version?.join() === origin.version.join();
    const info = isLatest
      ? latest?.registered
      : await fetchSchema(context, origin.topic, origin.version, partition.migratedToUrl);
    if (partition.life !== life) throw switchedError();
    return info;
  };
  return new ValueReader(schema, topic, fetch, context);
}
