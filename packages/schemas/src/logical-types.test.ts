// `Temporal` is the judge of times.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parse } from "./definition-fixture.ts";
import { timeFromJava, timeToJava } from "./json/java-times.ts";
import { NumberText } from "./json/json.ts";
import { logicalTextOf, timeTypeOf } from "./logical-types.ts";

const RUNS = { seed: 1, numRuns: 20 };
const DAY = 86_400_000_000_000n;

const partsOf = (t): number[] => [t.year, t.month, t.day, t.hour, t.minute, t.second, nanosOf(t)];
const nanosOf = (t): number => t.millisecond * 1e6 + t.microsecond * 1e3 + t.nanosecond;

it.each([
  ["date", "int", DAY],
  ["time-millis", "int", 1_000_000n],
  ["time-micros", "long", 1000n],
  ...["timestamp", "local-timestamp"].flatMap((kind) => [
    [`${kind}-millis`, "long", 1_000_000n],
    [`${kind}-micros`, "long", 1000n],
    [`${kind}-nanos`, "long", 1n],
  ]),
])("writes and reads a %s as ISO text and in the JSON of Java", async (logicalType, base, unit) => {
  const type = parse({ type: base, logicalType });
  const { kind, format, parse: read } = logicalTextOf(type);
  const max = kind === "time" ? DAY - 1n : unit === 1n ? 2n ** 63n - 1n : 99_999_999n * DAY;
  const edges = [0n, unit, 10n ** 8n, 10n ** 9n, DAY - unit, max];
  const nanos = fc.oneof(fc.constantFrom(...edges), fc.bigInt(0n, max));
  const zone = fc.constantFrom("+00:00", "+05:30", "-00:45", "-11:00");
  const property = fc.property(nanos, fc.boolean(), zone, (size, isEarly, zone) => {
    const units = (isEarly && kind !== "time" ? -size : size) / unit;
    const raw = Number.isSafeInteger(Number(units)) ? Number(units) : units;
    const instant = new Temporal.Instant(units * unit);
    const local = instant.toZonedDateTimeISO("UTC").toPlainDateTime();
    const text = String({ timestamp: instant, date: local.toPlainDate(), time: local.toPlainTime() }[kind] ?? local);
    expect([format(raw), read(text)]).toEqual([text, raw]);

    const time = timeTypeOf(type);
    const seconds = instant.round({ smallestUnit: "second", roundingMode: "floor" }).epochMilliseconds / 1000;
    const stamp =
      seconds < 0 && nanosOf(local) > 0 ? text : new NumberText(`${seconds}.${`${1e9 + nanosOf(local)}`.slice(1)}`);
    const java =
      { timestamp: stamp, date: partsOf(local).slice(0, 3), time: partsOf(local).slice(3) }[kind] ?? partsOf(local);
    expect([timeToJava(time, units), timeFromJava(time, java, true)]).toEqual([java, units]);
    if (kind !== "timestamp") return;
    const zoned = instant.toZonedDateTimeISO(zone);
    expect([read(zoned.toString({ timeZoneName: "never" })), timeFromJava(time, `${zoned}`, true)]).toEqual([
      raw,
      units,
    ]);
  });
  await fc.assert(property, RUNS);
});

it("writes and reads a decimal with every digit, in the fewest bytes or in those of its fixed type", async () => {
  const edge = fc
    .tuple(fc.constantFrom(0n, 7n, 8n, 15n, 63n), fc.constantFrom(-1n, 0n, 1n), fc.constantFrom(1n, -1n))
    .map(([bits, more, sign]) => sign * 2n ** bits + more);
  const unscaled = fc.oneof(edge, edge, fc.bigInt(-(10n ** 20n) + 1n, 10n ** 20n - 1n));
  const property = fc.property(unscaled, fc.constantFrom(0, 1, 2, 20), fc.boolean(), (n, scale, isFixed) => {
    const base = isFixed ? { type: "fixed", name: "F", size: 10 } : { type: "bytes" };
    const { format, parse: read } = logicalTextOf(parse({ ...base, logicalType: "decimal", precision: 20, scale }));
    let size = isFixed ? 10 : 1;
    while (BigInt.asIntN(8 * size, n) !== n) size++;
    const bytes = Uint8Array.from({ length: size }, (_, i) => Number((n >> BigInt(8 * (size - 1 - i))) & 255n));
    const digits =
      scale === 0
        ? `${n}`
        : `${n < 0n ? "-" : ""}${(n < 0n ? -n : n) / 10n ** BigInt(scale)}.${`${10n ** 21n + (n < 0n ? -n : n)}`.slice(-scale)}`;
    expect([format(bytes), read(digits), read(`${n}e-${scale}`)]).toEqual([digits, bytes, bytes]);
    expect([read(`${n}1e-${scale + 1}`), read(`1e${20 - scale}`)]).toEqual([undefined, undefined]);
  });
  await fc.assert(property, { ...RUNS, numRuns: 60 });
});

it("writes and reads a UUID as text and as 16 bytes", async () => {
  const [text, fixed] = [{ type: "string" }, { type: "fixed", name: "F", size: 16 }].map((base) =>
    logicalTextOf(parse({ ...base, logicalType: "uuid" })),
  );
  const property = fc.property(fc.uuid(), (uuid) => {
    const bytes = Uint8Array.from(uuid.match(/\w\w/g), (pair) => Number.parseInt(pair, 16));
    expect([text.format(uuid), text.parse(uuid), fixed.format(bytes), fixed.parse(uuid)]).toEqual([
      uuid,
      uuid,
      uuid,
      bytes,
    ]);
  });
  await fc.assert(property, { ...RUNS, numRuns: 5 });
});
