import { EARLIEST, LATEST } from "@pulsewire/protocol";
import { compareEntries, wholeEntry } from "../consuming/partition/entries/places.ts";
import { look } from "../consuming/partition/position/look.ts";
import { REPORT_MS_MAX, type ReadingState } from "../consuming/partition/topic-end.ts";
import { TimeoutError, toPulsarError } from "../errors/errors.ts";

/**
 * Resolves with whether a reader has reached the end of a sealed segment, and with `undefined` if it has to ask again.
 * Called after `hasMessageAvailable` has returned false, which is not enough: an open transaction can hide further messages.
 */
export async function isSegmentRead(state: ReadingState): Promise<boolean | undefined> {
  return (await isEndReported(state)) && isLastEntryAcknowledged(state);
}

async function isEndReported({ scope, parts, readUpTo, reported }: ReadingState): Promise<boolean | undefined> {
  const { context, topic } = scope;
  const { acks, seeker, isLive } = parts;
  if (!isLive()) return false;
  if (readUpTo === undefined) return undefined;
  // The broker reports the end when everything is acknowledged, also messages that the reader has skipped.
  if (readUpTo.entryId >= 0) void acks.acknowledgeCumulative(wholeEntry(readUpTo));
  const report = reported.then((isReported) => isReported || undefined);
  const late = (): TimeoutError => new TimeoutError(`${topic}: the end was not reported`);
  const silence = async (): Promise<boolean | undefined> => {
    await acks.confirm();
    // A slow broker has sent its report before it answers another request.
    return context.waits.bounded(report, REPORT_MS_MAX, late).catch(() => seeker.lastMessageId().then(() => false));
  };
  return Promise.race([report, silence().catch(() => undefined)]);
}

/**
 * Checks a report of the end, which Pulsar 5.0.1 can send too early:
 *
 * 1. The broker marks the segment as terminated, while its last writes are still under way.
 * 2. The reader acknowledges the last entry so far. Its backlog is empty, so the broker reports the end.
 * 3. The writes finish. The broker reports the end again once the reader has acknowledged them.
 *
 * That version also keeps its first answer about a segment's last message. Only a new subscription shows the last entry.
 */
async function isLastEntryAcknowledged({ scope, parts }: ReadingState): Promise<boolean | undefined> {
  const { markDelete } = await parts.seeker.lastMessageId();
  const { connection } = parts.wire;
  if (markDelete === undefined) return true;
  if (connection === undefined) return undefined;
  try {
    const { markDelete: last = markDelete } = await look(scope, connection, LATEST);
    if (last.entryId < 0 || compareEntries(markDelete, last) >= 0) return true;
    // The broker also remembers the last entry of a ledger that it has deleted.
    const { markDelete: head = last } = await look(scope, connection, EARLIEST);
    return head.ledgerId < 0 || head.ledgerId > last.ledgerId;
  } catch (thrown) {
    // Trust the report if the broker refuses a second subscription, for example because of a limit.
    return toPulsarError(thrown).serverError === undefined ? undefined : true;
  }
}
