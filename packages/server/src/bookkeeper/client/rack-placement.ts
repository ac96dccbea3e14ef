import type { NodeId, Random } from "@pulsewire/runtime";
import { candidatesOf, type PlacementInput, type PlacementPolicy, type Places, shuffled } from "./placement.ts";
import { type Rack, RackAssignment, type SpreadRule } from "./rack-assignment.ts";

/** Provides the racks of bookies. */
export interface BookieRackSource {
  /** Updates the racks from their source. Rejects with a `MetadataError`. */
  refresh?(): Promise<void>;
  rackOf(bookie: NodeId): Rack;
}

export interface RackPlacementOptions {
  random: Random;
  racks: BookieRackSource;
  /** Whether to spread copies over regions first. The first part of a rack's path is its region. Default: false. */
  regionAware?: boolean;
  /** Minimum number of racks for the copies of an entry (`bookkeeperClientMinNumRacksPerWriteQuorum`). Default: 2. */
  minRacks?: number;
  /**
   * Whether `fill` returns no ensemble if the minimum cannot be met
   * (`bookkeeperClientEnforceMinNumRacksPerWriteQuorum`). Default: false.
   */
  enforced?: boolean;
}

/** Minimum number of regions for the copies of an entry (`reppMinimumRegionsForDurability`). */
const MIN_REGIONS = 2;

/**
 * Spreads the copies of each entry over as many racks as possible, and optionally over regions first. If too few racks
 * are available, uses fewer racks than the minimum unless the minimum is enforced.
 */
export class RackPlacement implements PlacementPolicy {
  readonly #options: Required<RackPlacementOptions>;

  constructor(options: RackPlacementOptions) {
    this.#options = { regionAware: false, minRacks: 2, enforced: false, ...options };
  }

  async refresh(): Promise<void> {
    await this.#options.racks.refresh?.();
  }

  fill(places: Places, input: PlacementInput): NodeId[] | undefined {
    const { random, racks } = this.#options;
    const byRack = this.#byRack(shuffled(candidatesOf(places, input), random));
    const standing = places.map((bookie) => (bookie === undefined ? undefined : racks.rackOf(bookie)));
    const left = new Map([...byRack].map(([rack, bookies]) => [rack, bookies.length]));
    for (const rule of this.#rules(input)) {
      const assigned = new RackAssignment(standing, left, rule).find();
      if (assigned !== undefined) return places.map((bookie, i) => bookie ?? take(byRack, assigned[i] as Rack));
    }
    return undefined;
  }

  constraint(places: Places, input: PlacementInput): string {
    const { enforced, racks, regionAware } = this.#options;
    const usable = this.#byRack(candidatesOf(places, input));
    const all = this.#byRack(input.available);
    const counts = [...all].map(([rack, bookies]) => `${rack} ${usable.get(rack)?.length ?? 0} of ${bookies.length}`);
    const standing = places.flatMap((bookie) => (bookie === undefined ? [] : racks.rackOf(bookie)));
    const joins = standing.length === 0 ? "" : `; the ensemble already uses ${standing.join(", ")}`;
    const { minRacks, minRegions } = this.#rule(input.writeQuorum);
    const spread = regionAware ? `${minRacks} racks in ${minRegions} regions` : `${minRacks} racks`;
    const rule = enforced ? `each entry needs ${spread}, ` : "";
    return `${rule}usable bookies by rack: ${counts.sort().join(", ") || "none"}${joins}`;
  }

  /** Returns the rules to try, starting with the strictest rule. */
  #rules(input: PlacementInput): SpreadRule[] {
    const rule = this.#rule(input.writeQuorum);
    if (this.#options.enforced) return [rule];
    // Try as many racks as possible, then the minimum number of racks, then any number.
    const { writeQuorum } = rule;
    const widest = { ...rule, minRacks: Math.max(rule.minRacks, Math.min(writeQuorum, this.#racksOf(input))) };
    return [widest, rule, { ...rule, minRacks: 1 }, { writeQuorum, minRacks: 1, minRegions: 1 }];
  }

  #rule(writeQuorum: number): SpreadRule {
    const { minRacks, regionAware } = this.#options;
    const minRegions = regionAware ? Math.min(MIN_REGIONS, writeQuorum) : 1;
    return { writeQuorum, minRacks: Math.min(minRacks, writeQuorum), minRegions };
  }

  #racksOf({ available }: PlacementInput): number {
    return new Set(available.map((bookie) => this.#options.racks.rackOf(bookie))).size;
  }

  #byRack(bookies: readonly NodeId[]): Map<Rack, NodeId[]> {
    return Map.groupBy(bookies, (bookie) => this.#options.racks.rackOf(bookie));
  }
}

function take(byRack: ReadonlyMap<Rack, NodeId[]>, rack: Rack): NodeId {
  const bookie = byRack.get(rack)?.pop();
  if (bookie === undefined) throw new Error(`rack ${rack} was assigned more places than it has bookies`);
  return bookie;
}
