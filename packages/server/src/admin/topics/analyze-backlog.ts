import { TimeSlices } from "../../broker/turns/time-slices.ts";
import type { AdminCall } from "../admin-call.ts";
import { existingSubscription, singleTopic } from "../targets/existing-topic.ts";
import { startOf } from "./subscription-start.ts";

/** Counts the entries and messages in the backlog of a subscription, beginning at the position in the body. */
export async function analyzeBacklog(call: AdminCall): Promise<unknown> {
  const topic = await singleTopic(
    call,
    "Analyze backlog on a partitioned topic is not allowed, please try do it on specific topic partition",
  );
  const { cursor } = existingSubscription(topic, call.subscription);
  const { ledger } = topic;
  const body = await call.json();
  const start = body === undefined || body === null ? "earliest" : startOf(body);
  let position = ledger.nextPosition(cursor.markDeleted);
  if (typeof start !== "string") position = ledger.nextPosition(ledger.previousPosition(start));
  let [entries, messages, markers] = [0, 0, 0];
  let [first, last]: (string | undefined)[] = [];
  const { clock, settings } = call.context;
  const slices = new TimeSlices(clock);
  const endMs = clock.monotonicMs() + settings.subscriptionBacklogScanMaxTimeMs;
  let aborted = false;
  for (; !aborted; position = ledger.nextPosition(position)) {
    position = cursor.nextUnacknowledged(position);
    const entry = await ledger.readEntry(position);
    if (entry === undefined) break;
    if (slices.over) await slices.pause();
    entries++;
    if (entry.metadata.markerType === undefined) messages += entry.messageCount;
    else markers++;
    last = `${position.ledgerId}:${position.entryId}`;
    first ??= last;
    aborted = entries >= settings.subscriptionBacklogScanMaxEntries || clock.monotonicMs() > endMs;
  }
  // The server has no entry filters, so all entries count as accepted.
  return {
    entries,
    messages,
    markerMessages: markers,
    filterRejectedEntries: 0,
    filterAcceptedEntries: entries - markers,
    filterRescheduledEntries: 0,
    filterRejectedMessages: 0,
    filterAcceptedMessages: messages,
    filterRescheduledMessages: 0,
    aborted,
    ...(first === undefined ? {} : { firstMessageId: first, lastMessageId: last }),
  };
}
