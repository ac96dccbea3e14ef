import { joined } from "@pulsewire/runtime/joined";
import type { SchemaInfo, SchemaTypeName } from "../../schema/schema-info.ts";
import type { StoredSchema } from "../resources/schemas.ts";
import type { Cluster } from "./cluster.ts";
import { ifExists } from "./requests.ts";
import { type TopicRef, wholeName } from "./topic-name.ts";

/** Resolves with all versions of a topic's schema, oldest first. Empty for a topic without a schema. */
export async function schemasOf({ admin }: Cluster, { name }: TopicRef): Promise<StoredSchema[]> {
  return (await ifExists(admin.schemas.list(wholeName(name)))) ?? [];
}

/** The properties of a KEY_VALUE schema that decide what its payloads mean. */
const PAIR_PROPERTIES = ["kv.encoding.type", "key.schema.type", "value.schema.type"];

/** Returns a text that is the same for two schemas if their payloads mean the same. */
export function schemaHash({ type, schema, properties }: SchemaInfo): string {
  const head = [type, ...(type === "KEY_VALUE" ? PAIR_PROPERTIES.map((name) => properties[name]) : [])].join();
  // The hash is FNV-1a with 64 bits.
  let hash = 0xcbf29ce484222325n;
  for (const byte of joined([new TextEncoder().encode(head), schema]))
    hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash.toString(16).padStart(16, "0");
}

/** Converts a schema of the admin API. The result is wrong for KEY_VALUE, whose definition has another form there. */
export function schemaInfoOf({ type, data, properties }: StoredSchema): SchemaInfo {
  return { name: "", type: type as SchemaTypeName, schema: new TextEncoder().encode(data), properties };
}
