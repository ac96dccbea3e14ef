import type { MetadataStore } from "../../metadata/index.ts";
import { parseSettingsOf } from "../../setting-table.ts";
import { ownValue } from "../policies/own-value.ts";
import { type BrokerSettings, parseSettings } from "../settings/broker-settings.ts";
import { DYNAMIC_SETTINGS, TUNING_SETTINGS } from "../settings/dynamic-names.ts";
import { JsonResource } from "./json-resource.ts";
import { paths } from "./names.ts";

export interface DynamicSettingsOptions {
  metadata: MetadataStore;
  /** The settings that all brokers share. Changes are made to this object. */
  settings: BrokerSettings;
  /** Called after a change. */
  onChange(): void;
}

/** Changes settings while the cluster runs, and stores the changes. */
export class DynamicSettings {
  readonly names: readonly string[] = [...new Set([...DYNAMIC_SETTINGS, ...Object.keys(TUNING_SETTINGS)])].sort();
  readonly #options: DynamicSettingsOptions;
  readonly #initial: BrokerSettings;
  readonly #stored: JsonResource<Readonly<Record<string, string>>>;

  constructor(options: DynamicSettingsOptions) {
    this.#options = options;
    this.#initial = { ...options.settings };
    this.#stored = new JsonResource(options.metadata);
  }

  /** Applies the changes that were stored before the cluster started. */
  async load(): Promise<void> {
    for (const [name, value] of Object.entries(await this.changed())) this.#apply(name, value);
  }

  /** Returns the settings that differ from those at the start, with their values. */
  async changed(): Promise<Readonly<Record<string, string>>> {
    return (await this.#stored.get(paths.dynamicSettings)) ?? {};
  }

  /** Changes one of the settings in `names`. Rejects with a `TypeError` if the value is invalid. */
  async set(name: string, value: string): Promise<void> {
    const tuning = ownValue(TUNING_SETTINGS, name);
    if (tuning !== undefined) parseSettingsOf({ [name]: [tuning, undefined] }, { [name]: value });
    parseSettings({ [name]: value });
    await this.#stored.update(paths.dynamicSettings, (changed) => ({ ...changed, [name]: value }), {});
    this.#apply(name, value);
    this.#options.onChange();
  }

  /** Restores the value that a setting had at the start. */
  async remove(name: string): Promise<void> {
    await this.#stored.update(
      paths.dynamicSettings,
      (changed) => Object.fromEntries(Object.entries(changed).filter(([other]) => other !== name)),
      {},
    );
    this.#copy(name, this.#initial);
    this.#options.onChange();
  }

  /** Restores the values that all settings had at the start, for a cluster that starts again with other metadata. */
  revert(): void {
    Object.assign(this.#options.settings, this.#initial);
  }

  #apply(name: string, value: string): void {
    this.#copy(name, parseSettings({ [name]: value }));
  }

  #copy(name: string, from: BrokerSettings): void {
    const { settings } = this.#options;
    if (name in from) Object.assign(settings, { [name]: from[name as keyof BrokerSettings] });
    // Like Pulsar, lower the default to the maximum when one of them changes.
    const max = settings.maxNumPartitionsPerPartitionedTopic;
    if (max > 0 && (name === "defaultNumPartitions" || name === "maxNumPartitionsPerPartitionedTopic")) {
      settings.defaultNumPartitions = Math.min(settings.defaultNumPartitions, max);
    }
  }
}
