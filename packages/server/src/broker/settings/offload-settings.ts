import { orUnlimited, positive, type SettingTable, text } from "../../setting-table.ts";

/** The drivers of this server. `S3` and `aws-s3` are the same. */
export const OFFLOAD_DRIVERS = ["aws-s3", "S3", "google-cloud-storage", "azureblob", "filesystem"] as const;

/** Which copy of an offloaded ledger is read while both exist. */
export const OFFLOAD_READ_PRIORITIES = ["tiered-storage-first", "bookkeeper-first"] as const;

/** The values of the policy `managedLedgerOffloadedReadPriority`, with those of the setting. */
export const READ_PRIORITY_POLICIES = {
  TIERED_STORAGE_FIRST: "tiered-storage-first",
  BOOKKEEPER_FIRST: "bookkeeper-first",
} as const;

/** Broker settings of tiered storage. They apply to topics without a policy of their own or of their namespace. */
export interface OffloadSettings {
  /** Where closed ledgers are stored. Default: none, they stay on the bookies. */
  managedLedgerOffloadDriver: (typeof OFFLOAD_DRIVERS)[number] | "";
  /** The bucket, or the container of the driver `azureblob`. */
  managedLedgerOffloadBucket: string;
  /** Region of the bucket. Only S3 needs it. Default: as configured for the AWS SDK. */
  managedLedgerOffloadRegion: string;
  /** URL of a compatible storage, or of a private endpoint. Default: that of the cloud service. */
  managedLedgerOffloadServiceEndpoint: string;
  /** The same as `managedLedgerOffloadBucket`, which takes precedence. */
  s3ManagedLedgerOffloadBucket: string;
  /** The same as `managedLedgerOffloadRegion`, which takes precedence. */
  s3ManagedLedgerOffloadRegion: string;
  /** The same as `managedLedgerOffloadServiceEndpoint`, which takes precedence. */
  s3ManagedLedgerOffloadServiceEndpoint: string;
  /** Access key id. Default: the credentials that the AWS SDK finds, for example in the environment. */
  s3ManagedLedgerOffloadCredentialId: string;
  /** Secret access key. */
  s3ManagedLedgerOffloadCredentialSecret: string;
  /** Bucket of the driver `google-cloud-storage`. `managedLedgerOffloadBucket` takes precedence. */
  gcsManagedLedgerOffloadBucket: string;
  /** Region of that bucket. It is stored with each ledger, but Google finds a bucket without it. */
  gcsManagedLedgerOffloadRegion: string;
  /** Path of the JSON key of a Google service account. Default: the credentials that Google's SDK finds. */
  gcsManagedLedgerOffloadServiceAccountKeyFile: string;
  /** Folder of the driver `filesystem`, such as `file:///var/lib/pulsar-offload`. */
  fileSystemURI: string;
  /** Bytes of each topic above which its oldest ledgers are offloaded. Default: -1, never. */
  managedLedgerOffloadAutoTriggerSizeThresholdBytes: number;
  /** Seconds after which a closed ledger is offloaded. Default: -1, never. */
  managedLedgerOffloadThresholdInSeconds: number;
  /** Milliseconds for which bookies keep a ledger after it was offloaded. Default: 14,400,000, 4 hours. */
  managedLedgerOffloadDeletionLagMs: number;
  /** Which copy is read while both exist. Default: `tiered-storage-first`. */
  managedLedgerDataReadPriority: (typeof OFFLOAD_READ_PRIORITIES)[number];
  /** Number of ledgers that a broker offloads at the same time. Default: 2. */
  managedLedgerOffloadMaxThreads: number;
}

/** The policy `offloadPolicies`, with the names of Pulsar's `OffloadPoliciesImpl`. */
export interface OffloadPolicies {
  managedLedgerOffloadDriver?: string;
  managedLedgerOffloadBucket?: string;
  managedLedgerOffloadRegion?: string;
  managedLedgerOffloadServiceEndpoint?: string;
  s3ManagedLedgerOffloadBucket?: string;
  s3ManagedLedgerOffloadRegion?: string;
  s3ManagedLedgerOffloadServiceEndpoint?: string;
  s3ManagedLedgerOffloadCredentialId?: string;
  s3ManagedLedgerOffloadCredentialSecret?: string;
  gcsManagedLedgerOffloadBucket?: string;
  gcsManagedLedgerOffloadRegion?: string;
  gcsManagedLedgerOffloadServiceAccountKeyFile?: string;
  fileSystemURI?: string;
  managedLedgerOffloadThresholdInBytes?: number;
  managedLedgerOffloadThresholdInSeconds?: number;
  managedLedgerOffloadDeletionLagInMillis?: number;
  managedLedgerOffloadedReadPriority?: keyof typeof READ_PRIORITY_POLICIES;
  [other: string]: unknown;
}

export const OFFLOAD_SETTINGS: SettingTable<OffloadSettings> = {
  managedLedgerOffloadDriver: [{ kind: "choice", of: [...OFFLOAD_DRIVERS, ""] }, ""],
  managedLedgerOffloadBucket: [text, ""],
  managedLedgerOffloadRegion: [text, ""],
  managedLedgerOffloadServiceEndpoint: [text, ""],
  s3ManagedLedgerOffloadBucket: [text, ""],
  s3ManagedLedgerOffloadRegion: [text, ""],
  s3ManagedLedgerOffloadServiceEndpoint: [text, ""],
  s3ManagedLedgerOffloadCredentialId: [text, ""],
  s3ManagedLedgerOffloadCredentialSecret: [text, ""],
  gcsManagedLedgerOffloadBucket: [text, ""],
  gcsManagedLedgerOffloadRegion: [text, ""],
  gcsManagedLedgerOffloadServiceAccountKeyFile: [text, ""],
  fileSystemURI: [text, ""],
  managedLedgerOffloadAutoTriggerSizeThresholdBytes: [{ kind: "integer", min: -1, max: Number.MAX_SAFE_INTEGER }, -1],
  managedLedgerOffloadThresholdInSeconds: [orUnlimited, -1],
  managedLedgerOffloadDeletionLagMs: [
    { kind: "integer", min: 0, max: Number.MAX_SAFE_INTEGER, offBelowMin: true },
    14_400_000,
  ],
  managedLedgerDataReadPriority: [{ kind: "choice", of: OFFLOAD_READ_PRIORITIES }, "tiered-storage-first"],
  managedLedgerOffloadMaxThreads: [positive, 2],
};
