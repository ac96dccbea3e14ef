import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { describeStep, LABS } from "./index.ts";

/** Returns log lines without the figures and ids that differ between runs. */
const shapesOf = (lines: readonly string[]): string[] => lines.map((line) => line.replace(/\d+/g, "0"));

it.each(LABS.map((lab) => [lab.name, lab] as const))("%s ends as documented", async (_name, lab) => {
  const report = await lab.run();
  const failed = report.steps.flatMap(({ claims }) => claims.filter(({ holds }) => !holds));
  expect(failed).toEqual([]);
  expect(report.passed).toBe(true);
  const page = readFileSync(new URL("../../../../docs/labs/overview.md", import.meta.url), "utf8");
  // The command `lab` makes the link to this section from the title.
  const section = page.split("\n## ").find((text) => text.startsWith(`${lab.title}\n`)) ?? "";
  const documented = shapesOf(section.match(/^(WARN|INFO) .*/gm) ?? []);
  expect(documented.at(-1)).toContain("Ended after");
  const printed = report.steps.flatMap((step) => describeStep(step, report.metrics).split(/\n */));
  expect(shapesOf(printed).filter((line) => documented.includes(line))).toEqual(documented);
  // A graph without any change would show nothing.
  for (const [i, { name }] of report.metrics.entries()) {
    expect(new Set(report.samples.map(({ values }) => values[i])).size, name).toBeGreaterThan(1);
  }
});
