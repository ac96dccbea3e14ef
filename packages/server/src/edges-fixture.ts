// Generators for the properties of writers and readers. They aim at the values that a format is likely to get wrong.
import * as fc from "fast-check";

/** A whole number of at least 0, often at a step of a varint or of a field with 8, 16 or 32 bits. */
export const wholeNumber: fc.Arbitrary<number> = fc.oneof(
  fc.constantFrom(0, 1, Number.MAX_SAFE_INTEGER),
  fc.tuple(fc.constantFrom(7, 8, 14, 16, 31, 32), fc.constantFrom(-1, 0, 1)).map(([bits, step]) => 2 ** bits + step),
  fc.maxSafeNat(),
);

/** Names that are prefixes or encodings of each other, or that each object inherits. */
export const name: fc.Arbitrary<string> = fc.constantFrom(
  ...["a", "A", "ab", "a/b", "a b", "a+b", "a%2Fb", "é", "0", "null", "constructor", "__proto__"],
);

export const text: fc.Arbitrary<string> = fc.oneof(
  fc.constantFrom("", "null", "false", "0", " a ", "a\nb", "\ufeffa", '"\\', "é😀", "a=b,c"),
  fc.string({ unit: "grapheme", maxLength: 4 }),
);

export const properties: fc.Arbitrary<Record<string, string>> = fc
  .array(fc.tuple(name, text), { maxLength: 3 })
  .map(Object.fromEntries);

export const bytes: fc.Arbitrary<Uint8Array> = fc.oneof(
  fc.uint8Array({ maxLength: 4 }),
  fc
    .tuple(fc.constantFrom(0, 127, 128, 255, 256), fc.nat(255))
    .map(([length, first]) => Uint8Array.from({ length }, (_, i) => first + i)),
);

/** Returns a generator that also yields `undefined`, in half of all cases. */
export function optional<T>(values: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> {
  return fc.oneof(fc.constant(undefined), values);
}

/** Returns a copy that starts in the middle of its buffer, as the bytes from a disk or a socket do. */
export function inLargerBuffer(content: Uint8Array): Uint8Array {
  const larger = new Uint8Array(content.length + 6).fill(0xff);
  larger.set(content, 3);
  return larger.subarray(3, 3 + content.length);
}
