import { flag, type SettingTable } from "../../setting-table.ts";

/** Pulsar's names of the interceptors that add the broker's time and the index of messages to entries. */
export const TIMESTAMP_INTERCEPTOR = "org.apache.pulsar.common.intercept.AppendBrokerTimestampMetadataInterceptor";
export const INDEX_INTERCEPTOR = "org.apache.pulsar.common.intercept.AppendIndexMetadataInterceptor";

/** Broker settings for the metadata that brokers add to entries. */
export interface EntrySettings {
  /**
   * Adds the broker's time, or the index of each message in its topic, to new entries. Seeks and expiry then use the
   * broker's time. The package of a class can be left out. Default: none.
   */
  brokerEntryMetadataInterceptors: readonly string[];
  /** Sends the broker's time and the index of messages to the consumers that support them. Default: false. */
  exposingBrokerEntryMetadataToClientEnabled: boolean;
}

export const ENTRY_SETTINGS: SettingTable<EntrySettings> = {
  brokerEntryMetadataInterceptors: [{ kind: "list", of: [TIMESTAMP_INTERCEPTOR, INDEX_INTERCEPTOR] }, []],
  exposingBrokerEntryMetadataToClientEnabled: [flag, false],
};
