import type { Figure } from "../figures.ts";
import type { Sample } from "./measure.ts";
import type { RowName } from "./rows.ts";

/** The values of a round, by their names in the tables. */
export const MEASURES = {
  send: ({ send }) => send.cpuUs,
  receive: ({ receive }) => receive.cpuUs,
  "send + receive": ({ send, receive }) => send.cpuUs + receive.cpuUs,
  server: ({ serverUs }) => serverUs,
  "send rate": ({ send }) => send.perSecond,
  "receive rate": ({ receive }) => receive.perSecond,
} as const satisfies Record<string, (sample: Sample) => number>;

export type Measure = keyof typeof MEASURES;

/** The limits for the ratio of two rows. */
export interface Ratio extends Required<Pick<Figure, "required" | "target">> {
  readonly row: RowName;
  /** Of several rows, the one with the lowest median counts. */
  readonly to: readonly RowName[];
  readonly measure: Measure;
}

const KEY_BATCHES = "run, Key_Shared, key batches";
const BOTH = "send + receive";

export const RATIOS: readonly Ratio[] = [
  { row: "typed service", to: ["official, typed service by hand"], measure: BOTH, required: 0.33, target: 0.25 },
  { row: "typed service", to: ["Java", "Go"], measure: BOTH, required: false, target: 1 },
  { row: "typed service", to: ["Java"], measure: BOTH, required: 1.08, target: 0.5 },
  { row: "Java's work", to: ["Java"], measure: BOTH, required: 0.99, target: 0.5 },
  { row: "transactions", to: ["Java, transactions"], measure: "receive", required: 1.5, target: 1 },
  { row: "Java's transactions", to: ["Java, transactions"], measure: "receive", required: false, target: 1 },
  { row: "jsonSchema(zod)", to: ["JSON and zod by hand"], measure: BOTH, required: 1.3, target: 1.3 },
  { row: "jsonSchema(zod)", to: ["JSON and zod by hand"], measure: "send", required: 1.3, target: 1.3 },
  { row: "jsonSchema(transforms)", to: ["transforms by hand"], measure: "send", required: 1.7, target: 1.7 },
  { row: "jsonSchema(mask)", to: ["mask by hand"], measure: "send", required: 1.7, target: 1.7 },
  { row: "jsonSchema(union of events)", to: ["union of events by hand"], measure: BOTH, required: 1.3, target: 1.3 },
  { row: "jsonSchema(definition)", to: ["JSON by hand"], measure: BOTH, required: 1.3, target: 1.3 },
  { row: "avroSchema", to: ["JSON by hand"], measure: BOTH, required: 0.9, target: 0.9 },
  { row: KEY_BATCHES, to: ["bytes"], measure: "send", required: 2, target: 1.5 },
  { row: KEY_BATCHES, to: ["bytes"], measure: "server", required: 3, target: 2 },
  { row: "LZ4", to: ["bytes"], measure: "send", required: 2, target: 1.5 },
  { row: "LZ4", to: ["bytes"], measure: "receive", required: 1.5, target: 1.2 },
  { row: "ZSTD", to: ["bytes"], measure: "send", required: 3.5, target: 2.5 },
  { row: "ZSTD", to: ["bytes"], measure: "receive", required: 2, target: 1.5 },
  { row: "RxJS", to: ["run"], measure: "receive", required: 1.4, target: 1.2 },
  { row: "WebSocket", to: ["bytes"], measure: "send", required: 1.4, target: 1.15 },
  { row: "WebSocket", to: ["bytes"], measure: "receive", required: 1.2, target: 1.15 },
  { row: "Chromium, typed service", to: ["typed service"], measure: BOTH, required: 2, target: 1.3 },
  { row: "32 partitions", to: ["bytes"], measure: BOTH, required: 1.5, target: 1.2 },
  { row: "await each send", to: ["official, await each send"], measure: "send rate", required: 2.5, target: 4 },
];
