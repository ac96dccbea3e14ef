import { expect, it } from "vitest";
import { add, entriesOf, StorageFixture, textsOf } from "./storage-fixture.ts";
import { HEAD, HEADER } from "./three-groups-fixture.ts";

const TEXT = "x".repeat(500);

it.each([0, 1, 2])("a start restores a latest entry in log %d of three, before it deletes the journal", async (log) => {
  const fixture = await StorageFixture.open({ logSizeLimit: 1024, journalPreAllocSizeMB: 0 });
  // The journal has no copy of the entries in the earlier logs.
  await add(fixture.storage, entriesOf(1, 0, 11, TEXT));
  await fixture.dropJournal();
  const earlier = await fixture.disk.list("entry-logs");
  await add(fixture.storage, entriesOf(2, 0, 5, TEXT));
  await fixture.storage.checkpoint();
  const latest = (await fixture.disk.list("entry-logs")).filter((name) => !earlier.includes(name)).sort();
  await fixture.flipByte(`entry-logs/${latest[log]}`, HEADER + HEAD);
  await fixture.crash();
  await fixture.dropJournal();
  expect(await textsOf(fixture.storage, 2, 0, 5)).toEqual(Array(6).fill(TEXT));
  expect(fixture.damage).toEqual([expect.stringContaining(latest[log])]);
});
