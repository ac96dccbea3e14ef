import type { Random } from "../random.ts";

/** Returns a random id in the form of a UUID. With the same random numbers, the id is the same too. */
export function randomUuid(random: Random): string {
  return randomUuids(random, 1).next().value;
}

/** Yields such ids. Draws the bytes of `count` at once, because each draw from the system is slow. */
export function* randomUuids(random: Random, count = 128): Generator<string, never> {
  for (;;) {
    const bytes = random.bytes(16 * count);
    for (let at = 0; at < bytes.length; at += 16) {
      // Set the version and the variant, as RFC 9562 requires.
      bytes[at + 6] = ((bytes[at + 6] as number) & 0x0f) | 0x40;
      bytes[at + 8] = ((bytes[at + 8] as number) & 0x3f) | 0x80;
    }
    const hex = bytes.toHex();
    for (let at = 0; at < hex.length; at += 32) {
      const part = (from: number, to: number): string => hex.slice(at + from, at + to);
      yield `${part(0, 8)}-${part(8, 12)}-${part(12, 16)}-${part(16, 20)}-${part(20, 32)}`;
    }
  }
}
