import type { Random } from "../random.ts";

/** Returns a random id in the form of a UUID. With the same random numbers, the id is the same too. */
export function randomUuid(random: Random): string {
  const bytes = random.bytes(16);
  // Set the version and the variant, as RFC 9562 requires.
  bytes[6] = ((bytes[6] as number) & 0x0f) | 0x40;
  bytes[8] = ((bytes[8] as number) & 0x3f) | 0x80;
  return bytes.toHex().replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
