import type { TopicName } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import { inTurns } from "../../turns/time-slices.ts";
import type { Bundle } from "../bundle.ts";

/** The load of a bundle. Rates are per second. */
export interface BundleLoad {
  readonly bundle: Bundle;
  topics: number;
  producers: number;
  consumers: number;
  msgRateIn: number;
  msgRateOut: number;
  /** Published bytes. */
  throughputIn: number;
  /** Delivered bytes. */
  throughputOut: number;
}

/** The load of a loaded topic. */
export interface TopicLoad extends Omit<BundleLoad, "bundle" | "topics"> {
  readonly name: TopicName;
}

export function throughputOf({ throughputIn, throughputOut }: BundleLoad): number {
  return throughputIn + throughputOut;
}

/** Sums up the load of a broker's topics by bundle. Pauses regularly, so that clients are served in between. */
export async function bundleLoadsOf(
  clock: Clock,
  topics: Iterable<TopicLoad>,
  bundleOf: (topic: TopicName) => Promise<Bundle>,
): Promise<BundleLoad[]> {
  const loads = new Map<string, BundleLoad>();
  await inTurns(clock, topics, async (topic) => {
    const bundle = await bundleOf(topic.name);
    const load = loads.getOrInsertComputed(bundle.name, () => emptyLoad(bundle));
    load.topics++;
    load.producers += topic.producers;
    load.consumers += topic.consumers;
    load.msgRateIn += topic.msgRateIn;
    load.msgRateOut += topic.msgRateOut;
    load.throughputIn += topic.throughputIn;
    load.throughputOut += topic.throughputOut;
  });
  return [...loads.values()];
}

function emptyLoad(bundle: Bundle): BundleLoad {
  const rates = { msgRateIn: 0, msgRateOut: 0, throughputIn: 0, throughputOut: 0 };
  return { bundle, topics: 0, producers: 0, consumers: 0, ...rates };
}
