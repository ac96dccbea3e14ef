import type { EffectivePolicies } from "../../broker/policies/effective-policies.ts";
import type { Policies, TopicPolicies } from "../../broker/policies/policies.ts";
import type { BrokerSettings } from "../../broker/settings/broker-settings.ts";
import type { AdminCall } from "../admin-call.ts";
import type { Permission } from "../operation.ts";
import type { Read } from "./values.ts";

/** Where a policy is stored in a record. */
export interface Slot<R> {
  /** The field of the record, or the first of several. */
  readonly field: string;
  get(record: R, cluster: string): unknown;
  /** Returns the record with a new value. `undefined` removes the policy. */
  set(record: R, value: unknown, cluster: string): R;
}

/** A policy and the REST operations on it. */
export interface Policy<R> {
  /** The last part of the path. */
  readonly path: string;
  /** Pulsar's names of the operations that get, set and remove the policy. Some policies cannot be removed. */
  readonly names: readonly [get: string, set: string, remove?: string];
  /** Who can read and change the policy. Default: clients with access to the policies of the namespace or topic. */
  readonly permissions?: readonly [read: Permission, write: Permission];
  readonly slot: Slot<R>;
  readonly read: Read;
  /** Throws an `AdminError` if a value of the right type is invalid. */
  readonly check?: (value: unknown, target: Pick<AdminCall, "context">) => void;
  /** Throws an `AdminError` if a value conflicts with another policy of the record, or of its namespace. */
  readonly fits?: (value: unknown, record: R, namespace: Policies) => void;
  /** The method that sets the policy. Default: POST. */
  readonly method?: "PUT";
  /** The status of a successful change. Default: 204. */
  readonly status?: 200;
  /** Whether the value is a query parameter with the name of the path. Otherwise it is the body. */
  readonly inQuery?: true;
  /** Whether an empty body or `null` removes the policy. Otherwise it is an error. */
  readonly mayBeEmpty?: true;
  /** What GET returns if the policy is not set. Default: an empty body. */
  readonly unset?: unknown;
  /** The setting whose value GET returns instead of `unset`. */
  readonly unsetSetting?: keyof BrokerSettings;
  /** The status of GET if the policy is not set and `unset` is not given. Default: 200. */
  readonly unsetStatus?: 204;
  /** Returns the value that applies to a topic, for `applied=true`. */
  readonly applied?: (policies: EffectivePolicies) => unknown;
  /** Whether `applied=true` reports both a local and a global value. Pulsar stores such a policy in one place. */
  readonly appliesBothLevels?: true;
  /** Returns whether the broker turns the policy on for all namespaces, which `applied=true` then reports. */
  readonly isForced?: (target: Pick<AdminCall, "context">) => boolean;
}

/** Stores a policy as a field of the record. */
export function field<R extends Policies | TopicPolicies>(name: keyof R & string): Slot<R> {
  return {
    field: name,
    get: (record) => record[name],
    set: (record, value) => withField(record, name, value),
  };
}

/** Stores a policy in a field that has a value for each cluster. */
export function clusterField(name: keyof Policies & string): Slot<Policies> {
  return {
    field: name,
    get: (record, cluster) => (record[name] as Record<string, unknown> | undefined)?.[cluster],
    set: (record, value, cluster) => ({
      ...record,
      [name]: withField((record[name] ?? {}) as Record<string, unknown>, cluster, value),
    }),
  };
}

/** Returns the record with a new value of a field. `undefined` removes the field. */
function withField<R extends object>(record: R, name: string, value: unknown): R {
  const { [name]: _replaced, ...others } = record as Record<string, unknown>;
  return (value === undefined ? others : { ...others, [name]: value }) as R;
}
