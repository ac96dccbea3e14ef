import { OffloadError } from "./offload-error.ts";
import { type BucketTarget, type OffloadTarget, serviceOf } from "./offload-target.ts";

/**
 * Returns the folder of the driver `filesystem`. Throws `InvalidConfiguration` if its URI is not valid. Ignores a host,
 * because stored ledgers can have such a URI and are then in the local folder.
 */
export function folderOf({ folder: uri }: OffloadTarget): string {
  if (uri === undefined) throw invalid("needs fileSystemURI");
  if (!uri.startsWith("file:") || !URL.canParse(uri)) throw invalid(`supports only the URI of a folder, not ${uri}`);
  let path: string;
  try {
    path = decodeURIComponent(new URL(uri).pathname);
  } catch {
    throw invalid(`cannot decode ${uri}. Write a percent sign as %25 in the URI`);
  }
  if (path === "/") throw invalid("cannot use the root folder. fileSystemURI must contain a folder");
  // On Windows, the path has the form /C:/folder.
  return /^\/[A-Za-z]:/.test(path) ? path.slice(1) : path;
}

/** Throws `InvalidConfiguration` if the folder is on another host, so that no ledger goes to the local disk instead. */
export function checkIsLocal({ folder: uri = "" }: OffloadTarget): void {
  const host = uri.startsWith("file:") && URL.canParse(uri) ? new URL(uri).host : "";
  if (host !== "") throw invalid(`cannot reach the host ${host} in ${uri}. Mount the share, and name a local folder`);
}

/** Returns the target of a driver with buckets. Throws `InvalidConfiguration` if a setting is missing or wrong. */
export function bucketTargetOf(target: OffloadTarget): BucketTarget {
  const { driver, bucket, endpoint } = target;
  const needs = (what: string): OffloadError =>
    new OffloadError("InvalidConfiguration", `the driver ${driver} needs ${what}`);
  if (bucket === undefined) throw needs("managedLedgerOffloadBucket");
  // The AWS SDK checks both itself, and also accepts the names of access points.
  if (serviceOf(driver) === "s3") return { ...target, bucket };
  if (!/^[a-z\d][a-z\d._-]*$/.test(bucket)) {
    throw needs(`the name of a bucket in lower case, without a scheme or a folder, not ${JSON.stringify(bucket)}`);
  }
  if (endpoint !== undefined && !(/^https?:\/\//.test(endpoint) && URL.canParse(endpoint))) {
    throw needs(`a URL with https:// or http:// in managedLedgerOffloadServiceEndpoint`);
  }
  return { ...target, bucket };
}

/** Throws `InvalidConfiguration` if the bucket or the endpoint of a new policy can never work. */
export function checkNewBucket(target: OffloadTarget): void {
  const { driver, bucket } = bucketTargetOf(target);
  // Only the name of an access point can have a slash.
  if (!bucket.includes("/") || bucket.startsWith("arn:")) return;
  const needed = `the name of a bucket without a scheme or a folder, not ${JSON.stringify(bucket)}`;
  throw new OffloadError("InvalidConfiguration", `the driver ${driver} needs ${needed}`);
}

/** Throws `InvalidConfiguration` if a setting is missing or wrong. Does not connect to the storage. */
export function checkTarget(target: OffloadTarget): void {
  checkIsLocal(target);
  if (target.driver === "filesystem") folderOf(target);
  else bucketTargetOf(target);
}

function invalid(reason: string): OffloadError {
  return new OffloadError(
    "InvalidConfiguration",
    `the driver filesystem ${reason}, such as file:///var/lib/pulsar-offload`,
  );
}
