import { expect, test, vi } from "vitest";
import { LedgerList } from "../ledger-list.ts";
import { ManagedLedgerError } from "../managed-ledger-error.ts";
import { formatPosition, parsePosition } from "../position.ts";
import { AckState } from "./ack-state.ts";
import { readPositions } from "./positional-read.ts";

/** Sets up the ledgers 1 and 2. Entry 1:5 and entries from 2:8 on are cached. */
function setUp() {
  const list = new LedgerList();
  for (const ledgerId of [1, 2]) list.append({ ledgerId, entries: 10, sizeBytes: 0 });
  const acks = new AckState(list, { ledgerId: 1, entryId: 0 }, {});
  const source = {
    list,
    cached: (ledgerId, entryId) =>
      (ledgerId === 1 ? entryId === 5 : entryId >= 8) ? { ledgerId, entryId } : undefined,
    readEntries: vi.fn(async (ledgerId, first, last) =>
      Array.from({ length: last - first + 1 }, (_, i) => ({ ledgerId, entryId: first + i })),
    ),
  };
  return { list, acks, source, read: (text) => readPositions(source, acks, text.split(" ").map(parsePosition)) };
}

const textOf = (entries) => entries.map(formatPosition).join(" ");

test("cached entries are returned at once, in order, without acknowledged and missing ones", () => {
  expect(textOf(setUp().read("1:0 2:9 2:10 1:5 2:8"))).toBe("1:5 2:8 2:9");
});

test("consecutive entries of a ledger are read with one request", async () => {
  const { read, source } = setUp();
  expect(textOf(await read("1:1 1:2 1:3 1:5 1:7 2:0 2:2 2:1"))).toBe("1:1 1:2 1:3 1:5 1:7 2:0 2:1 2:2");
  expect(source.readEntries.mock.calls).toEqual([
    [1, 1, 3],
    [1, 7, 7],
    [2, 0, 2],
  ]);
});

test("an entry is skipped if it is acknowledged during the read", async () => {
  const { read, acks } = setUp();
  const reading = read("1:2 1:3 1:5");
  for (const entryId of [2, 5]) acks.acknowledge({ ledgerId: 1, entryId });
  expect(textOf(await reading)).toBe("1:3");
});

test.each([
  ["InvalidPosition", true, "2:0"],
  ["InvalidPosition", false, "InvalidPosition"],
  ["ReadFailed", true, "ReadFailed"],
])("a read that fails with %s, of a ledger that is trimmed: %s, yields %s", async (code, trimmed, expected) => {
  const { read, source, list } = setUp();
  source.readEntries.mockRejectedValueOnce(new ManagedLedgerError(code, "no entry"));
  const reading = read("1:2 2:0");
  if (trimmed) list.remove(new Set([1]));
  expect(await reading.then(textOf, (error) => error.code)).toBe(expected);
});
