// The definitions that producers and consumers offer to a broker.
import { PulsarError, reasonOf, toPulsarError } from "../errors/errors.ts";
import { negotiatorOf, type Reading } from "../schema/negotiator.ts";
import type { Schema } from "../schema/schema.ts";
import type { SchemaInfo } from "../schema/schema-info.ts";
import type { ClientContext } from "./client-context.ts";
import type { LatestSchema } from "./latest-schema.ts";

type Offered = Schema<never, unknown> | undefined;

/**
 * Offers the definition of a producer's schema, or the one that was `accepted` before. If the broker refuses it, offers
 * the schema's fallback. Rejects with a `PulsarError`.
 */
export async function offerToWrite<T>(
  context: ClientContext,
  { topic, schema, accepted }: { topic: string; schema: Offered; accepted?: SchemaInfo | undefined },
  offer: (info: SchemaInfo | undefined) => Promise<T>,
): Promise<T> {
  const negotiator = negotiatorOf(schema);
  try {
    return await offer(accepted ?? schema?.info);
  } catch (error) {
    if (negotiator === undefined || toPulsarError(error).code !== "IncompatibleSchema") throw error;
    const registered = await context.lookup.getSchema(topic, undefined).catch(unlessRetryable);
    if (registered === undefined) throw error;
    let fallback: SchemaInfo;
    try {
      fallback = negotiator.fallbackFor(registered);
    } catch (reason) {
      throw explained(error, topic, reasonOf(reason));
    }
    return offer(fallback);
  }
}

/** Returns what a consumer offers. `found` is `undefined` if the registry hides the schema. Throws a `PulsarError`. */
export function offerToRead(topic: string, schema: Offered, found: LatestSchema | undefined): Reading {
  try {
    return (found && negotiatorOf(schema)?.readingOf(found.registered)) ?? { offer: schema?.info };
  } catch (reason) {
    throw new PulsarError("IncompatibleSchema", `${topic}: ${reasonOf(reason)}`, { cause: reason });
  }
}

/** Puts the field and the remedy before a broker's refusal of a schema. Returns other errors as they are. */
export function explained(error: unknown, topic: string, problem: string | undefined): unknown {
  const { code, message, serverError } = toPulsarError(error);
  if (code !== "IncompatibleSchema" || problem === undefined) return error;
  return new PulsarError(code, `${topic}: ${problem}. The broker reports ${message}`, {
    ...(serverError && { serverError }),
    cause: error,
  });
}

/** Goes on without the topic's schema if the registry does not show it. The broker then decides alone. */
export function unlessRetryable(error: unknown): undefined {
  if (toPulsarError(error).retryable) throw error;
}
