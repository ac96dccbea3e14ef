import { createHash, randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import { sha256 } from "./node-sha256.ts";

it.each([0, 1, 262_144, 262_145, 1_000_000])("hashes a view of %i bytes", async (length) => {
  const bytes = randomBytes(length + 6).subarray(3, -3);
  expect(await sha256(bytes)).toBe(createHash("sha256").update(bytes).digest("hex"));
});

it("lets other work run while it hashes a large part", async () => {
  const other = new Promise((resolve) => setImmediate(resolve, "other work"));
  expect(await Promise.race([sha256(new Uint8Array(1_000_000)), other])).toBe("other work");
});
