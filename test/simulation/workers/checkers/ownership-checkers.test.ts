import { expect, test } from "vitest";
import type { Attempt } from "../worker-history.ts";
import { keysEndWithNewest } from "./ownership-checkers.ts";
import { Story } from "./story-fixture.ts";

const EXCUSED = { reported: [], excused: { committedIsNotRepeated: 1 } };
const REPORTED = { reported: [2], excused: {} };

test.for([
  ["excuses an old value if transactions have acknowledged all later jobs", [1, 2], EXCUSED],
  ["reports an old value if a later job had no transaction", [2], REPORTED],
  ["reports an old value that a transaction has acknowledged", [0, 1, 2], REPORTED],
] as const)("%s", ([, committed, verdict]) => {
  const story = new Story({ type: "Failover", ordered: true }, Array(3).fill(["a", "1:0"]));
  for (const id of committed) Object.assign(story.job(id), { commits: true });
  story.deliver(0, "1:0", 0);
  for (const id of [0, 1, 2]) story.handle(0, id, 0);
  story.deliver(0, "1:0", 5_000);
  story.handle(0, 0, 5_000);
  story.history.database.set("a", story.history.attempts.at(-1) as Attempt);
  expect(story.judge(keysEndWithNewest)).toEqual(verdict);
});
