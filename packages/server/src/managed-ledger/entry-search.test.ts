import { createSeededRandom } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { OffloadError } from "../offload/offload-error.ts";
import { findNewestBefore, findNewestExpired, findNewestMatching } from "./entry-search.ts";
import { LedgerList } from "./ledger-list.ts";
import { comparePositions, EARLIEST_POSITION } from "./position.ts";

/**
 * Returns a log whose ledger i is open from 100 i to 100 (i + 1) ms, and has entries with the given times. The time of
 * a lost entry is null. The last ledger stays open.
 */
function logOf(times, { archived = [], deletedEntries = 0 } = {}) {
  const list = new LedgerList();
  list.append({ ledgerId: -2, entries: deletedEntries, sizeBytes: 0, createdMs: 0, closedAtMs: 0 });
  for (const [ledgerId, { length }] of times.entries()) {
    list.append({
      ledgerId,
      entries: length,
      sizeBytes: length,
      createdMs: 100 * ledgerId,
      closedAtMs: ledgerId === times.length - 1 ? undefined : 100 * (ledgerId + 1),
      offload: archived.includes(ledgerId) ? { complete: true, bookkeeperDeleted: true } : undefined,
    });
  }
  list.remove(new Set([-2]));
  const reads = [];
  async function readEntry(position) {
    if (reads.push(position) > 1000) throw new Error("the search does not end");
    if (archived.includes(position.ledgerId)) throw new OffloadError("ObjectArchived", `ledger ${position.ledgerId}`);
    const timestampMs = times[position.ledgerId][position.entryId];
    return { timestampMs, isLost: timestampMs === null };
  }
  return { list, readEntry, reads };
}

const at = (ledgerId, entryId) => ({ ledgerId, entryId });

/** Returns the last entry before the first intact one that is not earlier than a time. */
function plainSearch(times, timeMs) {
  const entries = times.flatMap((own, ledgerId) => own.map((ms, entryId) => ({ ms, position: at(ledgerId, entryId) })));
  const first = entries.findIndex(({ ms }) => ms !== null && ms >= timeMs);
  return entries[(first < 0 ? entries.length : first) - 1]?.position;
}

/** Returns rising times, which differ from the broker's by `skewMs`. Only the open ledger can be empty. */
function randomTimes(random, skewMs, lostShare = 0) {
  const count = 1 + random.integer(8);
  return Array.from({ length: count }, (_, ledgerId) =>
    Array.from({ length: random.integer(7) + (ledgerId === count - 1 ? 0 : 1) }, () => 10 * random.integer(11))
      .sort((a, b) => a - b)
      .map((ms) => (random.integer(100) < 100 * lostShare ? null : 100 * ledgerId + ms + skewMs)),
  );
}

describe.each([0, 30, -30, 250, -250, 5000, -5000])("with a producer's clock that differs by %i ms", (skewMs) => {
  function* cases(lostShare) {
    for (let seed = 0; seed < 60; seed++) {
      const random = createSeededRandom(seed);
      const times = randomTimes(random, skewMs, lostShare);
      const timeMs = 5 * random.integer(20 * times.length + 8) - 20 + (seed % 4 === 0 ? 0 : skewMs);
      yield { seed, random, times, timeMs, expected: plainSearch(times, timeMs) };
    }
  }

  it("a search by time has the result of a plain search, also with lost entries and large ranks", async () => {
    for (const { seed, times, timeMs, expected } of cases(0.25)) {
      const log = logOf(times, { deletedEntries: [0, 2 ** 31 - 5, 2 ** 32 - 5, 2 ** 52][seed % 4] });
      expect(await findNewestBefore(log, timeMs), `seed ${seed}`).toEqual(expected);
      expect(await findNewestMatching(log, (entry) => entry.timestampMs < timeMs), `seed ${seed}`).toEqual(expected);
    }
  });

  it("a search reads no ledger before its result, except for the one that was open at the time", async () => {
    for (const { seed, times, timeMs, expected } of cases(0)) {
      const log = logOf(times);
      await findNewestBefore(log, timeMs);
      const open = Math.min(Math.ceil(timeMs / 100) - 1, times.length - 1);
      const oldest = Math.min(expected?.ledgerId ?? 0, open);
      expect(
        log.reads.filter(({ ledgerId }) => ledgerId < oldest),
        `seed ${seed}`,
      ).toEqual([]);
    }
  });

  it("a result on the bookies does not depend on archived ledgers", async () => {
    for (const { seed, random, times, timeMs, expected } of cases(0)) {
      const archived = [...Array(random.integer((expected?.ledgerId ?? 0) + 1)).keys()];
      expect(await findNewestBefore(logOf(times, { archived }), timeMs), `seed ${seed}`).toEqual(expected);
      const matches = (entry) => entry.timestampMs < timeMs;
      expect(await findNewestMatching(logOf(times, { archived }), matches), `seed ${seed}`).toEqual(expected);
    }
  });

  it("expiry has the result of a plain search, and reads only entries after the cursor", async () => {
    for (const { seed, random, times, timeMs, expected } of cases(0)) {
      const ledgerId = random.integer(times.length);
      const cursor = at(ledgerId, random.integer(times[ledgerId].length + 1) - 1);
      const log = logOf(times);
      const isAfter = (position) => position !== undefined && comparePositions(position, cursor) > 0;
      const found = await findNewestExpired(log, cursor, timeMs - 0.5);
      expect(found, `seed ${seed}`).toEqual(isAfter(expected) ? expected : undefined);
      expect(log.reads.every(isAfter), `seed ${seed}`).toBe(true);
    }
  });
});

describe("with archived ledgers", () => {
  const TIMES = [
    [10, 20],
    [110, 120],
    [210, 220],
    [310, 320],
  ];

  it.each([
    ["the close time replaces an earlier confirming entry", [0, 1, 2], 305, at(2, 1)],
    ["the close time replaces a later confirming entry", [0, 2], 150, at(1, 1)],
    ["a search needs only the restored ledger", [0, 2], 115, at(1, 0)],
    ["a time before the first ledger needs no entry", [0, 1, 2], 0, undefined],
  ])("%s", async (_, archived, timeMs, expected) => {
    expect(await findNewestBefore(logOf(TIMES, { archived }), timeMs)).toEqual(expected);
  });

  it("a search ends if the first entry after them is lost", async () => {
    const log = logOf([[10, 20], [null, 120], [210]], { archived: [0] });
    await expect(findNewestBefore(log, 15)).rejects.toThrow("ObjectArchived: ledger 0");
    expect(await findNewestExpired(log, EARLIEST_POSITION, 15)).toBeUndefined();
  });

  it("a search finds its result in a later offloaded ledger if the producer's clock is behind", async () => {
    const log = logOf([[1, 2], [3, 4], [5, 7], [8]], { archived: [0] });
    for (const ledgerId of [1, 2]) log.list.get(ledgerId).offload = { complete: true, bookkeeperDeleted: true };
    expect(await findNewestBefore(log, 6)).toEqual(at(2, 0));
    expect(await findNewestExpired(log, EARLIEST_POSITION, 6)).toEqual(at(2, 0));
  });

  it("a search fails if its result lies within one of them", async () => {
    const log = logOf(TIMES, { archived: [0, 1, 2] });
    await expect(findNewestBefore(log, 115)).rejects.toThrow("ObjectArchived: ledger 1");
    await expect(findNewestMatching(log, (entry) => entry.timestampMs < 115)).rejects.toThrow("ObjectArchived");
  });

  it.each([
    [99, undefined],
    [100, at(0, 1)],
    [199, at(0, 1)],
    [300, at(2, 1)],
    [310, at(3, 0)],
  ])("expiry at %i ms takes only the ledgers that were closed by then", async (timeMs, expected) => {
    expect(await findNewestExpired(logOf(TIMES, { archived: [0, 1, 2] }), EARLIEST_POSITION, timeMs)).toEqual(expected);
  });
});

it("one late message with an old time does not expire the messages before it", async () => {
  const times = [
    [10, 20],
    [150, 160, 170, 180, 0],
  ];
  expect(await findNewestExpired(logOf(times), EARLIEST_POSITION, 140)).toEqual(at(0, 1));
});

it("a search fails if the confirming entry is unreadable for another reason", async () => {
  const log = { ...logOf([[10], []]), readEntry: () => Promise.reject(new OffloadError("StorageUnavailable", "down")) };
  await expect(findNewestBefore(log, 150)).rejects.toThrow("StorageUnavailable");
});

it("a search fails if a ledger after an archived one is unreadable for another reason", async () => {
  const log = logOf([[10, 20], [110], [210]], { archived: [0] });
  const readEntry = (position) =>
    position.ledgerId === 0 ? log.readEntry(position) : Promise.reject(new OffloadError("AccessDenied", "no"));
  await expect(findNewestExpired({ ...log, readEntry }, EARLIEST_POSITION, 15)).rejects.toThrow("AccessDenied");
});

it("a search finds the oldest readable ledger among many archived ones, whichever it is", async () => {
  // The producer's clock is behind, so the close times of the archived ledgers prove nothing.
  const times = [[1], [2], [3], [4], [5], [6], [7], [8]];
  for (let readable = 1; readable < 7; readable++) {
    const log = logOf(times, { archived: [...Array(readable).keys()] });
    for (const ledger of log.list.slots) ledger.offload = { complete: true, bookkeeperDeleted: true };
    expect(await findNewestBefore(log, readable + 1.5)).toEqual(at(readable, 0));
  }
});

it("expiry skips lost entries directly after the cursor, and reads none before it", async () => {
  const log = logOf([[10, null, null, 40]]);
  expect(await findNewestExpired(log, at(0, 0), 30)).toEqual(at(0, 2));
  expect(log.reads).not.toContainEqual(at(0, 0));
});
