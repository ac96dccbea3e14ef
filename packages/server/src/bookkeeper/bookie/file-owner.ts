import { crc32c } from "@pulsewire/protocol";

/** The owner in the files of releases up to 0.2.0, which every bookie accepts. */
export const NO_OWNER = 0;

/** Returns the number by which files name an owner. */
export function ownerTag(owner: string | undefined): number {
  return owner === undefined ? NO_OWNER : crc32c(new TextEncoder().encode(owner)) || 1;
}

export function isOtherOwner(found: number | undefined, own: number): boolean {
  return found !== undefined && found !== NO_OWNER && own !== NO_OWNER && found !== own;
}
