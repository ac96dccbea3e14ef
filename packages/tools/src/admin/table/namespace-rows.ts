import { createInterface } from "node:readline";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { byDefault, choice, FORCE, flag, int, list, pairs, required, text } from "../option.ts";
import { entries, items, json, jsonWith, plain } from "../output.ts";
import type { Resource } from "../resource.ts";
import { below, NAMESPACE, type Rows, row } from "../row.ts";
import { permissionRows } from "./permission-rows.ts";

const BUNDLE = text("--bundle -b", "only this bundle, such as 0x00000000_0x40000000");
const CLUSTERS = required(list("--clusters -c", "names of clusters"));
const KEY = required(text("--key -k", "name of the property"));
const SUBSCRIPTION = required(text("--subscription -s", "name of the subscription"));

export const NAMESPACES: Rows = {
  list: row("list the namespaces of a tenant", below("namespaces", "tenant"), {}, (tenant) => tenant.get().then(items)),
  create: row(
    "create a namespace",
    NAMESPACE,
    {
      clusters: list("--clusters -c", "clusters that replicate its topics"),
      numBundles: byDefault(0, int("--bundles -b", "number of bundles; 0 leaves that to the broker")),
    },
    (namespace, { clusters = [], numBundles }) => {
      if (numBundles < 0) throw new UsageError(`--bundles must be at least 0, not ${numBundles}`);
      return namespace.put({ replication_clusters: clusters, bundles: numBundles > 0 ? { numBundles } : undefined });
    },
  ),
  delete: row("delete a namespace", NAMESPACE, FORCE, (namespace, query) => namespace.delete(query)),
  policies: row("show all policies", NAMESPACE, {}, (namespace) => namespace.get().then(jsonWith("auth_policies"))),
  bundles: row("show the bundles", NAMESPACE, {}, (namespace) =>
    namespace.at("bundles").get().then(jsonWith("boundaries")),
  ),
  topics: row(
    "list the topics",
    NAMESPACE,
    {
      mode: choice("--mode -m", "which topics", ["PERSISTENT", "NON_PERSISTENT", "ALL"]),
      includeSystemTopic: flag("--include-system-topic -ist", "also list system topics"),
    },
    (namespace, query) => namespace.at("topics").get(query).then(items),
  ),
  unload: row(
    "make the brokers close the topics",
    NAMESPACE,
    { bundle: BUNDLE, destinationBroker: text("--destinationBroker -d", "broker that gets the bundle") },
    (namespace, { bundle, destinationBroker }) => {
      if (bundle === undefined && destinationBroker !== undefined)
        throw new UsageError("--destinationBroker needs --bundle");
      return partOf(namespace, bundle).at("unload").put(undefined, { destinationBroker });
    },
  ),
  "clear-backlog": row(
    "acknowledge all messages of all topics",
    NAMESPACE,
    {
      subscription: text("--sub -s", "only for this subscription"),
      bundle: BUNDLE,
      force: flag("--force -force", "do not ask first"),
    },
    async (namespace, { subscription, bundle, force }, { name }) => {
      if (!force && !(await confirm(`Clear the backlog of ${name}?`))) return undefined;
      const only = subscription === undefined ? [] : [subscription];
      return partOf(namespace, bundle)
        .at("clearBacklog", ...only)
        .post();
    },
  ),
  unsubscribe: row(
    "delete a subscription of all topics",
    NAMESPACE,
    { subscription: required(text("--sub -s", "name of the subscription")), bundle: BUNDLE },
    (namespace, { subscription, bundle }) => partOf(namespace, bundle).at("unsubscribe", subscription).post(),
  ),

  "get-clusters": row("list the clusters that replicate the topics", NAMESPACE, {}, (namespace) =>
    namespace.at("replication").get().then(items),
  ),
  "set-clusters": row(
    "set the clusters that replicate the topics",
    NAMESPACE,
    { clusters: CLUSTERS, skip: flag("--skipCompareTopicPartitions", "allow different numbers of partitions") },
    (namespace, { clusters, skip }) => namespace.at("replication").post(clusters, { compareTopicPartitions: !skip }),
  ),
  "get-allowed-clusters": row("list the clusters that can have the topics", NAMESPACE, {}, (namespace) =>
    namespace.at("allowedClusters").get().then(items),
  ),
  "set-allowed-clusters": row(
    "set the clusters that can have the topics",
    NAMESPACE,
    { clusters: CLUSTERS },
    (namespace, { clusters }) => namespace.at("allowedClusters").post(clusters),
  ),

  ...permissionRows(NAMESPACE, { role: "--role", actions: "--actions" }),
  "subscription-permission": row("show the roles that may use each subscription", NAMESPACE, {}, (namespace) =>
    namespace.at("permissions/subscription").get().then(entries),
  ),
  "grant-subscription-permission": row(
    "set the roles that may use a subscription",
    NAMESPACE,
    { subscription: SUBSCRIPTION, roles: required(list("--roles -rs", "names of roles")) },
    (namespace, { subscription, roles }) => namespace.at("permissions/subscription", subscription).post(roles),
  ),
  "revoke-subscription-permission": row(
    "remove a role from a subscription",
    NAMESPACE,
    { subscription: SUBSCRIPTION, role: required(text("--role -r", "name of the role")) },
    (namespace, { subscription, role }) => namespace.at("permissions", subscription, role).delete(),
  ),

  "get-properties": row("show the properties", NAMESPACE, {}, (namespace) =>
    namespace.at("properties").get().then(json),
  ),
  "set-properties": row(
    "add or change properties",
    NAMESPACE,
    { properties: required(pairs("--properties -p", "a property")) },
    (namespace, { properties }) => namespace.at("properties").put(properties),
  ),
  "clear-properties": row("remove all properties", NAMESPACE, {}, (namespace) => namespace.at("properties").delete()),
  "get-property": row("show a property", NAMESPACE, { key: KEY }, (namespace, { key }) =>
    namespace.at("property", key).get().then(plain),
  ),
  "set-property": row(
    "add or change a property",
    NAMESPACE,
    { key: KEY, value: required(text("--value -v", "value of the property")) },
    (namespace, { key, value }) => namespace.at("property", key, value).put(),
  ),
  "remove-property": row("remove a property and show its value", NAMESPACE, { key: KEY }, (namespace, { key }) =>
    namespace.at("property", key).send("DELETE").then(plain),
  ),
};

function partOf(namespace: Resource, bundle: string | undefined): Resource {
  if (bundle === undefined) return namespace;
  if (/^0x[\da-f]+_0x[\da-f]+$/i.test(bundle)) return namespace.at(bundle);
  throw new UsageError(`--bundle must be a range such as 0x00000000_0x40000000, not '${bundle}'`);
}

/** Asks until the user answers with yes or no. Rejects with a `UsageError` at the end of the input. */
async function confirm(question: string): Promise<boolean> {
  const prompt = `${question} (Y or N) `;
  // Piped input can end while lines still wait. Node then throws from `lines.prompt()`.
  using lines = createInterface({ input: process.stdin, terminal: false });
  process.stderr.write(prompt);
  for await (const line of lines) {
    if (/^(y|yes|n|no)$/i.test(line.trim())) return /y/i.test(line);
    process.stderr.write(prompt);
  }
  throw new UsageError("The question got no answer. --force skips it");
}
