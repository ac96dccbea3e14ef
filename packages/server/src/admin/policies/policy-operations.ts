import type { Policies, TopicPolicies } from "../../broker/policies/policies.ts";
import type { AdminCall } from "../admin-call.ts";
import type { Handler, OperationRow } from "../operation.ts";
import { emptyBody } from "../request-body.ts";
import { changeNamespace, existingNamespace } from "../targets/existing-namespace.ts";
import type { Policy } from "./policy.ts";
import { changeTopicPolicies, effectiveTopicPolicies, topicPolicies } from "./topic-policy-store.ts";

/** Reads and changes the record that contains the policies. */
interface PolicyRecord<R> {
  /** Returns the record, or undefined if no policy has ever been set. */
  read(call: AdminCall): Promise<R | undefined>;
  change(call: AdminCall, change: (record: R) => R): Promise<void>;
}

/** Returns the operations on the policies of a namespace. */
export function namespacePolicyOperations(policies: readonly Policy<Policies>[]): OperationRow[] {
  const record: PolicyRecord<Policies> = { read: existingNamespace, change: changeNamespace };
  return policies.flatMap((policy) => rows("/:tenant/:namespace", "namespace", policy, record));
}

/** Returns the operations on the policies of a topic. */
export function topicPolicyOperations(policies: readonly Policy<TopicPolicies>[]): OperationRow[] {
  const record: PolicyRecord<TopicPolicies> = { read: topicPolicies, change: changeTopicPolicies };
  return policies.flatMap((policy) => rows("/:tenant/:namespace/:topic", "topic", policy, record));
}

function rows<R>(base: string, on: "namespace" | "topic", policy: Policy<R>, record: PolicyRecord<R>): OperationRow[] {
  const path = `${base}/${policy.path}`;
  const [get, set, remove] = policy.names;
  const [read, write] = policy.permissions ?? ([`${on} READ`, `${on} WRITE`] as const);
  const operations: OperationRow[] = [
    ["GET", path, get, read, getter(policy, record)],
    [policy.method ?? "POST", path, set, write, setter(policy, record)],
  ];
  if (remove !== undefined) {
    operations.push([
      "DELETE",
      path,
      remove,
      write,
      (call) => record.change(call, (stored) => policy.slot.set(stored, undefined, call.context.clusterName)),
    ]);
  }
  return operations;
}

function getter<R>(policy: Policy<R>, record: PolicyRecord<R>): Handler {
  return async (call) => {
    const stored = await record.read(call);
    if (policy.isForced?.(call) && call.flag("applied")) return true;
    const value = stored && policy.slot.get(stored, call.context.clusterName);
    if (value !== undefined && value !== "UNDEFINED") return value;
    if (policy.applied !== undefined && call.flag("applied")) {
      return policy.applied(await effectiveTopicPolicies(call, policy.appliesBothLevels));
    }
    if (policy.unsetSetting !== undefined) return call.context.settings[policy.unsetSetting];
    if (value !== undefined || policy.unset !== undefined) return value ?? policy.unset;
    return policy.unsetStatus === undefined ? call.empty() : undefined;
  };
}

function setter<R>(policy: Policy<R>, record: PolicyRecord<R>): Handler {
  return async (call) => {
    const given = policy.inQuery === true ? call.integerQuery(policy.path) : await call.json();
    if (given === undefined && policy.mayBeEmpty === undefined && policy.inQuery === undefined) {
      throw emptyBody();
    }
    const isRemoval = given === undefined || (given === null && policy.mayBeEmpty === true);
    const value = isRemoval ? undefined : policy.read(given, policy.path);
    if (value !== undefined) policy.check?.(value, call);
    // The change reports a missing namespace.
    const namespace = policy.fits && (await call.context.resources.namespaces.get(call.namespace));
    await record.change(call, (stored) => {
      if (value !== undefined && namespace !== undefined) policy.fits?.(value, stored, namespace);
      return policy.slot.set(stored, value, call.context.clusterName);
    });
    return policy.status === undefined ? undefined : call.empty();
  };
}
