import { escapeControls } from "@pulsewire/runtime";

/** The name of a pitfall. Codes never change, but later versions can add some. */
export type PitfallCode =
  | "mixed-key-batch"
  | "delay-ignored"
  | "dead-letters-not-kept"
  | "deduplication-off"
  | "restarted-sequence-ids"
  | "key-in-two-partitions"
  | "missed-before-subscription"
  | "never-acknowledged"
  | "producer-per-message";

export const PITFALL_CODES: readonly PitfallCode[] = [
  "mixed-key-batch",
  "delay-ignored",
  "dead-letters-not-kept",
  "deduplication-off",
  "restarted-sequence-ids",
  "key-in-two-partitions",
  "missed-before-subscription",
  "never-acknowledged",
  "producer-per-message",
];

/** Something that a client has done which works in a test and hurts in production. Only `code` is meant for programs. */
export interface Pitfall {
  /** Which pitfall it is. */
  readonly code: PitfallCode;
  /** The full name of the topic, without the suffix of a partition. */
  readonly topic: string;
  /** The subscription. Missing if the pitfall does not depend on one. */
  readonly subscription?: string;
  /** The producer or consumer, with its library and address, such as `producer "a" (Pulsar-Java-v4.2.4, 10.0.0.7:5012)`. */
  readonly client: string;
  /** What has happened, and what will go wrong. */
  readonly harm: string;
  /** What to change. */
  readonly remedy: string;
}

/** Returns what makes two findings the same. */
export function identityOf({ code, topic, subscription }: Pick<Pitfall, "code" | "topic" | "subscription">): string {
  return JSON.stringify([code, topic, subscription]);
}

/** Returns a pitfall in three lines that are safe to print. */
export function pitfallText({ code, topic, client, harm, remedy }: Pitfall): string {
  return [`Pitfall ${code} on ${topic}, by ${client}`, `  ${harm}`, `  ${remedy}`].map(escapeControls).join("\n");
}
