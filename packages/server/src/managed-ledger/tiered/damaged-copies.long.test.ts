import { encodeEntry } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { LedgerReader } from "../../bookkeeper/client/ledger-reader.ts";
import type { ManagedLedger } from "../managed-ledger.ts";
import { EARLIEST_POSITION } from "../position.ts";
import { textOf } from "../storage-fixture.ts";
import { TieredFixture } from "./tiered-fixture.ts";
import type { TieredLedgers } from "./tiered-ledgers.ts";

const HOUR_MS = 60 * 60_000;

async function texts(ledger: ManagedLedger): Promise<string[]> {
  const cursor = ledger.newNonDurableCursor("all", EARLIEST_POSITION);
  const read: string[] = [];
  while (cursor.hasMoreEntries()) read.push(...(await cursor.read(50, 1e9)).map(({ data }) => textOf(data)));
  await cursor.close();
  return read;
}

/** Changes a byte in the middle of the entry with this text. */
function damage({ store }: TieredFixture, text: string): void {
  for (const { bytes } of store.objects.values()) {
    const at = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).indexOf(text);
    if (at >= 0) bytes[at] = 0;
  }
}

const deleted = ({ ledgers }: ManagedLedger): boolean[] =>
  ledgers.map(({ offload }) => offload?.bookkeeperDeleted === true);

describe("if the copy of a ledger is damaged", () => {
  it("the ledger is copied again, and does not block later ledgers", async () => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(35, { deletionLagMs: HOUR_MS });
    await fixture.offloadAll(ledger);
    const uuids = fixture.uuids();
    // The check must not use bytes that were read earlier.
    expect(await texts(ledger)).toHaveLength(35);
    damage(fixture, "m5");
    await fixture.clock.advance(HOUR_MS);
    await fixture.until(() => deleted(ledger)[2] === true);
    expect(deleted(ledger)).toEqual([false, true, true, false]);
    const message = `ObjectDamaged: the offloaded copy of ledger ${ledger.ledgers[0]?.ledgerId} of public/default/persistent/t contains a damaged entry 5`;
    expect(fixture.errors).toEqual([expect.objectContaining({ message })]);

    await fixture.clock.advance(2000);
    await fixture.until(() => ledger.ledgers[0]?.offload?.complete === true);
    expect(fixture.uuids()).toHaveLength(3);
    expect(fixture.uuids()).not.toContain(uuids[0]);
    await fixture.clock.advance(HOUR_MS);
    await fixture.until(() => deleted(ledger)[0] === true);
    expect(await texts(ledger)).toEqual(Array.from({ length: 35 }, (_, i) => `m${i}`));
    expect(fixture.errors).toHaveLength(1);
  });

  it("each time, the next copy is delayed longer", async () => {
    const fixture = await TieredFixture.start();
    const put = fixture.store.put.bind(fixture.store);
    let copies = 0;
    fixture.store.put = async (name, ...rest) => {
      await put(name, ...rest);
      if (!name.endsWith("-index")) copies++;
      damage(fixture, "m5");
    };
    const ledger = await fixture.filled(15, { deletionLagMs: 0, thresholdBytes: 0 });
    await fixture.clock.advance(HOUR_MS);
    expect(copies).toBeGreaterThan(5);
    expect(copies).toBeLessThan(20);
    expect(deleted(ledger)).toEqual([false, false]);
  });
});

describe.each(["index", "data"])("a bad answer for the %s of the only copy", (role) => {
  it.each(["changed", "cut"])("is neither delivered nor kept, wherever it is %s", async (how) => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(0, { deletionLagMs: 0 });
    for (let sequenceId = 0; sequenceId < 15; sequenceId++) {
      const entry = encodeEntry({ producerName: "p", sequenceId, publishTime: 0 }, Uint8Array.of(1, 2, 3));
      await new Promise((onAppended, onAppendFailed) => ledger.append(entry, { onAppended, onAppendFailed }));
    }
    await fixture.offloadAll(ledger);
    await fixture.clock.advance(1000);
    await fixture.until(() => deleted(ledger)[0] === true);
    const open = (): Promise<LedgerReader> => (ledger.tiered as TieredLedgers).open(ledger.ledgers[0]?.ledgerId ?? -1);
    const content = async (reader: LedgerReader): Promise<string> =>
      (await reader.read(0, 9)).map(({ payload }) => payload.join()).join(" ");
    const expected = await content(await open());
    const read = fixture.store.read.bind(fixture.store);
    for (let at = 0, length = 1; at < length; at++) {
      let badAnswers = 2;
      fixture.store.read = async (name, ...range) => {
        const bytes = Uint8Array.from(await read(name, ...range));
        if (name.endsWith("index") !== (role === "index") || badAnswers-- <= 0) return bytes;
        length = bytes.length;
        return how === "cut"
          ? bytes.subarray(0, at)
          : bytes.map((byte, i) => (i === at ? byte ^ (1 << (at % 8)) : byte));
      };
      const reader = await open();
      expect(await content(reader).catch(() => content(reader)), `byte ${at}`).toBe(expected);
    }
  });
});
