import { toPulsarError } from "../errors/errors.ts";
import type { OnVersion } from "../lookup/lookup.ts";
import type { SchemaInfo } from "../schema/schema-info.ts";
import type { ClientContext } from "./client-context.ts";

/** Time in ms after which an answer is out of date. */
const FRESH_MS = 2000;
const EARLIER_MAX = 32;

/** The latest schema of a topic. `registered` and `version` are `undefined` if it has none. */
export interface LatestSchema {
  readonly registered: SchemaInfo | undefined;
  readonly version: Uint8Array | undefined;
  /** The cluster that has answered, if the topic has migrated. */
  readonly migratedToUrl?: string | undefined;
}

/** Resolves with a schema that was requested earlier, or with `undefined` if that has failed or is out of date. */
export type SchemaAhead = () => Promise<LatestSchema | undefined>;

/** Rejects with a `PulsarError`. */
export async function latestSchema(
  { lookup }: ClientContext,
  topic: string,
  migratedToUrl?: string,
): Promise<LatestSchema> {
  let version: Uint8Array | undefined;
  const onVersion: OnVersion = (named) => {
    version = named;
  };
  const registered = await lookup.getSchema(topic, undefined, onVersion, migratedToUrl);
  return { registered, version, migratedToUrl };
}

/** Requests the schema for all partitions of a topic, while the consumer is still looking for them. */
export function schemaAhead(context: ClientContext, topic: string): SchemaAhead {
  const { runtime, pool } = context;
  const { losses } = pool;
  const loading = latestSchema(context, topic).then(
    (latest) => ({ latest, untilMs: runtime.clock.monotonicMs() + FRESH_MS }),
    // Each partition then asks for itself, and handles the error.
    () => undefined,
  );
  return async () => {
    const loaded = await loading;
    return loaded && pool.losses === losses && runtime.clock.monotonicMs() < loaded.untilMs ? loaded.latest : undefined;
  };
}

/** Resolves with the versions before the latest, the newest first. Rejects with a `PulsarError`. */
export async function earlierSchemas(
  { lookup }: ClientContext,
  topic: string,
  { version, migratedToUrl }: LatestSchema,
): Promise<SchemaInfo[]> {
  // A lookup over HTTP does not report the number of the latest version.
  const end = version?.reduce((sum, byte) => sum * 256 + byte, 0) ?? EARLIER_MAX;
  const loading = Array.from({ length: Math.min(end, EARLIER_MAX) }, (_, i) => {
    const number = new DataView(new ArrayBuffer(8));
    number.setBigUint64(0, BigInt(end - 1 - i));
    return lookup.getSchema(topic, new Uint8Array(number.buffer), undefined, migratedToUrl).catch(unlessRetryable);
  });
  return (await Promise.all(loading)).flatMap((info) => info ?? []);
}

/** Goes on without the topic's schema if the registry does not show it. The broker then decides alone. */
export function unlessRetryable(error: unknown): undefined {
  if (toPulsarError(error).retryable) throw error;
}
