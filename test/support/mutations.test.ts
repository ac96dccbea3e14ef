import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { MUTATIONS as OF_WALKS } from "../interop/differential/mutations/mutations.ts";
import { MUTATIONS as OF_SIMULATION } from "../simulation/mutations/mutations.ts";
import { root } from "./bundle.ts";

describe.each([
  ["simulation", OF_SIMULATION],
  ["differential test", OF_WALKS],
])("mutations of the %s", (_, mutations) => {
  it.each(mutations.map(({ name, edits }) => ({ name, edits })))(
    "$name: finds each text it replaces exactly once",
    async ({ edits }) => {
      for (const { file, from } of edits) {
        const source = await readFile(join(root, file), "utf8");
        expect(source.split(from).length - 1, `occurrences in ${file} of: ${from}`).toBe(1);
      }
    },
  );
});
