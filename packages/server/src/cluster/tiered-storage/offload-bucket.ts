import { createNodeRuntime, environmentVariable, readBytesUpTo, sha256, watchingAgent } from "@pulsewire/runtime/node";
import { bucketTargetOf } from "../../offload/check-target.ts";
import type { ObjectStore } from "../../offload/object-store.ts";
import { type BucketTarget, type OffloadTarget, serviceOf } from "../../offload/offload-target.ts";
import { AzureBucket } from "../../offload/stores/azure-bucket.ts";
import type { Bucket } from "../../offload/stores/bucket.ts";
import { BucketStore, type BucketStoreOptions } from "../../offload/stores/bucket-store.ts";
import { GcsBucket } from "../../offload/stores/gcs-bucket.ts";
import { S3Bucket } from "../../offload/stores/s3-bucket.ts";

/** Opens a bucket of a cloud service. Rejects with `InvalidConfiguration` if a setting is wrong or the SDK is missing. */
export async function openBucket(
  target: OffloadTarget,
  options: BucketStoreOptions = createNodeRuntime(),
): Promise<ObjectStore> {
  return new BucketStore(await bucketOf(bucketTargetOf(target)), options);
}

function bucketOf(target: BucketTarget): Promise<Bucket> {
  const service = serviceOf(target.driver);
  if (service === "google") return GcsBucket.open(target, { readFile: readBytesUpTo, watchingAgent });
  if (service === "azure") return AzureBucket.open(target, environmentVariable);
  return S3Bucket.open(target, sha256);
}
