/** Where a ledger is stored. The names of the drivers are Pulsar's. */
export interface OffloadLocation {
  driver: string;
  bucket?: string;
  region?: string;
  /** URL of the storage. Default: that of the cloud service. */
  endpoint?: string;
  /** Folder of the driver `filesystem`. */
  folder?: string;
}

/** How to sign in to a storage. Default: as its SDK finds out, for example from the environment. */
export interface OffloadCredentials {
  accessKeyId?: string;
  secretAccessKey?: string;
  /** Path of the key of a Google service account. */
  keyFile?: string;
}

export interface OffloadTarget extends OffloadLocation {
  credentials?: OffloadCredentials;
}

export interface BucketTarget extends OffloadTarget {
  bucket: string;
}

export type OffloadService = "s3" | "google" | "azure" | "filesystem";

/** Returns the kind of storage that a driver uses. Several drivers use the protocol of S3. */
export function serviceOf(driver: string): OffloadService {
  if (driver === "google-cloud-storage") return "google";
  if (driver === "azureblob") return "azure";
  return driver === "filesystem" ? driver : "s3";
}

/** Returns the part of a target that is stored with each ledger. */
export function locationOf({ credentials: _secret, ...location }: OffloadTarget): OffloadLocation {
  return location;
}
