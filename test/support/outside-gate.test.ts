import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "./bundle.ts";

it("leaves only existing files out of the gate", () => {
  const exists = (pattern) => {
    const [, folder, name] = /^(.*)\/(.*)$/.exec(pattern);
    const matching = new RegExp(`^${name.replaceAll("*", ".*")}$`);
    return readdirSync(join(root, folder)).some((file) => matching.test(file));
  };
  const patterns = readFileSync(join(root, ".ci/outside-gate.txt"), "utf8").match(/^[^#\n].*/gm);
  expect(patterns.filter((pattern) => !exists(pattern))).toEqual([]);
});
