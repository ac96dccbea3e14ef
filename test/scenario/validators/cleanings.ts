// Validators whose transforms clean a value, in the words of every library.
import type { Words } from "./libraries.ts";
import type { Feature } from "./model.ts";

export interface Cleaning {
  readonly name: string;
  readonly needs?: Feature;
  make(words: Words): unknown;
  readonly value: unknown;
  /** The parsed payload of the value. */
  readonly stored: unknown;
}

export const CARD = "4111111111111111";
export const MASKED = "****1111";

export const mask = (card: string): string => `****${card.slice(-4)}`;
const masked = (w: Words): unknown => w.transform(w.string, mask);
const doubled = (w: Words): unknown => w.transform(w.double, (n) => 2 * n);
const payment = (w: Words): unknown => w.object({ card: masked(w), n: doubled(w) });
const RAW = { card: CARD, n: 1 };
const CLEAN = { card: MASKED, n: 1 };

function beside(name: string, make: Cleaning["make"], value: unknown, stored: unknown = value): Cleaning {
  return {
    name: `a mask beside ${name}`,
    make: (w) => w.object({ card: masked(w), a: make(w) }),
    value: { card: CARD, ...(value !== undefined && { a: value }) },
    stored: { card: MASKED, a: stored },
  };
}

function within(name: string, make: Cleaning["make"], value: unknown, stored: unknown, needs?: Feature): Cleaning {
  const cleaning = { make: (w: Words) => w.object({ a: make(w) }), value: { a: value }, stored: { a: stored } };
  return { name: `a mask within ${name}`, ...cleaning, ...(needs && { needs }) };
}

function keyed(name: string, change: (key: string) => string, value: object, stored: object): Cleaning {
  const make = (w: Words): unknown => w.keyed!(w.transform(w.string, change), payment(w));
  return within(`a record ${name}`, make, value, stored, "changed keys");
}

export const CLEANINGS: readonly Cleaning[] = [
  { name: "a mask as the whole value", make: masked, value: CARD, stored: MASKED },
  beside("a conversion to a number", (w) => w.transform(w.string, Number), "3"),
  beside("a transform that changes its own result", doubled, 1),
  beside("a transform that throws on its own result", (w) => w.transform(w.string, JSON.parse), '"x"'),
  beside("a result that fails a check", (w) => w.transform(w.checked, (text) => text.padEnd(200)), "x"),
  beside("a result without JSON", (w) => w.transform(w.double, () => Number.NaN), 1),
  beside("an instance", (w) => w.transform(w.string, (text) => new URL(text)), "http://localhost"),
  beside("a date from a number", (w) => w.transform(w.double, (ms) => new Date(ms)), 5),
  beside(
    "a date from text",
    (w) => w.transform(w.string, (text) => new Date(text)),
    "1970-01-01",
    new Date(0).toJSON(),
  ),
  beside("a rounded date", (w) => w.transform(w.date, () => new Date(0)), new Date(5), new Date(0).toJSON()),
  beside("a default", (w) => w.defaulted(w.string), undefined, "EUR"),
  beside(
    "a default and an instance",
    (w) => w.object({ card: masked(w), b: w.defaulted(w.string), url: w.transform(w.string, (text) => new URL(text)) }),
    { card: CARD, url: "http://localhost" },
    { card: MASKED, b: "EUR", url: "http://localhost" },
  ),
  within("an object", payment, RAW, CLEAN),
  within("an array", (w) => w.array(payment(w)), [RAW, { ...RAW }], [CLEAN, CLEAN]),
  within("a tuple", (w) => w.tuple([masked(w), doubled(w)]), [CARD, 1], [MASKED, 1]),
  within("a record", (w) => w.record(payment(w)), { k: RAW }, { k: CLEAN }),
  keyed("that trims its keys", (key) => key.trim(), { " a": RAW, b: RAW }, { a: CLEAN, b: CLEAN }),
  keyed("that masks its keys", mask, { [CARD]: RAW }, { [MASKED]: CLEAN }),
  keyed("whose keys merge", mask, { [CARD]: { card: "2222", n: 2 }, [`5${CARD}`]: RAW }, { [MASKED]: CLEAN }),
  keyed("whose keys change each time", (key) => `k${key}`, { a: RAW }, { a: CLEAN }),
  within(
    "the key of a record within a transform",
    (w) => w.transform(w.keyed!(masked(w), w.double), Object.entries),
    { [CARD]: 1 },
    { [MASKED]: 1 },
    "changed keys",
  ),
  within("an optional field", (w) => w.optional(payment(w)), RAW, CLEAN),
  within("a nullable field", (w) => w.nullable(masked(w)), CARD, MASKED),
  within("a field with a default", (w) => w.defaulted(masked(w)), CARD, MASKED),
  within("a union", (w) => w.array(w.union([masked(w), doubled(w)])), [CARD, 1], [MASKED, 1]),
  within("a set", (w) => w.set!(payment(w)), new Set([RAW]), [CLEAN], "set"),
  within("a set that merges", (w) => w.set!(masked(w)), new Set([CARD, `5${CARD}`]), [MASKED], "set"),
  within("a map", (w) => w.map!(masked(w), doubled(w)), new Map([[CARD, 1]]), { [MASKED]: 1 }, "map"),
  within(
    "one of two events",
    (w) =>
      w.array(
        (w.events ?? w.union)([
          w.object({ type: w.enum(["card"]), text: masked(w) }),
          w.object({ type: w.enum(["shout"]), text: w.transform(w.string, (text) => `${text}!`) }),
        ]),
      ),
    [
      { type: "card", text: CARD },
      { type: "shout", text: "x" },
    ],
    [
      { type: "card", text: MASKED },
      { type: "shout", text: "x" },
    ],
  ),
  within(
    "a transform that changes its own result",
    (w) => w.transform(payment(w), (one) => ({ ...one, n: one.n + 1 })),
    RAW,
    CLEAN,
  ),
  within(
    "the transform of an object",
    (w) =>
      w.transform(w.object({ card: w.string, at: w.string }), ({ card, at }) => ({
        card: mask(card),
        at: new Date(at),
      })),
    { card: CARD, at: "1970-01-01" },
    { card: MASKED, at: new Date(0).toJSON() },
  ),
  within(
    "a transform that drops a header",
    (w) => w.transform(w.record(w.string), ({ authorization: _, ...others }) => others),
    { authorization: "Bearer x", accept: "*/*" },
    { accept: "*/*" },
  ),
  within(
    "a transform that drops its value",
    (w) => w.object({ card: w.optional(w.transform(w.string, () => undefined)) }),
    { card: CARD },
    {},
  ),
];
