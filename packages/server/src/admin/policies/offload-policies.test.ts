import { expect, it } from "vitest";
import { offloadPoliciesOf } from "./offload-policies.ts";

it.each([
  ["google-cloud-storage", "gs://Cold/x"],
  ["google-cloud-storage", "Cold"],
  ["azureblob", "cold/x"],
  ["aws-s3", "s3://cold"],
])("rejects a policy for %s with the bucket %s", (managedLedgerOffloadDriver, managedLedgerOffloadBucket) => {
  expect(() => offloadPoliciesOf({ managedLedgerOffloadDriver, managedLedgerOffloadBucket })).toThrow(
    `without a scheme or a folder, not "${managedLedgerOffloadBucket}"`,
  );
});

it.each(["testBucket", "arn:aws:s3:us-west-2:123456789012:accesspoint/cold"])("accepts %s for S3", (bucket) => {
  const policies = { managedLedgerOffloadDriver: "S3", s3ManagedLedgerOffloadBucket: bucket };
  expect(offloadPoliciesOf(policies)).toMatchObject(policies);
});
