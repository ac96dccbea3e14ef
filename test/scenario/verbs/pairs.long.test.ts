// Plays every pair of verbs with every event between them. `rules.ts` judges each cell, and the snapshot pins it. After an
// intended change, rewrite the snapshot and read its diff:
//   npm run test:long -- verbs/pairs -u
import { describe, expect, it } from "vitest";
import { type Cell, CONSUMERS, cellsOf, EVENTS } from "./cells.ts";
import { type Letters, type Outcome, play } from "./play.ts";
import { brokenRules } from "./rules.ts";

const textOf = ({ retry, dead }: Letters): string => `retry ${retry}, dead ${dead}`;

function lineOf({ first, second }: Cell, { results, calls, home, away }: Outcome): string {
  const verbs = [first, second].map((verb, i) => (results[i] === "ok" ? verb : `${verb} (${results[i]})`));
  const facts = [`calls ${calls}`, textOf(home), ...(away === undefined ? [] : [`away ${textOf(away)}`])];
  return `${verbs.join(", ").padEnd(40)} | ${facts.join("; ")}`;
}

for (const consumer of CONSUMERS) {
  describe(consumer, () => {
    it.for(EVENTS)("keeps one message and ends it, with %s between two verbs", async (event) => {
      const lines: string[] = [];
      for (const cell of cellsOf(consumer, event)) {
        const outcome = await play(cell);
        const line = lineOf(cell, outcome);
        expect.soft(brokenRules(cell, outcome), line).toEqual([]);
        lines.push(line);
      }
      expect(`\n${lines.join("\n")}\n`).toMatchSnapshot();
    });
  });
}
