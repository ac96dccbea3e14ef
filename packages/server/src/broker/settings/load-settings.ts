import { count, flag, list, positive, positiveOrOff, type SettingTable, share } from "../../setting-table.ts";

/** The names of the algorithms that choose where a bundle is split. */
export const SPLIT_ALGORITHM_NAMES = [
  "range_equally_divide",
  "topic_count_equally_divide",
  "specified_positions_divide",
  "flow_or_qps_equally_divide",
] as const;

/** The name of an algorithm that chooses where a bundle is split. */
export type SplitAlgorithmName = (typeof SPLIT_ALGORITHM_NAMES)[number];

/** The class name of the modular load manager. */
const MODULAR = "org.apache.pulsar.broker.loadbalance.impl.ModularLoadManagerImpl";
/** The class name of the extensible load manager. */
export const EXTENSIBLE = "org.apache.pulsar.broker.loadbalance.extensions.ExtensibleLoadManagerImpl";
/** The class name of the simple load manager. */
const SIMPLE = "org.apache.pulsar.broker.loadbalance.impl.SimpleLoadManagerImpl";
/** The class name of the load manager that never moves bundles. */
const NONE = "org.apache.pulsar.broker.loadbalance.NoopLoadManager";

/** Settings of the load manager, with Pulsar's names. */
export interface LoadSettings {
  /** Moves and splits bundles by their load. Default: true if the cluster has several brokers. */
  loadBalancerEnabled: boolean;
  /**
   * The load manager. Only the extensible one tells clients the new owner of a moved bundle. The simple one is an alias
   * of the modular one. Default: `ModularLoadManagerImpl`.
   */
  loadManagerClassName: typeof MODULAR | typeof EXTENSIBLE | typeof SIMPLE | typeof NONE;
  /** Moves bundles away from overloaded brokers. Default: true. */
  loadBalancerSheddingEnabled: boolean;
  /** Minutes between two checks for overloaded brokers. Default: 1. */
  loadBalancerSheddingIntervalMinutes: number;
  /** Minutes during which a moved bundle stays where it is. Default: 30. */
  loadBalancerSheddingGracePeriodMinutes: number;
  /** Namespaces whose bundles are not moved. Default: none. */
  loadBalancerSheddingExcludedNamespaces: readonly string[];
  /** Maximum number of bundles that are moved at once. Default: -1, no limit. */
  maxUnloadBundleNumPerShedding: number;
  /**
   * Percentage points by which the usage of a broker must exceed the average before the modular load manager moves its
   * bundles. Default: 10.
   */
  loadBalancerBrokerThresholdShedderPercentage: number;
  /** Minimum traffic that the modular load manager moves, in MB per second. Default: 10. */
  loadBalancerBundleUnloadMinThroughputThreshold: number;
  /** Weight of the earlier usage when the modular load manager measures a broker again, 0 to 1. Default: 0.9. */
  loadBalancerHistoryResourcePercentage: number;
  /** Weight of the CPU in the usage of a broker. Default: 1. */
  loadBalancerCPUResourceWeight: number;
  /** Weight of the received bytes in the usage of a broker. Default: 1. */
  loadBalancerBandwidthInResourceWeight: number;
  /** Weight of the sent bytes in the usage of a broker. Default: 1. */
  loadBalancerBandwidthOutResourceWeight: number;
  /**
   * Speed of a broker's network, in Gbit/s. Default: 1. Pulsar's default is the speed of the network card, which a
   * loopback interface does not have.
   */
  loadBalancerOverrideBrokerNicSpeedGbps: number;
  /** Assigns the bundles of a namespace evenly to the brokers. Default: true. */
  loadBalancerDistributeBundlesEvenlyEnabled: boolean;
  /**
   * Standard deviation of the brokers' usage above which the extensible load manager moves bundles, 0 to 1. Default:
   * 0.25.
   */
  loadBalancerBrokerLoadTargetStd: number;
  /** Number of checks in a row that must find an imbalance before the extensible load manager moves bundles. Default: 3. */
  loadBalancerSheddingConditionHitCountThreshold: number;
  /** Maximum number of brokers from which the extensible load manager moves bundles at once. Default: 3. */
  loadBalancerMaxNumberOfBrokerSheddingPerCycle: number;
  /** Whether the extensible load manager selects the new owner before it moves a bundle. Default: true. */
  loadBalancerTransferEnabled: boolean;
  /**
   * Whether the extensible load manager keeps clients connected until the new owner has loaded their topics. Default:
   * true.
   */
  loadBalancerMultiPhaseBundleUnload: boolean;
  /** Splits bundles with a high load. Default: true. */
  loadBalancerAutoBundleSplitEnabled: boolean;
  /** Releases the new bundles after a split, so that other brokers can acquire them. Default: true. */
  loadBalancerAutoUnloadSplitBundlesEnabled: boolean;
  /** Minutes between two checks for bundles to split. Default: 1. */
  loadBalancerSplitIntervalMinutes: number;
  /** Maximum number of bundles that are split at once. Default: 10. */
  loadBalancerMaxNumberOfBundlesToSplitPerCycle: number;
  /** Number of checks in a row in which a bundle must exceed a limit before it is split. Default: 3. */
  loadBalancerNamespaceBundleSplitConditionHitCountThreshold: number;
  /** Maximum number of topics in a bundle. Default: 1000. */
  loadBalancerNamespaceBundleMaxTopics: number;
  /** Maximum number of producers and consumers of a bundle. Default: 1000. */
  loadBalancerNamespaceBundleMaxSessions: number;
  /** Maximum number of messages per second in a bundle, published and delivered. Default: 30,000. */
  loadBalancerNamespaceBundleMaxMsgRate: number;
  /** Maximum traffic of a bundle in MB per second, published and delivered. Default: 100. */
  loadBalancerNamespaceBundleMaxBandwidthMbytes: number;
  /** Maximum number of bundles in a namespace. Default: 128. */
  loadBalancerNamespaceMaximumBundles: number;
  /** How a bundle is split unless the request says otherwise. Default: `range_equally_divide`. */
  defaultNamespaceBundleSplitAlgorithm: SplitAlgorithmName;
  /** The permitted ways to split a bundle. Default: all. */
  supportedNamespaceBundleSplitAlgorithms: readonly string[];
}

const weight = { kind: "number", min: 0, max: 1000 } as const;

export const LOAD_SETTINGS: SettingTable<LoadSettings> = {
  loadBalancerEnabled: [flag, true],
  loadManagerClassName: [{ kind: "choice", of: [MODULAR, EXTENSIBLE, SIMPLE, NONE] }, MODULAR],
  loadBalancerSheddingEnabled: [flag, true],
  loadBalancerSheddingIntervalMinutes: [positive, 1],
  loadBalancerSheddingGracePeriodMinutes: [count, 30],
  loadBalancerSheddingExcludedNamespaces: [list, []],
  maxUnloadBundleNumPerShedding: [{ kind: "integer", min: -1, max: 100_000 }, -1],
  loadBalancerBrokerThresholdShedderPercentage: [weight, 10],
  loadBalancerBundleUnloadMinThroughputThreshold: [{ kind: "number", min: 0, max: 1_000_000 }, 10],
  loadBalancerHistoryResourcePercentage: [share, 0.9],
  loadBalancerCPUResourceWeight: [weight, 1],
  loadBalancerBandwidthInResourceWeight: [weight, 1],
  loadBalancerBandwidthOutResourceWeight: [weight, 1],
  loadBalancerOverrideBrokerNicSpeedGbps: [{ kind: "number", min: 0.000_001, max: 1000 }, 1],
  loadBalancerDistributeBundlesEvenlyEnabled: [flag, true],
  loadBalancerBrokerLoadTargetStd: [share, 0.25],
  loadBalancerSheddingConditionHitCountThreshold: [count, 3],
  loadBalancerMaxNumberOfBrokerSheddingPerCycle: [positive, 3],
  loadBalancerTransferEnabled: [flag, true],
  loadBalancerMultiPhaseBundleUnload: [flag, true],
  loadBalancerAutoBundleSplitEnabled: [flag, true],
  loadBalancerAutoUnloadSplitBundlesEnabled: [flag, true],
  loadBalancerSplitIntervalMinutes: [positive, 1],
  loadBalancerMaxNumberOfBundlesToSplitPerCycle: [positive, 10],
  loadBalancerNamespaceBundleSplitConditionHitCountThreshold: [count, 3],
  loadBalancerNamespaceBundleMaxTopics: [positive, 1000],
  loadBalancerNamespaceBundleMaxSessions: [positiveOrOff, 1000],
  loadBalancerNamespaceBundleMaxMsgRate: [positive, 30_000],
  loadBalancerNamespaceBundleMaxBandwidthMbytes: [positive, 100],
  loadBalancerNamespaceMaximumBundles: [positive, 128],
  defaultNamespaceBundleSplitAlgorithm: [{ kind: "choice", of: SPLIT_ALGORITHM_NAMES }, "range_equally_divide"],
  supportedNamespaceBundleSplitAlgorithms: [{ kind: "list", of: SPLIT_ALGORITHM_NAMES }, SPLIT_ALGORITHM_NAMES],
};

/** Returns whether clients stay connected while the next owner of a bundle loads their topics. */
export function isMultiPhase({ loadManagerClassName, loadBalancerMultiPhaseBundleUnload }: LoadSettings): boolean {
  return loadManagerClassName === EXTENSIBLE && loadBalancerMultiPhaseBundleUnload;
}

/** Returns whether a load manager assigns bundles. It applies the isolation policies even if it does not balance. */
export function hasLoadManager(settings: LoadSettings): boolean {
  return settings.loadManagerClassName !== NONE;
}

/** Returns whether a load manager balances the load. */
export function isBalanced(settings: LoadSettings): boolean {
  return settings.loadBalancerEnabled && hasLoadManager(settings);
}
