import type { Message, Schema, TopicProducerOptions } from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import type { Random } from "@pulsewire/runtime";
import { type Delivery, placeOf, shortName } from "./client-history.ts";
import type { ClientPlan } from "./client-plan.ts";

const KEYS = 8;
const CHUNK_BYTES = 200;
const TEXT = { name: "text", type: "string" };

/** Two compatible versions. A payload of one has a wrong text, or none, if it is decoded as the other. */
const VERSIONS = [[TEXT], [{ name: "note", type: "string", default: "" }, TEXT]].map(
  (fields) => avroSchema({ type: "record", name: "Item", fields }) as Schema<unknown, unknown>,
);

export function schemaOf({ hasSchema }: ClientPlan, version = 0): { schema?: Schema<unknown, unknown> } {
  return hasSchema ? { schema: VERSIONS[version % 2] as Schema<unknown, unknown> } : {};
}

export function packingOf({ packing }: ClientPlan): TopicProducerOptions {
  if (packing === "chunks") return { chunkingEnabled: true, chunkMaxMessageSize: CHUNK_BYTES };
  return packing === "single" ? { batchingEnabled: false } : { batchingMaxMessages: 4 };
}

export interface Item {
  key: string;
  properties: { label: string };
  value: unknown;
}

/** Returns a message that has its label in the value and in a property. */
export function drawItem(random: Random, plan: ClientPlan, label: string, version: number, bytesMin = 0): Item {
  const text = label.padEnd(bytesMin + (plan.packing === "chunks" ? random.integer(2.5 * CHUNK_BYTES) : 0));
  const record = version % 2 === 0 ? { text } : { note: "note", text };
  const value = plan.hasSchema ? record : new TextEncoder().encode(text);
  return { key: `k${random.integer(KEYS)}`, properties: { label }, value };
}

export function labelIn(value: unknown): string {
  return (value instanceof Uint8Array ? new TextDecoder().decode(value) : (value as { text: string }).text).trimEnd();
}

export function deliveryOf(message: Message<unknown>): Delivery {
  const { label = "" } = message.properties;
  let value: string | undefined;
  try {
    value = message.data.length === 0 ? undefined : labelIn(message.value);
  } catch (error) {
    value = String(error);
  }
  return { kind: "message", partition: shortName(message.topic), label, place: placeOf(message.messageId), value };
}
