import { BookieRacks } from "../../bookkeeper/client/bookie-racks.ts";
import { BOOKIE_RACKS_KEY, type BookieRackGroups, decodeRackGroups, encodeRackGroups } from "../../bookkeeper/index.ts";
import { MetadataError, type MetadataStore } from "../../metadata/index.ts";

/** The default group of bookies, as in Pulsar. */
const DEFAULT_GROUP = "default";
/** Starts the name of a zone's rack. */
const ZONE = "/zone-";

/** Assigns bookies to zones in turn. Each zone is a rack. Bookies that already have a rack keep it. */
export async function putInZones(session: MetadataStore, bookies: readonly string[], zones: number): Promise<void> {
  if (zones > 1) await changeRacks(session, (groups) => withZones(groups, bookies, zones));
}

/** Assigns a new bookie to a zone. Default: the zone with the fewest of the other bookies, if these have zones. */
export function putInZone(
  session: MetadataStore,
  bookie: string,
  others: readonly string[],
  zone?: number,
): Promise<void> {
  return changeRacks(session, (groups) => {
    // An administrator can assign the rack before the bookie starts.
    const group = Object.keys(groups).find((name) => groups[name]?.[bookie] !== undefined);
    if (group !== undefined && zone === undefined) return groups;
    const rack = zone === undefined ? smallestZone(groups, others) : `${ZONE}${zone}`;
    const name = group ?? DEFAULT_GROUP;
    return rack === undefined ? groups : { ...groups, [name]: { ...groups[name], [bookie]: { rack } } };
  });
}

/** Returns a function that knows the rack of a bookie until the session closes, also while the store is unavailable. */
export function followRacks(session: MetadataStore): (bookie: string) => string {
  const racks = new BookieRacks(session);
  // After a failure, the last known racks count until the next call.
  const refresh = (): void => void racks.refresh().catch(() => undefined);
  session.watch(BOOKIE_RACKS_KEY, refresh);
  refresh();
  return (bookie) => {
    refresh();
    return racks.rackOf(bookie);
  };
}

function smallestZone(groups: BookieRackGroups, bookies: readonly string[]): string | undefined {
  const sizes = new Map<string, number>();
  for (const [bookie, { rack }] of Object.values(groups).flatMap((group) => Object.entries(group))) {
    if (rack?.startsWith(ZONE)) sizes.set(rack, (sizes.get(rack) ?? 0) + Number(bookies.includes(bookie)));
  }
  return [...sizes].sort(([, a], [, b]) => a - b)[0]?.[0];
}

async function changeRacks(
  session: MetadataStore,
  change: (groups: BookieRackGroups) => BookieRackGroups,
): Promise<void> {
  for (;;) {
    const found = await session.get(BOOKIE_RACKS_KEY);
    const groups = found === undefined ? {} : decodeRackGroups(found.value);
    const changed = change(groups);
    if (changed === groups) return;
    const put = { expectedVersion: found?.stat.version ?? -1 };
    try {
      await session.put(BOOKIE_RACKS_KEY, encodeRackGroups(changed), put);
      return;
    } catch (error) {
      if (!(error instanceof MetadataError) || error.code !== "BadVersion") throw error;
    }
  }
}

function withZones(groups: BookieRackGroups, bookies: readonly string[], zones: number): BookieRackGroups {
  const known = new Set(Object.values(groups).flatMap((group) => Object.keys(group)));
  const own = { ...groups[DEFAULT_GROUP] };
  for (const [index, bookie] of bookies.entries()) {
    if (!known.has(bookie)) own[bookie] = { rack: `${ZONE}${index % zones}` };
  }
  return { ...groups, [DEFAULT_GROUP]: own };
}
