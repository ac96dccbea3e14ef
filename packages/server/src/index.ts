/**
 * A complete Pulsar cluster in one process.
 *
 * @module @pulsewire/server
 */

export { ServerError } from "@pulsewire/protocol";
export { NetworkError, type NetworkErrorCode, type ServerTlsOptions } from "@pulsewire/runtime";
export { BookKeeperError, type BookKeeperErrorCode, StorageError, type StorageErrorCode } from "./bookkeeper/index.ts";
export type {
  AuthenticatingPeer,
  Authentication,
  AuthenticationOutcome,
  Authenticator,
} from "./broker/auth/authenticator.ts";
export { BrokerError } from "./broker/broker-error.ts";
export { type BrokerSettings, settingNames } from "./broker/broker-settings.ts";
export type { BrokerUrls } from "./broker/ownership/broker-registry.ts";
export type { LookupAnswer } from "./broker/ownership/topic-lookup.ts";
export type { BookieInfo, Broker, BrokerInfo, Cluster, UnstartedBookie } from "./cluster/cluster.ts";
export type { ClusterOptions, ClusterSettings, HttpContext, HttpHandler } from "./cluster/cluster-options.ts";
export type { BackupReport } from "./cluster/data-folder/backup/backup-report.ts";
export type {
  BookieFaults,
  BrokerFaults,
  ClusterFaults,
  CommandFault,
  CommandFaults,
  CommandFilter,
  CommandName,
  FailSendOptions,
  HeldCommands,
  MetadataFaults,
  Nodes,
  RestartOptions,
  ServerErrorName,
} from "./cluster/faults/contracts.ts";
export type {
  ClusterRecovery,
  DecommissionOptions,
  OrphansFound,
  RecoveryProgress,
  UnderReplicatedLedger,
} from "./cluster/recovery.ts";
export { SeedError, type SeedErrorCode } from "./cluster/seed/seed-error.ts";
export type {
  SeedMessage,
  SeedNamespace,
  SeedRecord,
  SeedSchema,
  SeedTenant,
  SeedTopic,
} from "./cluster/seed/seed-record.ts";
export type { SeedOptions } from "./cluster/seed/seeder.ts";
export { ClusterSnapshot } from "./cluster/snapshot/cluster-snapshot.ts";
export { SnapshotError, type SnapshotErrorCode } from "./cluster/snapshot/snapshot-error.ts";
export { startCluster } from "./cluster/start-cluster.ts";
export { MetadataError, type MetadataErrorCode, type MetadataStore } from "./metadata/metadata-store.ts";
