import { readFile } from "node:fs/promises";
import { expect, it } from "vitest";
import { DIFFERENCES, TRAITS, type Trait } from "./differences.ts";

it("the manual shows the table of differences", async () => {
  const all = Object.keys(TRAITS) as Trait[];
  const row = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;
  const lines = [
    row(["way", ...Object.values(TRAITS)]),
    `|---|${"---|".repeat(all.length)}`,
    ...Object.values(DIFFERENCES).map(({ label, traits, withBatchIndexes }) =>
      row([
        label,
        ...all.map((one) => (traits.includes(one) ? "Yes" : one === withBatchIndexes ? "After Pulsar 4.0" : "No")),
      ]),
    ),
  ];
  const page = await readFile(new URL("../../../docs/reference/guarantees.md", import.meta.url), "utf8");
  expect(page.split("\n\n").find((block) => block.startsWith("| way |"))).toBe(lines.join("\n"));
});
