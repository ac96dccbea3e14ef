// A few cells of `pairs.long.test.ts`, which together have each consumer, each verb in both places, and each event.
import { expect, it } from "vitest";
import type { Cell } from "./cells.ts";
import { play } from "./play.ts";
import { brokenRules } from "./rules.ts";

const SAMPLE: readonly [Cell["consumer"], Cell["first"], Cell["event"], Cell["second"]][] = [
  ["queue", "reconsumeLater", "nothing", "throw"],
  ["queue", "none", "timeout", "reconsumeLater"],
  ["queue", "return", "seek", "reconsumeLater"],
  ["queue", "return", "failover", "negativeAcknowledge"],
  ["Shared with retryEnable", "acknowledge", "pause", "negativeAcknowledge"],
  ["Shared with retryEnable", "negativeAcknowledge", "failover", "acknowledge"],
  ["Key_Shared", "throw", "unload", "transaction"],
  ["Key_Shared", "transaction", "replicated failover", "return"],
  ["Key_Shared with retryEnable", "throw", "timeout", "reconsumeLater"],
];

it.for(SAMPLE)("%s keeps one message and ends it after %s, %s and %s", async ([consumer, first, event, second]) => {
  const cell = { consumer, first, event, second };
  expect(brokenRules(cell, await play(cell))).toEqual([]);
});
