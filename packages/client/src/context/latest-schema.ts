import type { SchemaInfo } from "../schema/schema-info.ts";
import type { ClientContext } from "./client-context.ts";

/** Time in ms after which an answer is out of date. */
const FRESH_MS = 2000;

/** The latest schema of a topic. Both fields are `undefined` if it has none. */
export interface LatestSchema {
  readonly registered: SchemaInfo | undefined;
  readonly version: Uint8Array | undefined;
}

/** Resolves with a schema that was requested earlier, or with `undefined` if that has failed or is out of date. */
export type SchemaAhead = () => Promise<LatestSchema | undefined>;

/** Rejects with a `PulsarError`. */
export async function latestSchema({ lookup }: ClientContext, topic: string): Promise<LatestSchema> {
  let version: Uint8Array | undefined;
  const registered = await lookup.getSchema(topic, undefined, (named) => {
    version = named;
  });
  return { registered, version };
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
