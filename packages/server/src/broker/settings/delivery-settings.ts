import { flag, positiveOrOff, type SettingTable } from "../../setting-table.ts";

/** Settings that choose between Pulsar's ways to deliver and acknowledge messages. */
export interface DeliverySettings {
  /**
   * Remembers which messages of a batch are acknowledged. If false, the whole batch is delivered again until a client
   * acknowledges all of it. Default: true.
   */
  acknowledgmentAtBatchIndexLevelEnabled: boolean;
  /**
   * Chooses the active Failover consumer of a partition by a hash of the partition's name. If false, assigns the
   * partitions to the consumers in turn. Default: false.
   */
  activeConsumerFailoverConsistentHashing: boolean;
  /**
   * Never delivers a delayed message before its time. If false, a message can arrive up to
   * `delayedDeliveryTickTimeMillis` early. Default: true (Pulsar: false).
   */
  isDelayedDeliveryDeliverAtTimeStrict: boolean;
  /**
   * Seconds that acknowledgements can stay unstored if `managedLedgerDefaultMarkDeleteRateLimit` has held them back. Only
   * applies with `pulsarVersion`. Default: 60.
   */
  managedLedgerCursorPositionFlushSeconds: number;
  /**
   * Uses the Key_Shared subscriptions of Pulsar 3: a consumer that joins receives no new messages until all earlier ones
   * are acknowledged. Default: false.
   */
  subscriptionKeySharedUseClassicPersistentImplementation: boolean;
}

export const DELIVERY_SETTINGS: SettingTable<DeliverySettings> = {
  acknowledgmentAtBatchIndexLevelEnabled: [flag, true],
  activeConsumerFailoverConsistentHashing: [flag, false],
  isDelayedDeliveryDeliverAtTimeStrict: [flag, true],
  managedLedgerCursorPositionFlushSeconds: [positiveOrOff, 60],
  subscriptionKeySharedUseClassicPersistentImplementation: [flag, false],
};
