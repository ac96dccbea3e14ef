/** The parts of a message's id that a user has written. */
export interface WrittenId {
  readonly ledgerId: number;
  readonly entryId: number;
  readonly partition: number | undefined;
  readonly batchIndex: number | undefined;
}

/**
 * Parses an id such as `7:7:-1:25`. It can end after the entry or the partition. A topic without partitions can also omit
 * the `-1`, as in `7:7:25`. Returns undefined for other texts, such as `09:30`, whose first 0 makes it a time.
 */
export function parseId(text: string, isPartitioned: boolean): WrittenId | undefined {
  if (!/^\d{1,15}:\d{1,15}(:(-1|\d{1,9})){0,2}$/.test(text) || /\b0\d/.test(text)) return undefined;
  const parts = text.split(":").map(Number);
  if (!isPartitioned && parts.length === 3 && parts[2] !== -1) parts.splice(2, 0, -1);
  const [ledgerId = 0, entryId = 0, partition, batchIndex] = parts;
  return { ledgerId, entryId, partition, batchIndex: batchIndex === -1 ? undefined : batchIndex };
}
