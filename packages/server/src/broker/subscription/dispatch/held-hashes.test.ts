import { expect, it } from "vitest";
import { HeldHashes } from "./held-hashes.ts";

const a = { name: "a" };
const b = { name: "b" };

it("keeps a hash with its owner until the last of its entries is settled", () => {
  const held = new HeldHashes();
  for (let i = 0; i < 3; i++) held.add(7, a);
  held.add(8, b);
  expect([held.settle(7), held.settle(7), held.ownerOf(7), held.size]).toEqual([undefined, undefined, a, 2]);
  expect([held.settle(7), held.ownerOf(7), held.ownerOf(8), held.size]).toEqual([a, undefined, b, 1]);
});

it("lists each hash with its latest owner, its entries and its blocked attempts", () => {
  const held = new HeldHashes();
  held.add(7, a);
  held.block(7);
  held.add(7, b);
  expect([...held.entries()]).toEqual([[7, { owner: b, entries: 2, blockedAttempts: 1 }]]);
});

it("ignores hashes that it no longer holds", () => {
  const held = new HeldHashes();
  held.add(7, a);
  held.clear();
  held.block(7);
  expect([held.settle(7), held.size]).toEqual([undefined, 0]);
});
