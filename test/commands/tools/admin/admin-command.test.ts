import { expect, it } from "vitest";
import { TABLE } from "../../../../packages/tools/src/admin/table.ts";
import { expectSameRequests, RUNS } from "./recorded-runs.ts";

it("sends the requests of pulsar-admin and prints its output, in the longest run of each subcommand", async () => {
  const successful = RUNS.filter(({ code }) => code === 0).toSorted((a, b) => a.args.length - b.args.length);
  await expectSameRequests([...new Map(successful.map((run) => [`${run.args.slice(0, 2)}`, run])).values()]);
});

it("compares each subcommand", () => {
  const compared = new Set(RUNS.map(({ args }) => args.slice(0, 2).join(" ")));
  const all = Object.entries(TABLE).flatMap(([group, { rows }]) => Object.keys(rows).map((name) => `${group} ${name}`));
  expect(all.filter((command) => !compared.has(command))).toEqual([]);
});
