/** A program as the guides show them. Without options, it sends bytes with a key and two properties, and receives them. */
export interface Row {
  /** Default: our own API. `compat` and `official` have the API of the official Node client. */
  readonly api?: "compat" | "official";
  /** Default: Node. */
  readonly platform?: "Chromium";
  /** Default: TCP. */
  readonly transport?: "WebSocket" | "TLS";
  /** How an order becomes bytes. Default: before the measurement. */
  readonly value?: "hand" | "hand-zod" | "zod" | "unchecked" | "definition" | "avro";
  /** Sends a union of ten events with dates and bigints instead of orders. */
  readonly events?: true;
  /** The validator of the orders transforms the time and each price. */
  readonly transforms?: true;
  /** The validator of the orders masks the customer. */
  readonly mask?: true;
  /**
   * With `transactions`, a worker reads batches, sends a result for each message, and commits both together. With
   * `transaction loop`, it does that by hand. Default: loops of `send`, and one of `receive` and `acknowledge`.
   */
  readonly way?: "run" | "rxjs" | "transactions" | "transaction loop";
  readonly type?: "Shared" | "Key_Shared";
  readonly concurrency?: number;
  readonly keyBatches?: true;
  readonly compression?: "LZ4" | "ZSTD" | "SNAPPY" | "ZLIB";
  readonly partitions?: number;
  readonly telemetry?: true;
  /** Sends in flight. Default: `WINDOW`. */
  readonly window?: number;
  /** The row's share of the messages of a round. Default: 1. */
  readonly share?: number;
}

export const WINDOW = 900;

/** The most messages that one transaction acknowledges. */
export const TRANSACTION_MESSAGES = 500;

/** Returns the number of a row's messages in a round. */
export function countOf({ share = 1 }: Row, messages: number): number {
  return Math.max(1, Math.round(messages * share));
}

/** The slowest rows have smaller rounds, so that the suite ends in a few minutes. */
const SLOW = { share: 0.5 } as const;
const KEYED = { type: "Key_Shared", keyBatches: true } as const;
const SERVICE = { ...KEYED, partitions: 8, compression: "LZ4" } as const;
const TYPED_SERVICE = { ...SERVICE, value: "zod", way: "run", concurrency: 10 } as const;
/** What the Java program does: JSON without a validator, and a loop of `receive`. */
const JAVAS_WORK = { ...SERVICE, value: "unchecked" } as const;
const ONE_AT_A_TIME = { window: 1, share: 1 / 30 } as const;

/** The rows run in this order or its reverse, so those that are compared stand close together. */
export const ROWS = {
  "32 partitions": { partitions: 32 },
  ZSTD: { compression: "ZSTD" },
  LZ4: { compression: "LZ4" },
  bytes: {},
  WebSocket: { transport: "WebSocket" },
  "run, Key_Shared, key batches": { ...KEYED, way: "run", concurrency: 10 },
  run: { way: "run" },
  RxJS: { way: "rxjs" },
  "run, Shared, concurrency 10": { way: "run", type: "Shared", concurrency: 10 },
  SNAPPY: { compression: "SNAPPY" },
  ZLIB: { compression: "ZLIB" },
  TLS: { transport: "TLS" },
  OpenTelemetry: { ...SLOW, telemetry: true },
  avroSchema: { value: "avro" },
  "jsonSchema(definition)": { value: "definition" },
  "JSON by hand": { value: "hand" },
  "JSON and zod by hand": { value: "hand-zod" },
  "jsonSchema(zod)": { value: "zod" },
  "transforms by hand": { value: "hand-zod", transforms: true },
  "jsonSchema(transforms)": { value: "zod", transforms: true },
  "mask by hand": { value: "hand-zod", mask: true },
  "jsonSchema(mask)": { value: "zod", mask: true },
  "union of events by hand": { value: "hand-zod", events: true },
  "jsonSchema(union of events)": { value: "zod", events: true },
  "typed service": TYPED_SERVICE,
  "Java's work": JAVAS_WORK,
  "official, typed service by hand": { ...SERVICE, api: "official", value: "hand-zod" },
  transactions: { ...JAVAS_WORK, way: "transactions" },
  "Java's transactions": { ...JAVAS_WORK, way: "transaction loop" },
  "await each send": ONE_AT_A_TIME,
  "official, await each send": { ...ONE_AT_A_TIME, api: "official" },
  compat: { api: "compat" },
  official: { ...SLOW, api: "official" },
  "official, ZSTD": { ...SLOW, api: "official", compression: "ZSTD" },
  "Chromium, bytes": { platform: "Chromium", transport: "WebSocket" },
  "Chromium, typed service": { ...TYPED_SERVICE, platform: "Chromium", transport: "WebSocket" },
} as const satisfies Record<string, Row>;

/** The programs of the official Java and Go clients, with the rows whose work they do. */
export const PEERS = {
  Java: ROWS["typed service"],
  "Java, transactions": ROWS.transactions,
  Go: ROWS["typed service"],
} as const satisfies Record<string, Row>;

/** The rows of both suites. */
export type RowName = keyof typeof ROWS | keyof typeof PEERS;
