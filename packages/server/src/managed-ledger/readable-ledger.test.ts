import { encodeEntry } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { closedBy } from "../bookkeeper/client/ledger-verdict.ts";
import { OffloadError } from "../offload/offload-error.ts";
import type { Position } from "./position.ts";
import { offloadingTo, TieredFixture } from "./tiered/tiered-fixture.ts";

/** Returns a topic with ten entries in a ledger, and two in the next. Entry i has the publish time 100 (i + 1). */
async function started(options = offloadingTo()) {
  const fixture = await TieredFixture.start();
  const ledger = await fixture.open(options);
  await ledger.openCursor("keeps all");
  const at: Position[] = [];
  for (let i = 0; i < 12; i++) {
    const data = encodeEntry({ producerName: "p", sequenceId: i, publishTime: 100 * (i + 1) }, new Uint8Array(1));
    const { ledgerId, entryId } = await new Promise<Position>((onAppended, onAppendFailed) => {
      ledger.append(data, { onAppended, onAppendFailed });
    });
    at.push({ ledgerId, entryId });
  }
  return { fixture, ledger, at };
}

it("finds the first entry at or after a time, or the position of the next one", async () => {
  const { ledger, at } = await started();
  const found = await Promise.all([0, 100, 101, 1001, 1201].map((timeMs) => ledger.positionAtTime(timeMs)));
  expect(found).toEqual([at[0], at[0], at[1], at[10], { ...at[11], entryId: 2 }]);
});

it("expires the entries after a position, up to and including a time", async () => {
  const { ledger, at } = await started();
  const found = await Promise.all([299, 300, 1199].map((timeMs) => ledger.findNewestExpired(at[1], timeMs)));
  expect(found).toEqual([undefined, at[2], at[10]]);
});

it("starts a new cursor at a given position", async () => {
  const { ledger, at } = await started();
  const cursor = await ledger.openCursor("s", { initialPosition: at[10] });
  expect(await cursor.read(5, 1e6)).toMatchObject(at.slice(10));
});

it("gives a lost entry the time of the next intact one, and a missing entry none", async () => {
  const { fixture, at } = await started();
  const { ledgers } = fixture.node().bookkeeper;
  const first = await ledgers.read(at[0].ledgerId);
  const verdict = { lastEntryId: 9, lost: [[8, 9]], isEndUnknown: false, lacking: new Map() };
  await ledgers.update(first, closedBy(first.metadata, verdict, 20));
  const ledger = await fixture.open();
  const positions = [at[7], at[8], { ...at[11], entryId: 2 }];
  expect(await Promise.all(positions.map((position) => ledger.timestampFrom(position)))).toEqual([
    800,
    1100,
    undefined,
  ]);
});

it("gives an archived entry the close time of its ledger, and reports other failures of the storage", async () => {
  const options = offloadingTo({ deletionLagMs: 0 });
  const { fixture, ledger: writing, at } = await started(options);
  writing.tiered.offloadBefore(at[11]);
  await fixture.until(() => writing.tiered.status.status === "SUCCESS");
  await writing.trim();
  const ledger = await fixture.open(options);
  fixture.store.read = () => Promise.reject(new OffloadError("AccessDenied", "no permission"));
  await expect(ledger.timestampFrom(at[0])).rejects.toThrow("no permission");
  fixture.store.read = () => Promise.reject(new OffloadError("ObjectArchived", "restore it"));
  expect(await ledger.timestampFrom(at[0])).toBe(fixture.clock.now());
});
