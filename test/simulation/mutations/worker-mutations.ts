import type { Mutation } from "./mutation.ts";

const STATES = "consuming/engine/settling/message-states.ts";
const LOANS = "consuming/engine/loans/loans.ts";
const OLD_CALLS = "consuming/engine/settling/old-calls.ts";
const OUTAGE = "consuming/engine/outages/outage-gate.ts";
const PROBE = "consuming/engine/outages/outage-probe.ts";

/** Returns a defect in one file of the client. */
function defect(name: string, breaks: string, [file, from, to]: readonly [string, string, string]): Mutation {
  const edits = [{ file: `packages/client/src/${file}`, from, to }];
  return { name: `workers: ${name}`, breaks, of: "workers", seedsMax: 600, edits };
}

/** Known ways to break a fleet of workers. */
export const WORKER_MUTATIONS: readonly Mutation[] = [
  defect("keep copies after a reconnection", "a retry starts from a copy that another worker owns now", [
    LOANS,
    "this.comesAgain = this.canRedeliver && options.durable;",
    "this.comesAgain = false;",
  ]),
  defect("keep copies while inactive", "an inactive Failover consumer goes on with its messages", [
    "consuming/partition/partition-consumer.ts",
    'if (!active) this.messages.onLost?.("activeRole");',
    "",
  ]),
  defect("ignore the operator", "a skipped or expired message is retried forever", [
    "consuming/engine/settling/subscription-watch.ts",
    "this.#release(position.markDelete);",
    ";",
  ]),
  defect("request redeliveries in a drain", "a drain uses up the attempts of messages that no handler has seen", [
    STATES,
    "loans.releaseQueued(isDropped);",
    "if (loans.isShared) this.partition.redelivery.request([...loans.queued()]); loans.releaseQueued(isDropped);",
  ]),
  defect("count the failures of neighbours", "the redeliveries of a batch count for each of its messages", [
    LOANS,
    "if (isOwnCount && ",
    "if (",
  ]),
  defect("retry letters at once", "Exclusive and Failover subscriptions ignore the delay of the retry topic", [
    STATES,
    "delays ? remainingDelayMs(",
    "false ? remainingDelayMs(",
  ]),
  defect("forget failures", "a redelivery resets the count and the delay of a message", [
    LOANS,
    "this.history.remember(loan);",
    ";",
  ]),
  defect("keep failed messages for free", "waiting messages do not count toward the memory limit", [
    LOANS,
    "this.partition.memory.change(change);",
    "",
  ]),
  defect("fetch without a byte limit", "permits ignore the size of messages", [
    "consuming/partition/wire/permits.ts",
    "Math.ceil(memory.roomBytes /",
    "Math.ceil(Infinity /",
  ]),
  defect("let one key fill the queue", "the messages behind a failing one use all permits", [
    "consuming/engine/calls/scheduler.ts",
    "statesOf(later.message as ReceivedMessage).holdBack(later);",
    "",
  ]),
  defect("finish batches in a drain", "a drain starts the rest of each batch", [
    "consuming/subscription-consumer.ts",
    "messages.drain(repeatsBatches)",
    "messages.drain(true)",
  ]),
  defect("finish the buffer of a stream", "a drain starts the messages that wait in an RxJS operator", [
    STATES,
    "loans.releaseHeld(({ message }) => isDropped(message));",
    "",
  ]),
  defect("close a stream's consumer first", "messages that succeed after unsubscribing are delivered again", [
    "consuming/engine/calls/handlers.ts",
    "statesOf(attempt.message).engine === this",
    "false",
  ]),
  defect("decrypt dead letters", "the dead letter of an encrypted message is readable", [
    "consuming/subscription/letters/letter-producers.ts",
    "metadata.encryptionKeys.length > 0 ?",
    "false ?",
  ]),
  defect("trust the broker to combine a batch", "a batch that two workers finish stays in the backlog of Pulsar 4.0", [
    "consuming/partition/acknowledging/ack-tracker.ts",
    "this.#options.splitBatches?.isFinal(known) === true;",
    "false;",
  ]),
  {
    ...defect("reject without a pause", "a loop that catches the errors of `receive` blocks the event loop", [
      "context/failure-pace.ts",
      "    return this.#turn;",
      "    return undefined;",
    ]),
    // Few seeds stop a loop while it handles a message.
    firstSeed: 1001,
  },
  defect("blame messages for an outage", "an `UnavailableError` uses an attempt", [
    "consuming/engine/failure-policy.ts",
    'return { action: "postpone" };',
    ";",
  ]),
  defect("pause silently", "`health()` does not name an outage", [OUTAGE, "stalls.report(owner,", "void (this,"]),
  defect("keep the stall of an outage", "`health()` names an outage that has ended", [
    OUTAGE,
    "this.#parts.context.stalls.resolve(this);",
    "",
  ]),
  defect("try ever more rarely", "work resumes minutes after an outage", [
    OUTAGE,
    "Math.min(TRIAL_MS.max, nowMs - pause.sinceMs)",
    "(nowMs - pause.sinceMs)",
  ]),
  defect("ignore retryAfterMs", "a paused consumer calls a service that has asked it to wait", [
    OUTAGE,
    "outageOf(error)?.retryAfterMs ?? 0",
    "0",
  ]),
  defect("take false for a success", "a probe that returns `false` lets an outage use attempts", [
    PROBE,
    "result === false",
    "false",
  ]),
  defect("count the failure before a pause", "the failure that reveals an outage uses an attempt", [
    PROBE,
    "this.#end(failure && {});",
    "this.#end(undefined);",
  ]),
  defect("probe for each failure at once", "several probes run at the same time", [
    PROBE,
    " || this.isRunning) return;",
    ") return;",
  ]),
  defect("probe after a success", "a healthy service calls its probe", [
    OUTAGE,
    "onSuccess(call: GatedCall): void {",
    "onSuccess(call: GatedCall): void { void this.#probe?.ask();",
  ]),
  defect("try messages in place of the probe", "handlers start although the probe has failed", [
    OUTAGE,
    'else if (pause.source === "probe") this.#probeAgain(pause);',
    "",
  ]),
  defect("wait for the probe in a drain", "a hanging probe holds a drain", [
    PROBE,
    "cancel(): void {",
    "cancel(): void { return;",
  ]),
  defect("take a rewind for an unload", "the acknowledgement of a slow call removes its message from a replay", [
    OLD_CALLS,
    "if (key === undefined) continue;",
    "continue;",
  ]),
  defect("commit after a takeover", "a former Failover worker commits a message that the active one has too", [
    STATES,
    "    this.standings.onTakenBack();",
    'if (what !== "activeRole") this.standings.onTakenBack();',
  ]),
  {
    ...defect("acknowledge after lost acknowledgements", "the broker repeats only the older message of a key", [
      OLD_CALLS,
      "onDetached(isOrderly: boolean): void {",
      "onDetached(isOrderly: boolean): void { if (!isOrderly) return;",
    ]),
    // Only one of several thousand seeds finds it.
    firstSeed: 7301,
  },
];
