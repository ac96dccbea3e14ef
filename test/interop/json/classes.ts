import { z } from "zod";

/** A class of a partner, as a TypeScript program sees it. */
export interface SharedClass {
  readonly name: string;
  readonly validator: z.ZodType;
  /** The partner's samples. */
  readonly values: readonly unknown[];
  /** A part of the first sample, as a schema without a validator returns it. */
  readonly defined: object;
  /** Set if the class has types that no validator shows, so that Pulsar rejects it after a derived definition. */
  readonly needsDefinition?: true;
  /** Set if the definition is so unlike the payload that our client cannot tell the validator from a wrong one. */
  readonly hidesFields?: true;
}

const at = new Date("2026-01-02T03:04:05.678Z");
const micros = 1_767_323_045_678_000n;
const day = new Date("2026-01-02");
const big = 9_007_199_254_740_993n;

/** Returns a validator and its one value, from a pair for each field. */
function withFields(fields: Record<string, [z.ZodType, unknown]>): Pick<SharedClass, "validator" | "values"> {
  const entries = Object.entries(fields);
  return {
    validator: z.object(Object.fromEntries(entries.map(([name, [validator]]) => [name, validator]))),
    values: [Object.fromEntries(entries.map(([name, [, value]]) => [name, value]))],
  };
}

const plain = withFields({
  id: [z.string(), "a"],
  big: [z.bigint(), big],
  count: [z.int32(), 3],
  price: [z.number(), 1.5],
  gift: [z.boolean().optional(), true],
  at: [z.date(), at],
  raw: [z.instanceof(Uint8Array), new TextEncoder().encode("test")],
  lines: [z.array(z.object({ sku: z.string() })), [{ sku: "b" }]],
  labels: [z.record(z.string(), z.string()), { k: "v" }],
  note: [z.string().optional(), undefined],
});

const typed = withFields({
  count: [z.number(), 3],
  big: [z.bigint(), big],
  gift: [z.boolean(), true],
  state: [z.enum(["OPEN", "PAID"]), "PAID"],
  day: [z.date(), day],
  price: [z.string(), "12.50"],
  seen: [z.date(), at],
  due: [z.date(), at],
  uuid: [z.uuid(), "00000000-0000-0000-0000-000000000000"],
});

const formatted = withFields({
  iso: [z.date(), at],
  millis: [z.date(), at],
  seen: [z.date(), at],
  day: [z.date(), day],
  printed: [z.string(), "02/01/2026"],
  local: [z.date(), new Date("2026-01-02T03:04:05Z")],
  big: [z.bigint(), big],
  text: [z.string(), String(big)],
  count: [z.number(), 3],
  gift: [z.boolean(), true],
  status: [z.enum(["new", "paid"]), "paid"],
  level: [z.literal([10, 11]), 11],
});

const renamed = withFields({
  order_id: [z.string(), "a"],
  created_at: [z.date(), at],
  qty: [z.int(), 3],
  ts: [z.date(), at],
  retries: [z.int().default(0), 0],
  city: [z.string(), "Oslo"],
});

const required = withFields({ id: [z.string(), "a"], price: [z.number(), 1.5], state: [z.literal([1, 2]), 2] });

const events = {
  defined: { type: "placed", id: "a" },
  validator: z.discriminatedUnion("type", [
    z.object({ type: z.literal("placed"), id: z.string(), at: z.date() }),
    z.object({ type: z.literal("paid"), id: z.string(), cents: z.bigint() }),
  ]),
  values: [
    { type: "placed", id: "a", at },
    { type: "paid", id: "a", cents: big },
  ],
};

export const CLASSES: Readonly<Record<"java" | "python", readonly SharedClass[]>> = {
  java: [
    { name: "Plain", ...plain, defined: { big, at: micros, note: null } },
    { name: "Flat", ...events },
    { name: "Event", ...events },
    { name: "Typed", ...typed, defined: { day: 20_455, price: "12.50", due: micros * 1000n }, needsDefinition: true },
    {
      name: "Formatted",
      ...formatted,
      defined: { iso: micros, millis: micros, printed: "02/01/2026", big, count: 3, gift: true, status: "paid" },
      needsDefinition: true,
    },
    {
      name: "Renamed",
      ...renamed,
      hidesFields: true,
      defined: { orderId: "a", createdAt: micros, qty: 3, city: "Oslo" },
      needsDefinition: true,
    },
  ],
  python: [
    { name: "Plain", ...plain, defined: { big, note: null } },
    { name: "Flat", ...events },
    { name: "Required", ...required, defined: { state: 2 }, needsDefinition: true },
  ],
};
