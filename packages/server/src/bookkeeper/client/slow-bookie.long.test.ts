import { describe, expect, it, vi } from "vitest";
import { BookKeeperFixture, bytesOf, textOf } from "../bookkeeper-fixture.ts";
import type { BookKeeperClientSettings } from "./client-settings.ts";
import type { LedgerReader } from "./ledger-reader.ts";
import type { LedgerWriter } from "./ledger-writer.ts";

const SLOW_MS = 800;
const FAST_MS = 1;

/** Starts bookies with a delay of one millisecond in each direction. One bookie is slower. */
async function startWithSlow(
  slow: string | undefined,
  bookies: number,
  settings: Partial<BookKeeperClientSettings> = {},
) {
  const fixture = await BookKeeperFixture.start(bookies);
  fixture.messenger.delayMs = (from, to) => (from === slow || to === slow ? SLOW_MS / 2 : FAST_MS / 2);
  return { fixture, ...fixture.node(settings) };
}

/** Slows down the bookie that readers of a ledger ask first. */
function delayFirstBookie(fixture: BookKeeperFixture, { metadata }: LedgerWriter) {
  const slow = metadata.fragments[0]?.bookies[0];
  fixture.messenger.delayMs = (from, to) => (from === slow || to === slow ? SLOW_MS / 2 : FAST_MS / 2);
}

function p99(times: readonly number[]): number {
  return [...times].sort((a, b) => a - b)[Math.floor(times.length * 0.99)] as number;
}

/** Appends entries one after another and returns the time to each acknowledgement, in ms. */
async function writeTimes(fixture: BookKeeperFixture, writer: LedgerWriter, count: number): Promise<number[]> {
  const times: number[] = [];
  for (let i = 0; i < count; i++) {
    const sinceMs = fixture.clock.monotonicMs();
    let tookMs: number | undefined;
    writer.append(bytesOf(`e${i}`), {
      onAcknowledged: () => {
        tookMs = fixture.clock.monotonicMs() - sinceMs;
      },
      onFailed: (error) => {
        throw error;
      },
    });
    while (tookMs === undefined) await fixture.clock.advance(1);
    times.push(tookMs);
  }
  return times;
}

async function readTimes(fixture: BookKeeperFixture, reader: LedgerReader, count: number): Promise<number[]> {
  const times: number[] = [];
  for (let i = 0; i < count; i++) {
    const sinceMs = fixture.clock.monotonicMs();
    let text: string | undefined;
    void reader.read(i, i).then(([entry]) => {
      text = textOf(entry?.payload ?? bytesOf(""));
    });
    while (text === undefined) await fixture.clock.advance(1);
    expect(text).toBe(`e${i}`);
    times.push(fixture.clock.monotonicMs() - sinceMs);
  }
  return times;
}

const QUORUM = { ensembleSize: 3, writeQuorum: 3, ackQuorum: 2 };

describe("while one bookie of three is slow", () => {
  it("a writer acknowledges entries without delay, because two of three copies are enough", async () => {
    const { fixture, bookkeeper } = await startWithSlow("bookie-1", 3);
    const writer = await bookkeeper.createLedger(QUORUM);
    expect(p99(await writeTimes(fixture, writer, 200))).toBeLessThanOrEqual(2);
  });

  it("a reader uses another copy if a response is late", async () => {
    const { fixture, bookkeeper } = await startWithSlow(undefined, 3, {
      bookkeeperClientSpeculativeReadTimeoutInMillis: 20,
    });
    const writer = await bookkeeper.createLedger(QUORUM);
    await writeTimes(fixture, writer, 200);
    delayFirstBookie(fixture, writer);
    const times = await readTimes(fixture, bookkeeper.readerOf(writer), 200);
    expect(Math.max(...times)).toBeLessThanOrEqual(25);
    expect(p99(times)).toBeLessThanOrEqual(2);
    expect(bookkeeper.pool.statistics.speculativeReads).toBeGreaterThan(0);
  });

  it("a reader waits for the slow bookie if speculative reads are disabled", async () => {
    const { fixture, bookkeeper } = await startWithSlow(undefined, 3, {
      bookkeeperClientSpeculativeReadTimeoutInMillis: 0,
    });
    const writer = await bookkeeper.createLedger(QUORUM);
    await writeTimes(fixture, writer, 30);
    delayFirstBookie(fixture, writer);
    expect(p99(await readTimes(fixture, bookkeeper.readerOf(writer), 30))).toBeGreaterThanOrEqual(SLOW_MS);
  });
});

describe("while one bookie is slow and all copies are needed", () => {
  const ALL = { ensembleSize: 2, writeQuorum: 2, ackQuorum: 2 };

  it("a writer replaces the slow bookie, so that only one entry is delayed", async () => {
    const { fixture, bookkeeper } = await startWithSlow("bookie-1", 3, {
      bookkeeperClientSpeculativeWriteTimeoutInMillis: 50,
    });
    let writer = await bookkeeper.createLedger(ALL);
    while (!writer.metadata.fragments[0]?.bookies.includes("bookie-1")) writer = await bookkeeper.createLedger(ALL);
    const times = await writeTimes(fixture, writer, 200);
    expect(Math.max(...times)).toBeLessThanOrEqual(55);
    expect(p99(times)).toBeLessThanOrEqual(2);
    expect(writer.metadata.fragments.at(-1)?.bookies).not.toContain("bookie-1");
    // Check that new ensembles avoid the slow bookie during its quarantine.
    await fixture.clock.advance(10_000);
    for (let i = 0; i < 5; i++) {
      expect((await bookkeeper.createLedger(ALL)).metadata.fragments[0]?.bookies).not.toContain("bookie-1");
    }
  });

  it("a writer keeps the slow bookie if no replacement is available", async () => {
    const { fixture, bookkeeper } = await startWithSlow("bookie-1", 2, {
      bookkeeperClientSpeculativeWriteTimeoutInMillis: 50,
    });
    const writer = await bookkeeper.createLedger(ALL);
    const times = await writeTimes(fixture, writer, 5);
    expect(Math.max(...times)).toBeGreaterThanOrEqual(SLOW_MS);
    expect(writer.failure).toBeUndefined();
    expect(writer.lastConfirmed).toBe(4);
  });

  it("a writer fails if an entry still lacks copies after addEntryQuorumTimeoutSec", async () => {
    const { fixture, bookkeeper } = await startWithSlow(undefined, 2, {
      addEntryQuorumTimeoutSec: 2,
      bookkeeperClientTimeoutInSeconds: 60,
    });
    const writer = await bookkeeper.createLedger(ALL);
    const [first] = await writeTimes(fixture, writer, 1);
    expect(first).toBeLessThanOrEqual(2);
    fixture.messenger.rule = (_from, to) => (to === "bookie-0" ? "lose" : "pass");
    const codes: string[] = [];
    writer.append(bytesOf("x"), {
      onAcknowledged: () => codes.push("added"),
      onFailed: ({ code }) => codes.push(code),
    });
    await fixture.clock.advance(1_900);
    expect(codes).toEqual([]);
    await fixture.clock.advance(2_200);
    expect(codes).toEqual(["AddQuorumTimeout"]);
  });
});

describe("a damaged copy", () => {
  it("is not returned to readers and is rewritten from another copy", async () => {
    const fixture = await BookKeeperFixture.start(3);
    const { bookkeeper } = fixture.node();
    const writer = await bookkeeper.createLedger(QUORUM);
    await writeTimes(fixture, writer, 6);
    await writer.close();
    const { ledgerId } = writer;
    const [first = "", second = ""] = writer.metadata.fragments[0]?.bookies ?? [];
    const storageOf = (id: string) => fixture.bookies.find((bookie) => bookie.id === id)?.storage;
    const stored = storageOf(first)?.read(ledgerId, 3) as { payload: Uint8Array };
    const broken = { ...stored, payload: bytesOf("broken") } as never;
    for (const id of [first, second]) storageOf(id)?.add([broken], true, { onStored: () => undefined });
    const reader = await fixture.node().bookkeeper.openLedger(ledgerId);
    expect((await reader.read(0, 5)).map(({ payload }) => textOf(payload))).toEqual([
      "e0",
      "e1",
      "e2",
      "e3",
      "e4",
      "e5",
    ]);
    await fixture.clock.settle();
    for (const id of [first, second]) {
      const copy = storageOf(id)?.read(ledgerId, 3) as { payload: Uint8Array };
      expect(textOf(copy.payload)).toBe("e3");
    }
  });
});

it("a reader uses a late response if all bookies are slow, and requests no entry on its own", async () => {
  const { fixture, bookkeeper } = await startWithSlow(undefined, 3);
  const writer = await bookkeeper.createLedger(QUORUM);
  await writeTimes(fixture, writer, 60);
  fixture.messenger.delayMs = () => 75;
  let requests = 0;
  fixture.messenger.rule = (_from, _to, message) => {
    if ((message as { type: string }).type === "read") requests++;
    return "pass";
  };
  let read = 0;
  void bookkeeper
    .readerOf(writer)
    .read(0, 59)
    .then((entries) => {
      read = entries.length;
    });
  await fixture.clock.advance(151);
  expect(read).toBe(60);
  // One request for all entries, and one more when that is late.
  expect(requests).toBe(2);
});

describe("many reads at once", () => {
  async function prepare(bookies: number) {
    const { fixture, bookkeeper } = await startWithSlow(undefined, bookies);
    const writer = await bookkeeper.createLedger({ ensembleSize: bookies, writeQuorum: bookies, ackQuorum: 1 });
    await writeTimes(fixture, writer, 60);
    /** Starts 60 reads, and returns how many have ended after some time. */
    const readWithin = async (ms: number) => {
      let read = 0;
      const reader = bookkeeper.readerOf(writer);
      for (let i = 0; i < 60; i++) void reader.read(i, i).then(() => read++);
      await fixture.clock.advance(ms);
      return read;
    };
    const served = () => fixture.bookies.map(({ stats }) => stats.readEntries).sort((a, b) => a - b);
    return { fixture, writer, readWithin, served };
  }

  it("go to one bookie if it has all entries", async () => {
    const { readWithin, served } = await prepare(3);
    expect(await readWithin(2)).toBe(60);
    expect(served()).toEqual([0, 0, 60]);
  });

  it("all move to another bookie if only the first one is slow", async () => {
    const { fixture, writer, readWithin } = await prepare(3);
    delayFirstBookie(fixture, writer);
    expect(await readWithin(102)).toBe(60);
  });

  it("are repeated before their timeout if a short network cut has lost them", async () => {
    const { fixture, readWithin } = await prepare(3);
    const send = vi.spyOn(fixture.messenger, "send").mockReturnValue();
    fixture.clock.setTimer(250, () => send.mockRestore());
    // Each bookie gets one read every 100 ms.
    expect(await readWithin(2300)).toBe(60);
  });

  it("are rarely repeated on an overloaded bookie, until it has caught up", async () => {
    const { fixture, readWithin, served } = await prepare(1);
    fixture.messenger.delayMs = () => SLOW_MS / 2;
    for (const round of [1, 2]) {
      expect(await readWithin(2 * SLOW_MS)).toBe(60);
      // The fourth late read shows the overload. Then one read follows every 100 ms until the answers arrive.
      expect(served()).toEqual([round * (60 + 3 + 6)]);
    }
  });
});
