import { type Clock, Serial, type Timer } from "@pulsewire/runtime";
import { EXTENSIBLE, isBalanced, type LoadSettings } from "../../settings/load-settings.ts";
import type { Bundle } from "../bundle.ts";
import type { NamespaceBundles } from "../namespace-bundles.ts";
import { type BrokerLoad, brokerLoadsOf } from "./broker-load.ts";
import { type BundleLoad, bundleLoadsOf, type TopicLoad } from "./bundle-load.ts";
import { LoadStatistics } from "./load-statistics.ts";
import type { Placement, PlacementBroker } from "./placement.ts";
import type { Move, Shedder } from "./shedding.ts";
import { type Split, SplitSelection } from "./split-selection.ts";
import { ThresholdShedder } from "./threshold-shedder.ts";
import { TransferShedder } from "./transfer-shedder.ts";

const MINUTE_MS = 60_000;
/** The namespace of Pulsar's own topics. Its bundles are neither moved nor split. */
const SYSTEM_NAMESPACE = "pulsar/system";

/** A broker whose bundles can be moved. */
export interface BalancedBroker<B> extends PlacementBroker {
  readonly bundles: NamespaceBundles;
  unloadBundle(bundle: Bundle, to?: B): Promise<void>;
}

export interface LoadManagerOptions<B> {
  clock: Clock;
  settings: LoadSettings;
  placement: Placement;
  /** Returns the running brokers. */
  brokers: () => readonly B[];
  topicsOf: (broker: B) => Iterable<TopicLoad>;
  /** Returns the CPU time of the process in ms. Undefined if it is not measured. */
  cpuTimeMs: (() => number) | undefined;
  /** Splits a bundle on the broker that owns it. */
  split: (bundle: Bundle) => Promise<void>;
  /** Called when a bundle could not be moved or split. */
  onError: (error: unknown) => void;
}

/**
 * Measures the load of all brokers regularly. Moves bundles from busy brokers to idle ones, and splits large bundles. In
 * Pulsar, one broker does this for the others. Here, all brokers share a process.
 */
export class LoadManager<B extends BalancedBroker<B>> implements Disposable {
  readonly statistics: LoadStatistics = new LoadStatistics();
  readonly #options: LoadManagerOptions<B>;
  readonly #transferShedder: Shedder;
  readonly #thresholdShedder: Shedder;
  readonly #splits: SplitSelection;
  #timers: readonly Timer[] = [];
  /** When each bundle was moved. */
  readonly #movedAtMs = new Map<string, number>();
  #loads: readonly BrokerLoad[] = [];
  #cpu: { readonly atMs: number; readonly usedMs: number };
  readonly #checks = new Serial();

  constructor(options: LoadManagerOptions<B>) {
    const { settings } = options;
    this.#options = options;
    this.#splits = new SplitSelection(settings);
    this.#transferShedder = new TransferShedder(settings);
    this.#thresholdShedder = new ThresholdShedder(settings);
    this.#cpu = this.#readCpu();
    this.start();
  }

  /** Starts the regular checks, unless they are running or `loadBalancerEnabled` is false. */
  start(): void {
    const { clock, settings, onError } = this.#options;
    if (!settings.loadBalancerEnabled || this.#timers.length > 0) return;
    // Reads the settings each minute, because they can change.
    const every = (minutes: () => number, check: () => Promise<void>): Timer => {
      let passed = 0;
      return clock.setTicker(MINUTE_MS, () => {
        if (!isBalanced(settings) || ++passed < minutes()) return;
        passed = 0;
        this.#checks.run(check).catch(onError);
      });
    };
    this.#timers = [
      every(
        () => settings.loadBalancerSplitIntervalMinutes,
        () => this.#splitLarge(),
      ),
      every(
        () => settings.loadBalancerSheddingIntervalMinutes,
        () => this.#balance(),
      ),
    ];
  }

  /** The load of each broker at the last check. */
  get loads(): readonly BrokerLoad[] {
    return this.#loads;
  }

  [Symbol.dispose](): void {
    for (const timer of this.#timers) timer.cancel();
  }

  async #balance(): Promise<void> {
    const { settings, brokers } = this.#options;
    this.#loads = await this.#measure();
    this.#options.placement.usage.report(this.#loads);
    if (!settings.loadBalancerSheddingEnabled || this.#loads.length < 2) return;
    const shedder = settings.loadManagerClassName === EXTENSIBLE ? this.#transferShedder : this.#thresholdShedder;
    const moves = shedder.select(this.#loads, (load) => this.#isMovable(load));
    const max = settings.maxUnloadBundleNumPerShedding;
    const all = brokers();
    for (const from of all) {
      const own = (max < 0 ? moves : moves.slice(0, max)).filter((move) => move.from === from.urls.brokerId);
      if (own.length > 0) this.statistics.unloadedBrokers++;
      for (const move of own) {
        const to = all.find(({ urls }) => urls.brokerId === move.to);
        await this.#move(move, from, to);
      }
    }
  }

  async #move({ bundle, reason }: Move, from: B, to: B | undefined): Promise<void> {
    const { placement, clock, onError } = this.#options;
    if (to !== undefined && !(await placement.permits(bundle.namespace, to.urls.brokerId))) return;
    this.#movedAtMs.set(bundle.name, clock.monotonicMs());
    try {
      await from.unloadBundle(bundle, to);
      if (to !== undefined) placement.usage.assign(bundle, to.urls.brokerId);
      this.statistics.unloaded(reason, true);
    } catch (error) {
      this.statistics.unloaded(reason, false);
      onError(error);
    }
  }

  #isMovable({ bundle }: BundleLoad): boolean {
    const { settings, clock } = this.#options;
    if (bundle.namespace === SYSTEM_NAMESPACE) return false;
    if (settings.loadBalancerSheddingExcludedNamespaces.includes(bundle.namespace)) return false;
    const movedAtMs = this.#movedAtMs.get(bundle.name);
    if (movedAtMs === undefined) return true;
    if (clock.monotonicMs() - movedAtMs < settings.loadBalancerSheddingGracePeriodMinutes * MINUTE_MS) return false;
    this.#movedAtMs.delete(bundle.name);
    return true;
  }

  async #splitLarge(): Promise<void> {
    const { settings, brokers } = this.#options;
    const [first] = brokers();
    if (!settings.loadBalancerAutoBundleSplitEnabled || first === undefined) return;
    const loads = [...(await this.#bundleLoads()).values()].flat();
    const large = loads.filter(({ bundle }) => bundle.namespace !== SYSTEM_NAMESPACE);
    const counts = new Map<string, number>();
    for (const namespace of new Set(large.map(({ bundle }) => bundle.namespace))) {
      counts.set(namespace, (await first.bundles.bundlesOf(namespace)).length);
    }
    for (const split of this.#splits.select(large, (namespace) => counts.get(namespace) ?? 0)) await this.#split(split);
  }

  async #split({ bundle, reason }: Split): Promise<void> {
    try {
      await this.#options.split(bundle);
      this.statistics.split(reason, true);
    } catch (error) {
      this.statistics.split(reason, false);
      this.#options.onError(error);
    }
  }

  async #measure(): Promise<BrokerLoad[]> {
    const before = this.#cpu;
    this.#cpu = this.#readCpu();
    const elapsedMs = this.#cpu.atMs - before.atMs;
    const cpu = elapsedMs > 0 ? (this.#cpu.usedMs - before.usedMs) / elapsedMs : 0;
    return brokerLoadsOf(await this.#bundleLoads(), cpu, this.#options.settings);
  }

  async #bundleLoads(): Promise<Map<string, readonly BundleLoad[]>> {
    const { clock, brokers, topicsOf } = this.#options;
    const loads = new Map<string, readonly BundleLoad[]>();
    for (const broker of brokers()) {
      const bundles = await bundleLoadsOf(clock, topicsOf(broker), (topic) => broker.bundles.bundleOf(topic));
      loads.set(broker.urls.brokerId, bundles);
    }
    return loads;
  }

  #readCpu(): { atMs: number; usedMs: number } {
    const { clock, cpuTimeMs } = this.#options;
    return { atMs: clock.monotonicMs(), usedMs: cpuTimeMs?.() ?? 0 };
  }
}
