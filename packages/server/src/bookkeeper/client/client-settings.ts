import { count, flag, orUnlimited, parseSettingsOf, positive, type SettingTable } from "../../setting-table.ts";

/** Settings of a broker's BookKeeper client. The names are those of Pulsar and BookKeeper. */
export interface BookKeeperClientSettings {
  /** Whether to spread the copies of an entry over racks. Default: true. */
  bookkeeperClientRackawarePolicyEnabled: boolean;
  /**
   * Whether to spread the copies of an entry over regions first, and then over racks. Racks must be named
   * `/region/rack`. Default: false.
   */
  bookkeeperClientRegionawarePolicyEnabled: boolean;
  /**
   * Minimum number of racks for the copies of an entry. Fewer racks are used if not enough are available. Default: 2.
   */
  bookkeeperClientMinNumRacksPerWriteQuorum: number;
  /** Whether to reject the creation of a ledger if the minimum number of racks is not available. Default: false. */
  bookkeeperClientEnforceMinNumRacksPerWriteQuorum: boolean;
  /** Seconds after which a request to a bookie fails. Default: 5 (Pulsar: 30). */
  bookkeeperClientTimeoutInSeconds: number;
  /**
   * Milliseconds after which a read is also sent to another bookie. 0 disables these additional reads. Default: 100
   * (Pulsar: 0).
   */
  bookkeeperClientSpeculativeReadTimeoutInMillis: number;
  /**
   * Milliseconds after which a bookie is replaced if it has not stored an entry. Without a replacement, the bookie
   * stays in use. 0 disables the replacement. Default: 0. Pulsewire only.
   */
  bookkeeperClientSpeculativeWriteTimeoutInMillis: number;
  /**
   * Maximum seconds that an entry waits for its ack quorum before the writer of its ledger fails. The failure can be
   * detected late, after up to twice this time. -1 means no limit. Default: -1.
   */
  addEntryQuorumTimeoutSec: number;
  /** Whether new ensembles avoid bookies that did not respond recently. Default: true. */
  bookkeeperClientHealthCheckEnabled: boolean;
  /** Seconds for which new ensembles avoid a bookie that did not respond. Default: 1800. */
  bookkeeperClientHealthCheckQuarantineTimeInSeconds: number;
}

export const BOOKKEEPER_CLIENT_SETTINGS: SettingTable<BookKeeperClientSettings> = {
  bookkeeperClientRackawarePolicyEnabled: [flag, true],
  bookkeeperClientRegionawarePolicyEnabled: [flag, false],
  bookkeeperClientMinNumRacksPerWriteQuorum: [positive, 2],
  bookkeeperClientEnforceMinNumRacksPerWriteQuorum: [flag, false],
  bookkeeperClientTimeoutInSeconds: [positive, 5],
  bookkeeperClientSpeculativeReadTimeoutInMillis: [count, 100],
  bookkeeperClientSpeculativeWriteTimeoutInMillis: [count, 0],
  addEntryQuorumTimeoutSec: [orUnlimited, -1],
  bookkeeperClientHealthCheckEnabled: [flag, true],
  bookkeeperClientHealthCheckQuarantineTimeInSeconds: [positive, 1800],
};

export function bookKeeperClientSettingNames(): readonly string[] {
  return Object.keys(BOOKKEEPER_CLIENT_SETTINGS);
}

/**
 * Validates settings and fills in defaults.
 * @throws TypeError for an unknown setting or an invalid value.
 */
export function parseBookKeeperClientSettings(given: Readonly<Record<string, unknown>> = {}): BookKeeperClientSettings {
  return parseSettingsOf(BOOKKEEPER_CLIENT_SETTINGS, given);
}
