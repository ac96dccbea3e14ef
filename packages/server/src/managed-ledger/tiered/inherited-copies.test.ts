import { expect, it } from "vitest";
import { OffloadError } from "../../offload/offload-error.ts";
import { encodeJson, managedLedgerKey } from "../managed-ledger-record.ts";
import { inheritCopies } from "./inherited-copies.ts";
import { NAME, offloadingTo, TieredFixture } from "./tiered-fixture.ts";

const HOUR_MS = 60 * 60_000;

/** Returns a closed topic whose first two ledgers are offloaded, and whose third is only on the bookies. */
async function partlyOffloaded(): Promise<TieredFixture> {
  const fixture = await TieredFixture.start();
  const ledger = await fixture.filled(35);
  ledger.tiered.offloadBefore({ ledgerId: ledger.ledgers[2]?.ledgerId ?? 0, entryId: 0 });
  await fixture.until(() => ledger.tiered.status.status === "SUCCESS");
  await ledger.close();
  return fixture;
}

it.each(["retention", "deletion"])(
  "%s deletes the own copy of an inherited ledger, and no inherited copy",
  async (way) => {
    const fixture = await partlyOffloaded();
    const inherited = fixture.uuids();
    await inheritCopies(fixture.metadata.session());
    const ledger = await fixture.open(offloadingTo({ thresholdBytes: 0, deletionLagMs: 0 }));
    await fixture.clock.advance(HOUR_MS);
    expect(fixture.uuids().length).toBeGreaterThan(inherited.length);
    await ledger.close();
    if (way === "deletion") await fixture.node().factory.delete(NAME);
    else await (await fixture.open({ ...offloadingTo(), retentionMs: 0, retentionBytes: 0 })).trim();
    await fixture.clock.advance(HOUR_MS);
    expect((await fixture.stored()).ledgers.filter(({ offload }) => offload)).toEqual([]);
    expect([inherited.length, fixture.uuids()]).toEqual([2, inherited]);
  },
);

it("keeps a copy that was incomplete in the backup, because the original can have finished it", async () => {
  const fixture = await partlyOffloaded();
  const inherited = fixture.uuids();
  const metadata = fixture.metadata.session();
  const record = await fixture.stored();
  for (const { offload } of record.ledgers) if (offload) offload.complete = false;
  await metadata.put(managedLedgerKey(NAME), encodeJson(record));
  await inheritCopies(metadata);
  await fixture.open(offloadingTo());
  await fixture.clock.advance(HOUR_MS);
  expect((await fixture.stored()).ledgers.filter(({ offload }) => offload)).toEqual([]);
  expect(fixture.uuids()).toEqual(inherited);
});

it("leaves a pending deletion to the original, and passes over a damaged list", async () => {
  const fixture = await partlyOffloaded();
  const inherited = fixture.uuids();
  const remove = fixture.store.delete;
  fixture.store.delete = () => Promise.reject(new OffloadError("StorageUnavailable", "no response"));
  const { factory } = fixture.node();
  await factory.delete(NAME);
  await fixture.clock.settle();
  await factory.close();
  fixture.store.delete = remove;
  const metadata = fixture.metadata.session();
  await metadata.put(managedLedgerKey(`${NAME}2`), new TextEncoder().encode("{"));
  await inheritCopies(metadata);
  fixture.node().factory.deleteDiscarded();
  await fixture.clock.advance(HOUR_MS);
  expect(fixture.uuids()).toEqual(inherited);
});
