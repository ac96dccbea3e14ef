import { type NamespacePolicy, type PolicyChange, policyChange, type TopicPolicy } from "@pulsewire/client/admin";
import { flag, type Options, type Values } from "../option.ts";
import { json } from "../output.ts";
import type { Resource } from "../resource.ts";
import { NAMESPACE, type Row, type Rows, row, type Subject } from "../row.ts";

/** What the subcommand `set-…` of a policy takes, and what it sends. */
export interface Setter<O extends Options = Options> {
  readonly options: O;
  bodyOf(values: Values<O>): unknown;
}

export function setter<O extends Options>(options: O, bodyOf: Setter<O>["bodyOf"] = (values) => values): Setter {
  return { options, bodyOf };
}

/** Returns the setter of a policy whose value is the value of one option. */
export function single(value: Options[string]): Setter {
  return setter({ value }, (values) => values.value);
}

/** A policy with the subcommands `get-NAME`, `set-NAME` and `remove-NAME`. */
export interface Policy {
  /** Completes the summaries "show …", "set …" and "remove …". */
  readonly about: string;
  /** The name in the admin client, whose table has the routes. */
  readonly path: NamespacePolicy | TopicPolicy;
  readonly set: Setter;
  /** The spellings of the option `--applied`, if `get-NAME` has it. */
  readonly applied?: string;
  /** Formats the value. Default: as JSON. */
  print?(answer: string): string[];
  /** False if `pulsar-admin` has no `remove-NAME`. */
  readonly removal?: false;
}

export type Policies = Readonly<Record<string, Policy>>;

/**
 * Returns the subcommands of policies.
 * @param common Options of all subcommands. Their values are sent in the query.
 */
export function policyRows(subject: Subject, policies: Policies, common: Options = {}): Rows {
  const scope = subject === NAMESPACE ? "namespace" : "topic";
  const rows: Record<string, Row> = {};
  const queryOf = (values: Values<Options>): Record<string, true> =>
    Object.fromEntries([...Object.keys(common), "applied"].flatMap((key) => (values[key] ? [[key, true]] : [])));
  for (const [name, policy] of Object.entries(policies)) {
    const { about, path, set, applied, print = json, removal } = policy;
    const inherited =
      applied === undefined ? {} : { applied: flag(applied, "show the inherited value if it is not set") };
    rows[`get-${name}`] = row(`show ${about}`, subject, { ...inherited, ...common }, (at, values) =>
      at.at(path).get(queryOf(values)).then(print),
    );
    rows[`set-${name}`] = row(`set ${about}`, subject, { ...set.options, ...common }, (at, values) => {
      const own = Object.fromEntries(Object.keys(set.options).map((key) => [key, values[key]]));
      return send(at, policyChange(scope, path, set.bodyOf(own)), queryOf(values));
    });
    if (removal === false) continue;
    rows[`remove-${name}`] = row(`remove ${about}`, subject, common, (at, values) =>
      send(at, policyChange(scope, path, undefined), queryOf(values)),
    );
  }
  return rows;
}

/** Changes a policy of a namespace, topic or subscription. */
export function send(
  owner: Resource,
  { method, path, query, body }: PolicyChange,
  flags: Record<string, true> = {},
): Promise<undefined> {
  return owner.at(path).change(method, body, { ...flags, ...query });
}
