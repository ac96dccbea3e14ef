import { S as ServerError, B as BrokerUrls, C as ClusterOptions, a as Cluster } from './types-cluster.d.js';
export { A as AddBookieOptions, b as AuthenticatingPeer, c as Authentication, d as AuthenticationOutcome, e as Authenticator, f as BackupReport, g as BookieFaults, h as BookieInfo, i as Broker, j as BrokerFaults, k as BrokerInfo, l as BrokerSettings, m as ClusterFaults, n as ClusterRecovery, o as ClusterSettings, p as ClusterSnapshot, q as CommandFault, r as CommandFaults, s as CommandFilter, t as CommandName, D as DecommissionOptions, F as FailSendOptions, H as HeldCommands, u as HttpContext, v as HttpHandler, L as Logger, M as MetadataError, w as MetadataErrorCode, x as MetadataFaults, y as MetadataStore, N as NetworkError, z as NetworkErrorCode, E as Nodes, O as OrphansFound, P as Pitfall, G as PitfallCode, I as PulsarVersion, R as RecoveryProgress, J as RestartOptions, K as SeedMessage, Q as SeedNamespace, T as SeedOptions, U as SeedRecord, V as SeedSchema, W as SeedSubscriptionOptions, X as SeedTenant, Y as SeedTopic, Z as ServerErrorName, _ as ServerTlsOptions, $ as ServerTlsSettings, a0 as StorageError, a1 as StorageErrorCode, a2 as UnderReplicatedLedger, a3 as UnstartedBookie, a4 as settingNames } from './types-cluster.d.js';
type BookKeeperErrorCode =
"InvalidQuorum"
 | "NotEnoughBookies" | "NoSuchLedger" | "NoSuchEntry"
 | "LedgerFenced" | "LedgerClosed"
 | "AddQuorumTimeout"
 | "DigestMismatch" | "ReadFailed"
 | "RecoveryFailed"
 | "ReplicationFailed"
 | "DecommissionFailed" | "MetadataUnavailable" | "ClientClosed";
declare class BookKeeperError extends Error {
    readonly code: BookKeeperErrorCode;
    readonly detail: string;
    constructor(code: BookKeeperErrorCode, detail: string, options?: ErrorOptions);
    static from(error: unknown): BookKeeperError;
}
declare class BrokerError extends Error {
    readonly code: ServerError;
    constructor(code: ServerError, message: string, options?: ErrorOptions);
    static from(error: unknown): BrokerError;
}
type LookupAnswer = {
    kind: "connect";
    broker: BrokerUrls;
} | {
    kind: "redirect";
    broker: BrokerUrls;
    authoritative: boolean;
};
type SeedErrorCode =
"Unreadable"
 | "Invalid"
 | "Rejected"
 | "Unsupported";
declare class SeedError extends Error {
    readonly code: SeedErrorCode;
    readonly detail: string;
    constructor(code: SeedErrorCode, detail: string, options?: ErrorOptions);
}
type SnapshotErrorCode =
"UnsupportedVersion"
 | "Corrupt"
 | "Unreadable"
 | "NotAllowed";
declare class SnapshotError extends Error {
    readonly code: SnapshotErrorCode;
    readonly detail: string;
    constructor(code: SnapshotErrorCode, detail: string, options?: ErrorOptions);
}
declare function startCluster(options?: ClusterOptions): Promise<Cluster>;
export { BookKeeperError, BrokerError, BrokerUrls, Cluster, ClusterOptions, SeedError, ServerError, SnapshotError, startCluster };
export type { BookKeeperErrorCode, LookupAnswer, SeedErrorCode, SnapshotErrorCode };
