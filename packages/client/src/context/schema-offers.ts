// The definitions that producers and consumers offer to a broker.
import { PulsarError, reasonOf, toPulsarError } from "../errors/errors.ts";
import { negotiatorOf, type Offers, offersOf, type Reading } from "../schema/negotiator.ts";
import type { Schema } from "../schema/schema.ts";
import type { SchemaInfo } from "../schema/schema-info.ts";
import type { ClientContext } from "./client-context.ts";
import { earlierSchemas, type LatestSchema, latestSchema, unlessRetryable } from "./latest-schema.ts";

type Offered = Schema<never, unknown> | undefined;
type Decide = Offers["readingOf"];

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
  const offers = offersOf(schema);
  const load = (): Promise<LatestSchema | undefined> =>
    latestSchema(context, topic, migratedToUrl).catch(unlessRetryable);
  const checked =
    !accepted && offers?.writingOf ? await decided(context, topic, await load(), offers.writingOf) : undefined;
  if (checked?.forReaders) context.warnings.once(`${topic}: ${checked.forReaders}`, checked.forReaders);
  try {
    return await offer(accepted ?? checked?.offer ?? schema?.info);
  } catch (error) {
    if (offers === undefined || toPulsarError(error).code !== "IncompatibleSchema") throw error;
    const decide: Decide = (registered, earlier) => {
      const offer = registered && offers.fallbackFor(registered, earlier);
      // A given definition reports no problem, and can match an earlier version.
      return { offer, isProvisional: !negotiatorOf(schema) };
    };
    const fallback = await decided(context, topic, await load(), decide, error);
    if (fallback?.offer === undefined || fallback.offer === schema?.info) throw error;
    return offer(fallback.offer);
  }
}

/** Resolves with what a consumer offers. `found` is `undefined` if the registry hides the schema. Rejects with a `PulsarError`. */
export async function offerToRead(
  context: ClientContext,
  topic: string,
  schema: Offered,
  found: LatestSchema | undefined,
): Promise<Reading> {
  const offers = offersOf(schema);
  return (offers && (await decided(context, topic, found, offers.readingOf))) ?? { offer: schema?.info };
}

/** Loads the earlier versions only if the latest does not settle the offer. `refusal` is the broker's, if there is one. */
async function decided(
  context: ClientContext,
  topic: string,
  latest: LatestSchema | undefined,
  decide: Decide,
  refusal?: unknown,
  earlier?: SchemaInfo[],
): Promise<Reading | undefined> {
  if (latest === undefined) return undefined;
  try {
    const reading = decide(latest.registered, earlier);
    if (earlier || !latest.registered || !(reading.problem || reading.isProvisional)) return reading;
  } catch (cause) {
    if (earlier && refusal) throw explained(refusal, topic, reasonOf(cause));
    if (earlier) throw new PulsarError("IncompatibleSchema", `${topic}: ${reasonOf(cause)}`, { cause });
  }
  return decided(context, topic, latest, decide, refusal, await earlierSchemas(context, topic, latest));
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
