import type { Decoded, MessageMetadata } from "@pulsewire/protocol";
import { REAL_SCHEMA } from "@pulsewire/protocol/letters";

/** The schema that an entry was written with. */
export interface SchemaOrigin {
  readonly topic: string;
  readonly version: Uint8Array;
  /** Identifies the schema, in the form of `REAL_SCHEMA`. */
  readonly text: string;
}

/** Returns where the registry keeps the schema of an entry, or `undefined` if it was written without one. */
export function schemaOrigin(
  { schemaVersion, properties }: Decoded<MessageMetadata>,
  topic: string,
): SchemaOrigin | undefined {
  // Some producers without a schema send an empty version.
  if (schemaVersion?.length) {
    return { topic, version: schemaVersion, text: `${schemaVersion.reduce((sum, byte) => sum * 256 + byte)}@${topic}` };
  }
  const named = properties.find(({ key }) => key === REAL_SCHEMA);
  const [text, number = "", realTopic = ""] = (named && /^(\d{1,15})@(.+)/.exec(named.value)) ?? [];
  if (text === undefined) return undefined;
  const version = new Uint8Array(8);
  new DataView(version.buffer).setBigUint64(0, BigInt(number));
  return { topic: realTopic, version, text };
}
