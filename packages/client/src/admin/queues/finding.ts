import { QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import type { ParsedJobId } from "../../messages/job-id.ts";
import { cursorOf, entryStates, ledgerSizes, type Position } from "../inspection/positions.ts";
import { ifExists } from "../inspection/requests.ts";
import type { Letter } from "../letters/letter.ts";
import { wholeStretch } from "../letters/stretches.ts";
import type { JobState } from "./job-states.ts";
import type { QueueAccess } from "./queue-access.ts";
import type { StoredJob } from "./stored-job.ts";

/** Resolves with the messages of a state that are the job with an id. A crash of its worker can leave several letters. */
export async function findJob(queue: QueueAccess, id: ParsedJobId, state: JobState): Promise<Letter<StoredJob>[]> {
  const { place } = id;
  if (place !== undefined && (state === "waiting" || state === "delayed")) {
    const name = queue.topics[state];
    if (!(await isOpen(queue, name, place))) return [];
    const stored = await Array.fromAsync(queue.jobsIn([wholeStretch(name, place, place)]));
    // The last chunk of a job has its position, and is no message without the others.
    if (stored.some(({ isChunk }) => !isChunk)) return stored.filter((job) => job.has(id, state));
  }
  const found: Letter<StoredJob>[] = [];
  for await (const job of queue.jobsIn(await queue.stretchesOf(state))) if (job.has(id, state)) found.push(job);
  return found;
}

/** Resolves with whether a topic stores an entry at a position, and the workers have not acknowledged it. */
async function isOpen({ admin }: QueueAccess, name: string, place: Position): Promise<boolean> {
  const log = await ifExists(admin.topics.internalStats(name));
  const cursor = log && cursorOf(log.cursors, QUEUE_SUBSCRIPTION);
  if (log === undefined || cursor === undefined) return false;
  const isStored = ledgerSizes(log).some(
    ({ ledgerId, entries }) => ledgerId === place.ledgerId && place.entryId < entries,
  );
  return isStored && entryStates(cursor)(place) !== "acknowledged";
}
