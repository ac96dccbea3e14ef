/** The parts of a message's id that a user has written. */
export interface WrittenId {
  readonly ledgerId: number;
  readonly entryId: number;
  readonly partition: number | undefined;
  readonly batchIndex: number | undefined;
}

/**
 * Parses an id such as `7:7:-1:25`. It can end after the entry or the partition. A topic without partitions can also omit
 * the `-1`, as in `7:7:25`. Returns undefined for other texts.
 */
export function parseId(text: string, isPartitioned: boolean): WrittenId | undefined {
  if (!/^\d{1,15}:\d{1,15}(:(-1|\d{1,9})){0,2}$/.test(text)) return undefined;
  const parts = text.split(":").map(Number);
  if (!isPartitioned && parts.length === 3 && parts[2] !== -1) parts.splice(2, 0, -1);
  const [ledgerId = 0, entryId = 0, partition, batchIndex] = parts;
  return { ledgerId, entryId, partition, batchIndex: batchIndex === -1 ? undefined : batchIndex };
}

/** Returns a negative number if a message comes before an id, and 0 if it has all parts of the id. */
export function compareToId(
  message: { readonly [Part in keyof WrittenId]: number },
  { ledgerId, entryId, partition = message.partition, batchIndex = message.batchIndex }: WrittenId,
): number {
  return (
    message.ledgerId - ledgerId ||
    message.entryId - entryId ||
    message.partition - partition ||
    message.batchIndex - batchIndex
  );
}
