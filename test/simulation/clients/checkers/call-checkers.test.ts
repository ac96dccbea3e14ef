import { expect, test } from "vitest";
import { MAIN } from "../client-plan.ts";
import { failuresHaveACause } from "./call-checkers.ts";

const NEVER = Number.POSITIVE_INFINITY;

/** Judges a failed send after a freeze, during which a topic with three partitions was deleted and created again. */
function isExcused({ partitions = 2, atMs = 60_000, outcome = "TopicNotFound", withdrawn = "" }) {
  const livesOf = (length, fromMs, untilMs) =>
    Array.from({ length }, (_, at) => ({ cluster: "east", partition: `${MAIN}-partition-${at}`, fromMs, untilMs }));
  const history = {
    applications: [],
    lives: [...livesOf(3, 0, 20_000), ...livesOf(partitions, 20_100, NEVER)],
    incidents: [
      { effect: "freeze", fromMs: 10_000, untilMs: 60_000 },
      { effect: "missing", fromMs: 20_000, untilMs: 20_100 },
    ],
  };
  const application = {
    plan: { role: "sender" },
    stays: [{ cluster: "east", fromMs: 0, untilMs: NEVER }],
    calls: [{ what: "send", detail: "", limitMs: 5000, outcome, fromMs: atMs, untilMs: atMs + 100 }],
  };
  return [...failuresHaveACause(history, application, (name) => name !== withdrawn)].length === 0;
}

test("excuses a send to a partition that has gone during a freeze", () => {
  expect(isExcused({})).toBe(true);
});

test.each([
  ["all partitions are back", { partitions: 3 }],
  ["the client has had time to notice", { atMs: 64_000 }],
  ["it has another error", { outcome: "Timeout" }],
  ["the allowance is withdrawn", { withdrawn: "droppedPartition" }],
])("reports a failed send after a freeze if %s", (_, change) => {
  expect(isExcused(change)).toBe(false);
});
