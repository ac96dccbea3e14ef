import { inherited, namespaceOffloadPolicies, offloadTargetOf } from "../../broker/policies/offload-policies.ts";
import type { Policies } from "../../broker/policies/policies.ts";
import {
  OFFLOAD_DRIVERS,
  type OffloadPolicies,
  type OffloadSettings,
  READ_PRIORITY_POLICIES,
} from "../../broker/settings/offload-settings.ts";
import { checkNewBucket } from "../../offload/check-target.ts";
import type { OffloadError } from "../../offload/offload-error.ts";
import { type OffloadTarget, serviceOf } from "../../offload/offload-target.ts";
import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";
import { requireAccess } from "../admin-permission.ts";
import { changeNamespace, existingNamespace } from "../targets/existing-namespace.ts";
import type { Slot } from "./policy.ts";
import { changeTopicPolicies, effectiveTopicPolicies, topicPolicies } from "./topic-policy-store.ts";
import { choice, integer, long, object, text, textMap } from "./values.ts";

/** All drivers of Pulsar, in the order of its error message. */
const PULSAR_DRIVERS = ["S3", "aws-s3", "google-cloud-storage", "filesystem", "azureblob", "aliyun-oss"];

/** Fields that Pulsar adds to each policy. They have no effect in this server. */
const DEFAULTS = {
  offloadersDirectory: "./offloaders",
  managedLedgerOffloadMaxThreads: 2,
  managedLedgerOffloadReadThreads: 2,
  managedLedgerOffloadPrefetchRounds: 1,
  managedLedgerExtraConfigurations: {},
  s3ManagedLedgerOffloadMaxBlockSizeInBytes: 67_108_864,
  s3ManagedLedgerOffloadReadBufferSizeInBytes: 1_048_576,
  s3ManagedLedgerOffloadRoleSessionName: "pulsar-s3-offload",
  gcsManagedLedgerOffloadMaxBlockSizeInBytes: 134_217_728,
  gcsManagedLedgerOffloadReadBufferSizeInBytes: 1_048_576,
};

const read = object({
  offloadersDirectory: [text, DEFAULTS.offloadersDirectory],
  managedLedgerOffloadDriver: [text],
  managedLedgerOffloadMaxThreads: [integer, 2],
  managedLedgerOffloadReadThreads: [integer, 2],
  managedLedgerOffloadPrefetchRounds: [integer, 1],
  managedLedgerOffloadThresholdInBytes: [long],
  managedLedgerOffloadThresholdInSeconds: [long],
  managedLedgerOffloadDeletionLagInMillis: [long],
  managedLedgerOffloadedReadPriority: [choice(Object.keys(READ_PRIORITY_POLICIES))],
  managedLedgerExtraConfigurations: [textMap, {}],
  managedLedgerOffloadBucket: [text],
  managedLedgerOffloadRegion: [text],
  managedLedgerOffloadServiceEndpoint: [text],
  s3ManagedLedgerOffloadBucket: [text],
  s3ManagedLedgerOffloadRegion: [text],
  s3ManagedLedgerOffloadServiceEndpoint: [text],
  s3ManagedLedgerOffloadMaxBlockSizeInBytes: [integer, DEFAULTS.s3ManagedLedgerOffloadMaxBlockSizeInBytes],
  s3ManagedLedgerOffloadReadBufferSizeInBytes: [integer, DEFAULTS.s3ManagedLedgerOffloadReadBufferSizeInBytes],
  s3ManagedLedgerOffloadCredentialId: [text],
  s3ManagedLedgerOffloadCredentialSecret: [text],
  s3ManagedLedgerOffloadRole: [text],
  s3ManagedLedgerOffloadRoleSessionName: [text, DEFAULTS.s3ManagedLedgerOffloadRoleSessionName],
  gcsManagedLedgerOffloadBucket: [text],
  gcsManagedLedgerOffloadRegion: [text],
  gcsManagedLedgerOffloadServiceAccountKeyFile: [text],
  gcsManagedLedgerOffloadMaxBlockSizeInBytes: [integer, DEFAULTS.gcsManagedLedgerOffloadMaxBlockSizeInBytes],
  gcsManagedLedgerOffloadReadBufferSizeInBytes: [integer, DEFAULTS.gcsManagedLedgerOffloadReadBufferSizeInBytes],
  fileSystemProfilePath: [text],
  fileSystemURI: [text],
});

/** Adds the fields that Pulsar computes from the driver. */
function shown(policies: OffloadPolicies): unknown {
  const driver = policies.managedLedgerOffloadDriver ?? "";
  return {
    ...DEFAULTS,
    ...policies,
    s3Driver: driver === "S3" || driver === "aws-s3",
    gcsDriver: driver === "google-cloud-storage",
    fileSystemDriver: driver === "filesystem",
  };
}

async function policiesFrom(call: AdminCall): Promise<OffloadPolicies> {
  const policies = offloadPoliciesOf(await call.json());
  await requireAddressRight(call, policies);
  return policies;
}

/** Returns the offload policies in the body of a request. Throws an `AdminError` if they are invalid. */
export function offloadPoliciesOf(body: unknown): OffloadPolicies {
  if (body === undefined || body === null) {
    throw new AdminError(412, "The offloadPolicies must be specified for namespace offload.");
  }
  const policies = read(body, "offloadPolicies") as OffloadPolicies;
  const driver = policies.managedLedgerOffloadDriver ?? "";
  if (!PULSAR_DRIVERS.includes(driver)) {
    throw new AdminError(412, `The driver is not supported, support value: ${PULSAR_DRIVERS.join(",")}`);
  }
  const service = serviceOf(driver);
  const hasBucket =
    policies.managedLedgerOffloadBucket ||
    (service === "s3" && policies.s3ManagedLedgerOffloadBucket) ||
    (service === "google" && policies.gcsManagedLedgerOffloadBucket);
  if (service !== "filesystem" && !hasBucket) {
    throw new AdminError(412, "The bucket must be specified for namespace offload.");
  }
  checkSupported(driver, policies);
  if (service !== "filesystem") checkBucket(policies);
  return policies;
}

/**
 * Returns the offload policies that a namespace is created with. Thresholds alone need no driver, because a namespace gets
 * such a policy from their own operations. Throws as `offloadPoliciesOf` does.
 */
export function givenOffloadPolicies(body: unknown): OffloadPolicies {
  const policies = read(body, "offloadPolicies") as OffloadPolicies;
  const hasOnlyThresholds = Object.keys(policies).every(
    (name) => name in DEFAULTS || /Threshold|DeletionLag/.test(name),
  );
  return hasOnlyThresholds ? policies : offloadPoliciesOf(body);
}

function checkBucket(policies: OffloadPolicies): void {
  try {
    checkNewBucket(offloadTargetOf({} as OffloadSettings, policies) as OffloadTarget);
  } catch (cause) {
    throw new AdminError(412, `The offload policy is not valid: ${(cause as OffloadError).detail}`, { cause });
  }
}

/** Fields that make the server write to a folder, read a key, or send requests with its own credentials to an address. */
const ADDRESSES = [
  "fileSystemURI",
  "gcsManagedLedgerOffloadServiceAccountKeyFile",
  "managedLedgerOffloadServiceEndpoint",
  "s3ManagedLedgerOffloadServiceEndpoint",
] as const;

/** Allows only super users to choose a folder, a key file or an endpoint other than those of the server's settings. */
export async function requireAddressRight(call: AdminCall, policies: OffloadPolicies): Promise<void> {
  const driver = policies.managedLedgerOffloadDriver || call.context.settings.managedLedgerOffloadDriver;
  const settings = inherited(call.context.settings, driver);
  const endpoints = [settings.managedLedgerOffloadServiceEndpoint];
  if (serviceOf(driver) === "s3") endpoints.push(settings.s3ManagedLedgerOffloadServiceEndpoint);
  for (const name of ADDRESSES) {
    const value = policies[name];
    if (!value || value === settings[name] || (name.endsWith("Endpoint") && endpoints.includes(value))) continue;
    await requireAccess(call.server.authorizer, call.c.env, "SUPER_USER", { type: "cluster", name });
  }
}

function checkSupported(driver: string, { s3ManagedLedgerOffloadRole, fileSystemProfilePath }: OffloadPolicies): void {
  if (!(OFFLOAD_DRIVERS as readonly string[]).includes(driver)) {
    throw new AdminError(501, `This server does not support the driver ${driver}. Use ${OFFLOAD_DRIVERS.join(", ")}.`);
  }
  if (s3ManagedLedgerOffloadRole) {
    const reason = "This server does not support s3ManagedLedgerOffloadRole. Set the role in the server's AWS profile.";
    throw new AdminError(501, reason);
  }
  if (fileSystemProfilePath) {
    throw new AdminError(501, "This server does not support fileSystemProfilePath. Use fileSystemURI.");
  }
}

export async function getNamespaceOffload(call: AdminCall): Promise<unknown> {
  const policies = namespaceOffloadPolicies(await existingNamespace(call));
  return policies === undefined ? call.empty() : shown(policies);
}

export async function setNamespaceOffload(call: AdminCall): Promise<void> {
  const policies = await policiesFrom(call);
  await changeNamespace(call, (stored) => ({ ...withoutOffload(stored), offload_policies: policies }));
}

export function removeNamespaceOffload(call: AdminCall): Promise<void> {
  return changeNamespace(call, withoutOffload);
}

function withoutOffload(stored: Policies): Policies {
  const {
    offload_policies: _policies,
    offload_threshold: _bytes,
    offload_threshold_in_seconds: _seconds,
    offload_deletion_lag_ms: _lag,
    ...others
  } = stored;
  return others as Policies;
}

/** A part of the policy of a namespace that has operations of its own. */
export function offloadField(name: keyof OffloadPolicies & string): Slot<Policies> {
  return {
    field: "offload_policies",
    get: (stored) => namespaceOffloadPolicies(stored)?.[name],
    set(stored, value) {
      const { [name]: _replaced, ...others } = { ...DEFAULTS, ...namespaceOffloadPolicies(stored) } as OffloadPolicies;
      const policies = value === undefined ? others : { ...others, [name]: value };
      return { ...withoutOffload(stored), offload_policies: policies };
    },
  };
}

export async function getTopicOffload(call: AdminCall): Promise<unknown> {
  const own = (await topicPolicies(call))?.offloadPolicies;
  const policies = call.flag("applied") ? (await effectiveTopicPolicies(call)).offload : own;
  return policies === undefined ? call.empty() : shown(policies);
}

export async function setTopicOffload(call: AdminCall): Promise<void> {
  const policies = await policiesFrom(call);
  await changeTopicPolicies(call, (stored) => ({ ...stored, offloadPolicies: policies }));
}

export function removeTopicOffload(call: AdminCall): Promise<void> {
  return changeTopicPolicies(call, ({ offloadPolicies: _removed, ...others }) => others);
}
