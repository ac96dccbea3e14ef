// The definitions that producers and consumers offer to a broker.
import { PulsarError, reasonOf, toPulsarError } from "../errors/errors.ts";
import { negotiatorOf, type Reading } from "../schema/negotiator.ts";
import type { Schema } from "../schema/schema.ts";
import type { SchemaInfo } from "../schema/schema-info.ts";
import type { ClientContext } from "./client-context.ts";
import { earlierSchemas, type LatestSchema, latestSchema, unlessRetryable } from "./latest-schema.ts";

type Offered = Schema<never, unknown> | undefined;

interface Writing {
  readonly topic: string;
  readonly schema: Offered;
  readonly accepted?: SchemaInfo | undefined;
  readonly migratedToUrl: string | undefined;
}

/**
 * Offers the definition of a producer's schema, or the one that was `accepted` before. If the broker refuses it, offers
 * the schema's fallback. Rejects with a `PulsarError`.
 */
export async function offerToWrite<T>(
  context: ClientContext,
  { topic, schema, accepted, migratedToUrl }: Writing,
  offer: (info: SchemaInfo | undefined) => Promise<T>,
): Promise<T> {
  const negotiator = negotiatorOf(schema);
  try {
    return await offer(accepted ?? schema?.info);
  } catch (error) {
    if (negotiator === undefined || toPulsarError(error).code !== "IncompatibleSchema") throw error;
    const latest = await latestSchema(context, topic, migratedToUrl).catch(unlessRetryable);
    if (latest?.registered === undefined) throw error;
    const { registered } = latest;
    const earlier = holds(() => negotiator.fallbackFor(registered)) ? [] : await earlierSchemas(context, topic, latest);
    let fallback: SchemaInfo;
    try {
      fallback = negotiator.fallbackFor(registered, earlier);
    } catch (reason) {
      throw explained(error, topic, reasonOf(reason));
    }
    return offer(fallback);
  }
}

/** Resolves with what a consumer offers. `found` is `undefined` if the registry hides the schema. Rejects with a `PulsarError`. */
export async function offerToRead(
  context: ClientContext,
  topic: string,
  schema: Offered,
  found: LatestSchema | undefined,
): Promise<Reading> {
  const negotiator = negotiatorOf(schema);
  if (found === undefined || negotiator === undefined) return { offer: schema?.info };
  const earlier = holds(() => !negotiator.readingOf(found.registered).problem)
    ? []
    : await earlierSchemas(context, topic, found);
  try {
    return negotiator.readingOf(found.registered, earlier);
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

function holds(claim: () => unknown): boolean {
  try {
    return Boolean(claim());
  } catch {
    return false;
  }
}
