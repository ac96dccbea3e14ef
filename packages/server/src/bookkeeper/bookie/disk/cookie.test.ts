import { createMemoryDisk } from "@pulsewire/runtime";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { isOtherOwner, ownerTag } from "../file-owner.ts";
import { claimFolder, isClaimed, ownerOf, readCookie } from "./cookie.ts";

async function folderWith(name: string, text: string) {
  const disk = createMemoryDisk();
  await (await disk.open(name)).append(new TextEncoder().encode(text));
  return disk;
}

it("a folder and its files accept only the owner that has claimed them", async () => {
  const cookie = fc.record({ bookie: fc.constantFrom("a", "ab", "é"), instance: fc.constantFrom(0, 10, "") });
  // An interrupted claim leaves one of these files.
  const left = fc.constantFrom(["cookie", ""], ["cookie.new", '{"bookie":"some'], ["lost+found", ""]);
  const property = fc.property(cookie, cookie, left, async (first, second, file) => {
    const disk = await folderWith(...file);
    expect(await isClaimed(disk, "cookie", first, "data")).toBe(false);
    await claimFolder(disk, "cookie", first, "data");
    const key = ["bookie", "instance"].find((one) => first[one] !== second[one]);
    const answer = await claimFolder(disk, "cookie", second, "data").catch(({ code, detail }) => [code, detail]);
    expect(answer).toEqual(key && ["Foreign", `data belongs to ${key} ${first[key]}, not ${second[key]}`]);
    expect([await isClaimed(disk, "cookie", first, "data"), await readCookie(disk, "cookie", "data")]).toEqual([
      true,
      first,
    ]);

    const [found, own] = [first, { instance: second.instance, bookie: second.bookie }].map(ownerOf).map(ownerTag);
    const none = ownerTag(undefined);
    const pairs = [
      [found, own],
      [undefined, own],
      [none, own],
      [found, none],
    ];
    expect(pairs.map((pair) => isOtherOwner(...pair))).toEqual([key !== undefined, false, false, false]);
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});

it("keeps the numbers by which stored files name their owners", () => {
  // The second number is the check value of CRC-32C.
  expect([undefined, "123456789", ""].map(ownerTag)).toEqual([0, 0xe3069283, 1]);
  expect(ownerOf({ instance: "b", bookie: "a" })).toBe("a b");
});

it.each([
  ["cookie", "{", "data/cookie is damaged"],
  ["cookie", "null", "data/cookie is damaged"],
  ["cookie", "7", "data/cookie is damaged"],
  ["notes", "mine", "data contains other files (notes) but no cookie"],
])("does not claim a folder whose file %s contains %s", async (name, text, message) => {
  const claiming = claimFolder(await folderWith(name, text), "cookie", { bookie: "a" }, "data");
  await expect(claiming).rejects.toMatchObject({ code: "Foreign", detail: message });
});
