import { murmur3Hash } from "@pulsewire/protocol";
import type { FailureDomain, IsolationPolicy } from "../../policies/cluster-data.ts";
import type { Resources } from "../../resources/resources.ts";
import { hasLoadManager, isBalanced, type LoadSettings } from "../../settings/load-settings.ts";
import type { Bundle } from "../bundle.ts";
import type { BundleOwnership } from "../bundle-ownership.ts";
import { ExpectedUsage } from "./expected-usage.ts";
import { allowedBrokers } from "./isolation.ts";

/** A broker that can own bundles. */
export interface PlacementBroker {
  readonly urls: { readonly brokerId: string };
  readonly ownership: Pick<BundleOwnership, "owned">;
}

export interface PlacementOptions {
  clusterName: string;
  settings: LoadSettings;
  resources: Pick<Resources, "isolationPolicies" | "localPolicies" | "failureDomains">;
  brokers: () => readonly PlacementBroker[];
}

/** Selects the broker that should own a bundle. All brokers of a process share it. */
export class Placement {
  readonly #options: PlacementOptions;
  readonly usage: ExpectedUsage = new ExpectedUsage();

  constructor(options: PlacementOptions) {
    this.#options = options;
  }

  /**
   * Returns the broker that should own a free bundle, or undefined if the isolation policies permit none of them.
   * Prefers brokers with a low usage, and then those with few bundles of the same namespace.
   */
  async choose(bundle: Bundle, brokerIds: readonly string[]): Promise<string | undefined> {
    const { settings } = this.#options;
    if (!hasLoadManager(settings) || brokerIds.length === 0) return chooseBroker(bundle, brokerIds);
    const allowed = allowedBrokers(bundle.namespace, brokerIds, await this.#isolationPolicies());
    if (!isBalanced(settings)) return chooseBroker(bundle, allowed);
    const apart = await this.#apartFromGroup(bundle.namespace, allowed);
    const isEven = settings.loadBalancerDistributeBundlesEvenlyEnabled;
    const counts = isEven ? this.#bundleCounts(bundle.namespace) : undefined;
    // No `await` from here on. Otherwise, several bundles at a time would all get the broker with the lowest usage.
    // Brokers with a similar usage are equal.
    const idle = lowest(apart, (id) => Math.round(this.usage.of(id) * 10));
    const chosen = chooseBroker(
      bundle,
      lowest(idle, (id) => counts?.get(id) ?? 0),
    );
    if (chosen !== undefined) this.usage.assign(bundle, chosen);
    return chosen;
  }

  /** Returns whether the isolation policies permit a broker to own the bundles of a namespace. */
  async permits(namespace: string, brokerId: string): Promise<boolean> {
    if (!hasLoadManager(this.#options.settings)) return true;
    const running = this.#options.brokers().map(({ urls }) => urls.brokerId);
    return allowedBrokers(namespace, running, await this.#isolationPolicies()).includes(brokerId);
  }

  async #isolationPolicies(): Promise<IsolationPolicy[]> {
    const { resources, clusterName } = this.#options;
    return Object.values((await resources.isolationPolicies.get(clusterName)) ?? {});
  }

  /** Returns how many bundles of a namespace each broker owns. */
  #bundleCounts(namespace: string): Map<string, number> {
    const countOf = ({ ownership }: PlacementBroker): number =>
      [...ownership.owned.values()].filter((bundle) => bundle.namespace === namespace).length;
    return new Map(this.#options.brokers().map((broker) => [broker.urls.brokerId, countOf(broker)]));
  }

  /**
   * Returns the brokers of the failure domain that owns the fewest other namespaces of the namespace's anti-affinity
   * group, and of these brokers those that own the fewest themselves.
   */
  async #apartFromGroup(namespace: string, brokerIds: readonly string[]): Promise<readonly string[]> {
    const { resources, clusterName } = this.#options;
    const group = (await resources.localPolicies.get(namespace)).namespaceAntiAffinityGroup;
    if (group === undefined || brokerIds.length < 2) return brokerIds;
    const members = await this.#membersByBroker(group, namespace);
    const domains = [...(await resources.failureDomains(clusterName).all()).values()];
    const count = (id: string): number => members.get(id) ?? 0;
    const byDomain = lowest(brokerIds, (id) => domainOf(id, domains).reduce((sum, other) => sum + count(other), 0));
    return lowest(byDomain, count);
  }

  /** Returns how many other namespaces of a group each broker owns. */
  async #membersByBroker(group: string, except: string): Promise<Map<string, number>> {
    const { resources, brokers } = this.#options;
    const members = new Map<string, number>();
    for (const { urls, ownership } of brokers()) {
      const namespaces = new Set([...ownership.owned.values()].map((bundle) => bundle.namespace));
      namespaces.delete(except);
      const groups = await Promise.all([...namespaces].map((name) => resources.localPolicies.get(name)));
      members.set(urls.brokerId, groups.filter((other) => other.namespaceAntiAffinityGroup === group).length);
    }
    return members;
  }
}

/** Returns the brokers of a broker's failure domain, including itself. */
function domainOf(brokerId: string, domains: readonly FailureDomain[]): readonly string[] {
  return domains.find(({ brokers }) => brokers.includes(brokerId))?.brokers ?? [brokerId];
}

/** Returns the items with the lowest value. */
function lowest<T>(items: readonly T[], score: (item: T) => number): readonly T[] {
  const values = items.map(score);
  const least = Math.min(...values);
  return items.filter((_, i) => values[i] === least);
}

/**
 * Returns the broker that should own a bundle, or undefined if `brokerIds` is empty. Hashes each broker's id together
 * with the bundle's name, and chooses the broker with the highest hash (rendezvous hashing). So all brokers choose the
 * same owner from the same list, and if a broker stops, only its own bundles move.
 */
function chooseBroker(bundle: Bundle, brokerIds: readonly string[]): string | undefined {
  let best: string | undefined;
  let bestScore = -1;
  for (const brokerId of brokerIds) {
    const score = murmur3Hash(`${brokerId}|${bundle.name}`);
    if (score > bestScore) {
      best = brokerId;
      bestScore = score;
    }
  }
  return best;
}
