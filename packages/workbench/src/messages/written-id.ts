import { parseId, type WrittenId } from "@pulsewire/client/inspection/written-id";

export { parseId, type WrittenId };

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
