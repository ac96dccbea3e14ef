/** Applies the rules of the server's registry, which are Pulsar's, to what a cluster's REST API does not tell. */

import type { Finding, Proposal } from "@pulsewire/tools/schema/schema-rules";
import { AVRO_NOTATION, type Definition, isJsonSchema } from "@pulsewire/workbench/schemas/definition";
import { SchemaRefusal, sameVersion } from "../broker/schemas/schema-admission.ts";
import {
  consumerIncompatibilities,
  type EarlierVersion,
  incompatibilities,
} from "../broker/schemas/schema-compatibility.ts";
import { definitionBytes, definitionText } from "../broker/schemas/schema-definition.ts";
import { type SchemaInfo, schemaTypeNamed } from "../broker/schemas/schema-info.ts";
import {
  SCHEMA_COMPATIBILITY_STRATEGIES,
  type SchemaCompatibilityStrategy,
} from "../broker/settings/policy-settings.ts";

/** Returns why Pulsar rejects a schema as a new version. */
export function objectionsTo(proposal: Proposal, given: string | undefined): Finding[] {
  const strategy = strategyNamed(given);
  if (strategy === "ALWAYS_INCOMPATIBLE") {
    const message = "the strategy allows no new version";
    return proposal.versions.slice(-1).map(({ version }) => ({ version, direction: undefined, path: "", message }));
  }
  return applied(proposal, (earlier, schema) => incompatibilities(earlier, schema, strategy)) ?? [];
}

/** Returns why Pulsar rejects a consumer with a schema that is registered. */
export function objectionsToConsumer(proposal: Proposal, given: string | undefined): Finding[] {
  // A cluster that has registered a JSON Schema allows that format.
  const settings = { schemaJsonAllowLegacyJacksonFormat: proposal.versions.some(isJsonSchema) };
  const strategy = strategyNamed(given);
  return applied(proposal, (earlier, schema) => consumerIncompatibilities(earlier, schema, strategy, settings)) ?? [];
}

/** Returns the version that has the same meaning as a definition in Avro's notation. The REST API compares only bytes. */
export function versionLike(proposal: Proposal): number | undefined {
  return AVRO_NOTATION.includes(proposal.definition.type) ? applied(proposal, sameVersion) : undefined;
}

/** Returns a definition as clients get it. */
export function bytesOf(definition: Definition): Uint8Array {
  return infoOf(definition).data;
}

/** Returns a client's definition as the REST API takes it. */
export function textOf(type: string, data: Uint8Array): string {
  return definitionText({ type: schemaTypeNamed(type) ?? -1, data });
}

function strategyNamed(name: string | undefined): SchemaCompatibilityStrategy {
  return SCHEMA_COMPATIBILITY_STRATEGIES.find((known) => known === name) ?? "FULL";
}

/** Returns the result of a rule, or `undefined` if a definition is invalid. */
function applied<T>(
  { definition, versions }: Proposal,
  rule: (earlier: readonly EarlierVersion[], schema: SchemaInfo) => T,
): T | undefined {
  try {
    const earlier = versions.map((own) => ({ ...infoOf(own), version: own.version }));
    return rule(earlier, infoOf(definition));
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof RangeError || error instanceof SchemaRefusal) return undefined;
    throw error;
  }
}

function infoOf({ type: name, schema, properties }: Definition): SchemaInfo {
  const type = schemaTypeNamed(name) ?? -1;
  return { type, data: definitionBytes(type, schema), properties };
}
