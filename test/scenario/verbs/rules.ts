// Judges a cell: a message never becomes two, is never lost, and ends. Each copy that lives on leaves one dead letter.
import type { Cell, Verb } from "./cells.ts";
import { ATTEMPTS, type Outcome } from "./play.ts";

/** The smallest and the largest number of dead letters that a cluster may have. */
type Range = readonly [min: number, max: number];

/** Returns the verbs that have succeeded, and `none` for the others. */
function verbsOf({ first, second }: Cell, { results }: Outcome): [Verb, Verb] {
  return [results[0] === "ok" ? first : "none", results[1] === "ok" ? second : "none"];
}

const acknowledges = (verb: Verb): boolean => verb === "acknowledge" || verb === "transaction";
const succeeds = (verb: Verb): boolean => acknowledges(verb) || verb === "return";
const fails = (verb: Verb): boolean => verb === "throw" || verb === "negativeAcknowledge" || verb === "reconsumeLater";

/** Returns whether the application has said that the message is done, so that it may end without a dead letter. */
function mayEnd(cell: Cell, outcome: Outcome): boolean {
  const [first, second] = verbsOf(cell, outcome);
  // A request for a retry holds even after a success, because its letter is then the only copy of the work.
  if (first === "reconsumeLater" || second === "reconsumeLater") return false;
  if (acknowledges(second)) return true;
  // A seek undoes an earlier success.
  if (succeeds(first)) return cell.event !== "seek";
  // The call returns in the end, which counts unless its attempt has failed.
  return !fails(first) && !fails(second) && cell.event !== "timeout";
}

function rangeWithoutFailover(cell: Cell, outcome: Outcome): Range {
  // A seek replays the message beside a retry letter that is already stored.
  return [mayEnd(cell, outcome) ? 0 : 1, outcome.earlyLetters > 0 ? 2 : 1];
}

/** No verb after a switch reaches the first cluster, so only an earlier success ends the message there. */
function rangeAtHome(cell: Cell, outcome: Outcome): Range {
  const [first] = verbsOf(cell, outcome);
  return succeeds(first) || cell.event === "replicated failover" ? [0, 0] : [1, 1];
}

/**
 * After a failover, the client repeats messages rather than skips them. No verb may remove a replicated copy. The client cannot tell
 * whether such a copy exists, so the one retry letter of the delivery may come on top of it.
 */
function rangeAway(cell: Cell, outcome: Outcome): Range {
  const [first, second] = verbsOf(cell, outcome);
  const asksLate = second === "reconsumeLater";
  if (cell.event === "replicated failover") return [1, outcome.earlyLetters > 0 || asksLate ? 2 : 1];
  if (!asksLate || outcome.earlyLetters > 0) return [0, 0];
  return [succeeds(first) ? 1 : 0, 1];
}

function judgeLetters(where: string, dead: number, [min, max]: Range): string[] {
  if (dead < min) return [`the message is lost ${where}`];
  return dead > max ? [`the message has ${dead} dead letters ${where}, but may have ${max}`] : [];
}

export function brokenRules(cell: Cell, outcome: Outcome): string[] {
  const { home, away, namesake, results, backlog, drained, errors } = outcome;
  const broken = [...errors];
  if (away === undefined)
    broken.push(...judgeLetters("on its cluster", home.dead, rangeWithoutFailover(cell, outcome)));
  else {
    broken.push(...judgeLetters("on the first cluster", home.dead, rangeAtHome(cell, outcome)));
    broken.push(...judgeLetters("on the other cluster", away.dead, rangeAway(cell, outcome)));
  }
  if (namesake !== undefined && (namesake.calls !== ATTEMPTS || namesake.dead !== 1))
    broken.push(`the message with the same id has ${namesake.calls} calls and ${namesake.dead} dead letters`);
  if (outcome.isRemovedAway) broken.push("a verb acknowledges a message of the other cluster");
  if (results.includes("pending")) broken.push("a verb does not end");
  if (backlog > 0) broken.push(`${backlog} entries stay in the backlog`);
  if (!drained) broken.push("the consumer does not drain");
  return broken;
}
