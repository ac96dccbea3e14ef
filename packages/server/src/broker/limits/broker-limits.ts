import type { Clock } from "@pulsewire/runtime";
import type { ResourceGroup } from "../policies/cluster-data.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import { RateLimit } from "./rate-limit.ts";

/** A pair of limits for publishing and for delivering. */
export interface SharedLimits {
  readonly publish: RateLimit;
  readonly dispatch: RateLimit;
}

/** The limits of resource groups. All brokers of a cluster share them. */
export class ResourceGroupLimits {
  readonly #clock: Clock;
  readonly #byName = new Map<string, SharedLimits>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns the limits of a group, with its current rates. */
  get({ name, rates }: { name: string; rates: ResourceGroup }): SharedLimits {
    const limits = this.#byName.getOrInsertComputed(name, () => ({
      publish: new RateLimit(this.#clock),
      dispatch: new RateLimit(this.#clock),
    }));
    limits.publish.configure({ messages: rates.publishRateInMsgs, bytes: rates.publishRateInBytes });
    limits.dispatch.configure({ messages: rates.dispatchRateInMsgs, bytes: rates.dispatchRateInBytes });
    return limits;
  }
}

/** The limits that all topics of a broker share. */
export class BrokerLimits {
  readonly groups: ResourceGroupLimits;
  readonly #settings: BrokerSettings;
  readonly #own: SharedLimits;

  constructor(clock: Clock, settings: BrokerSettings, groups: ResourceGroupLimits) {
    this.groups = groups;
    this.#settings = settings;
    this.#own = { publish: new RateLimit(clock), dispatch: new RateLimit(clock) };
  }

  /** Returns the limits of the whole broker, with the current settings. */
  get own(): SharedLimits {
    const settings = this.#settings;
    this.#own.publish.configure({
      messages: settings.brokerPublisherThrottlingMaxMessageRate,
      bytes: settings.brokerPublisherThrottlingMaxByteRate,
    });
    this.#own.dispatch.configure({
      messages: settings.dispatchThrottlingRateInMsg,
      bytes: settings.dispatchThrottlingRateInByte,
    });
    return this.#own;
  }
}
