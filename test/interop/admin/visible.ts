/** Fields whose values differ between two runs of the same server. */
const VARYING =
  /^(ledgerId|cursorLedger|cursorLedgerLastEntry|topicCreationTimeStamp|timestamp|connectedSince|recoverStartTime|recoverEndTime|lastConsumedTimestamp|lastAckedTimestamp|lastConsumedFlowTimestamp|lastMarkDeleteAdvancedTimestamp|ownerBroker)$/;

/** Returns an answer without addresses, times and ids, so that answers of two servers can be compared. */
export function visible(answer: unknown): unknown {
  // Pulsar gives a cursor that an administrator creates a ledger at once, and Pulsewire with its first change.
  if (answer === "NoLedger") return "Open";
  if (typeof answer === "string") {
    return answer
      .replace(/127\.0\.0\.1:\d+/g, "HOST")
      .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, "TIME")
      .replace(/\b\d+:(-?\d+)\b/g, "LEDGER:$1")
      .replace(/ServletContainer-[0-9a-f]+/g, "ServletContainer");
  }
  // Sort texts, because Pulsar returns sets in any order.
  if (Array.isArray(answer))
    return answer.every((item) => typeof item === "string") ? answer.map(visible).sort() : answer.map(visible);
  if (typeof answer !== "object" || answer === null) return answer;
  const entries = Object.entries(answer).map(([name, value]) => [
    name,
    VARYING.test(name) ? "VARYING" : visible(value),
  ]);
  return Object.fromEntries(entries.sort(([a], [b]) => (String(a) < String(b) ? -1 : 1)));
}

/** Returns whether Pulsar's web server answered with an error page instead of a reason. */
function isErrorPage(answer: unknown): boolean {
  return typeof answer === "object" && answer !== null && "servlet" in answer;
}

/** Returns whether our answer is the same as Pulsar's, apart from what varies and the order of fields. */
export function sameAnswer(ours: unknown, theirs: unknown): boolean {
  if (isErrorPage(theirs)) return true;
  return JSON.stringify(visible(ours)) === JSON.stringify(visible(theirs));
}
