import { bookieNodeId } from "../../bookkeeper/wire/bookie-id.ts";
import type { MetadataStore } from "../../metadata/index.ts";
import { type BookieNode, type BookiesOptions, startNewBookie } from "./storage-nodes.ts";
import { putInZone } from "./zones.ts";

/** Starts a bookie with an unused number, and appends it to `bookies`. If it cannot start, it does not become a member. */
export async function addBookie(
  base: BookiesOptions & { session: MetadataStore },
  bookies: BookieNode[],
  { place, zone }: { place: number; zone: number | undefined },
): Promise<BookieNode> {
  const { folder, session, options } = base;
  // Assign the rack first, because brokers can choose the bookie as soon as it registers.
  const others = bookies.map(({ id }) => id);
  await putInZone(session, bookieNodeId(place), others, zone);
  try {
    await folder?.addPlace(place);
    const node = await startNewBookie(base, place);
    bookies.push(node);
    return node;
  } catch (error) {
    await folder?.discardPlace(place, error).catch((failure: unknown) => options.onError?.(failure));
    throw error;
  }
}
