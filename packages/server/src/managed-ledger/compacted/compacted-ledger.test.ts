import { expect, it } from "vitest";
import { setUp } from "../cursor/cursor-fixture.ts";
import { bytesOf, textOf } from "../storage-fixture.ts";

it("reads the kept entries from any position on, in order, also after a takeover", async () => {
  const { fixture, ledger, at } = await setUp(25);
  const kept = [1, 2, 9, 10, 17, 23];
  const writer = await ledger.compacted.create();
  for (const i of kept) await writer.add(at[i], bytesOf(`m${i}`));
  await writer.close();
  await ledger.compacted.replace(writer, at[24]);
  const { compacted } = await fixture.open();
  for (const [from, position] of at.entries()) {
    const expected = kept.filter((i) => i >= from).slice(0, 2);
    const entries = await compacted.read(position, 2, 1e6);
    expect(entries.map(({ data }) => textOf(data))).toEqual(expected.map((i) => `m${i}`));
  }
});
