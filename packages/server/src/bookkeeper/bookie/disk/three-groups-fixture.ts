import { add, entriesOf, StorageFixture, textsFrom, textsOf } from "./storage-fixture.ts";

export const FIRST_JOURNAL: string = "journal/0000000001.journal";
/** Size of the header of a journal file. The header is followed by groups, which consist of a head and records. */
export const HEADER = 16;
export const HEAD = 52;
/** Size of an entry with a text such as `1:0`. */
export const RECORD: number = HEAD + 3;

/** Creates a journal with three groups of two entries. Each group contains entries of a different ledger. */
export async function threeGroups(): Promise<StorageFixture> {
  const fixture = await StorageFixture.open({ journalPreAllocSizeMB: 0.25 });
  for (let ledgerId = 1; ledgerId <= 3; ledgerId++) await add(fixture.storage, entriesOf(ledgerId, 0, 1));
  return fixture;
}

/** Returns the content of a journal without its allocated space. */
export function withoutRoom(bytes: Uint8Array): Uint8Array {
  return bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0) + 1);
}

export const GROUP: number = HEAD + 2 * RECORD;
export const startOf = (group: number): number => HEADER + group * GROUP;

/** The entry log that contains the three groups after a checkpoint. */
export const LOG: string = "entry-logs/0000000001.log";
/** The texts of the three groups. */
export const ALL: string[] = [1, 2, 3].flatMap((ledgerId) => textsFrom(ledgerId, 0, 1));

/** Reads the entries of the three groups. */
export async function allOf({ storage }: StorageFixture): Promise<string[]> {
  return (await Promise.all([1, 2, 3].map((ledgerId) => textsOf(storage, ledgerId, 0, 1)))).flat();
}

export const LOG_ACCIDENTS: Record<string, (fixture: StorageFixture) => Promise<void>> = {
  "is deleted": ({ disk }) => disk.remove(LOG),
  "is cut": (fixture) => fixture.rewrite(LOG, (bytes) => bytes.slice(0, 100)),
  "has a changed payload": (fixture) => fixture.flipByte(LOG, HEADER + HEAD),
  "has a changed head": (fixture) => fixture.flipByte(LOG, HEADER + 20),
};
