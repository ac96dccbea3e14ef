import { createMemoryDisk } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { claimFolder, readCookie } from "./cookie.ts";

async function folderWith(name: string, text: string) {
  const disk = createMemoryDisk();
  await (await disk.open(name)).append(new TextEncoder().encode(text));
  return disk;
}

it("claims a folder whose cookie is empty, and then rejects another owner", async () => {
  const disk = await folderWith("cookie", "");
  await claimFolder(disk, "cookie", { bookie: "a" }, "data");
  expect(await readCookie(disk, "cookie", "data")).toEqual({ bookie: "a" });
  await expect(claimFolder(disk, "cookie", { bookie: "b" }, "data")).rejects.toThrow("belongs to bookie a, not b");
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
