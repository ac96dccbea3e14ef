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

type Identified = { readonly [Part in keyof WrittenId]: number };

/** Returns whether a message has all parts of a written id. The id of an entry fits each message of its batch. */
export function hasId(message: Identified, text: string): boolean {
  const id = parseId(text, message.partition >= 0);
  return id !== undefined && compareToId(message, id) === 0;
}

/** Returns a negative number if a message comes before an id, and 0 if it has all parts of the id. */
export function compareToId(
  message: Identified,
  { ledgerId, entryId, partition = message.partition, batchIndex = message.batchIndex }: WrittenId,
): number {
  return (
    message.ledgerId - ledgerId ||
    message.entryId - entryId ||
    message.partition - partition ||
    message.batchIndex - batchIndex
  );
}
