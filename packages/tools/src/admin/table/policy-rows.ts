import { type BacklogQuota, policyChange } from "@pulsewire/client/admin";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { valueIn } from "../answer.ts";
import { byDefault, choice, flag, int, list, type Option, required, size, text, time } from "../option.ts";
import { entries, json, matching, word } from "../output.ts";
import { segment } from "../resource.ts";
import { NAMESPACE, PERSISTENT_TOPIC, type Row, type Rows, row, type Subject } from "../row.ts";
import { type Policies, type Policy, policyRows, send, setter, single } from "./policy.ts";
import * as value from "./policy-values.ts";

function policy(about: string, path: Policy["path"], set: Policy["set"], rest: Partial<Policy> = {}): Policy {
  return { about, path, set, ...rest };
}

const APPLIED = { applied: "--applied -ap" };
const PERMANENT = { removal: false } as const;
const COMPACTION = single(required(size("--threshold -t", "size of the backlog; 0 turns compaction off")));
const TTL = "age from which messages expire";

/** Returns the policies that namespaces and topics share. `applied` is added to those that a topic can show inherited. */
function shared(applied: Partial<Policy>): Policies {
  return {
    retention: policy("the retention of acknowledged messages", "retention", value.RETENTION, applied),
    persistence: policy("the number of copies", "persistence", value.PERSISTENCE),
    "deduplication-snapshot-interval": policy(
      "the time between snapshots for deduplication",
      "deduplicationSnapshotInterval",
      single(required(int("--interval -i", "seconds"))),
    ),
    "publish-rate": policy("the limit for publishing", "publishRate", value.PUBLISH_RATE),
    "subscribe-rate": policy("the limit for subscribing", "subscribeRate", value.SUBSCRIBE_RATE, applied),
    "dispatch-rate": policy("the limit for delivery", "dispatchRate", value.DISPATCH_RATE, applied),
    "subscription-dispatch-rate": policy(
      "the limit for delivery to a subscription",
      "subscriptionDispatchRate",
      value.DISPATCH_RATE,
      applied,
    ),
    "replicator-dispatch-rate": policy(
      "the limit for replication",
      "replicatorDispatchRate",
      value.DISPATCH_RATE,
      applied,
    ),
    "delayed-delivery": policy("the delivery of delayed messages", "delayedDelivery", value.DELAYED_DELIVERY, applied),
    "inactive-topic-policies": policy(
      "the deletion of inactive topics",
      "inactiveTopicPolicies",
      value.INACTIVE_TOPICS,
      applied,
    ),
    "compaction-threshold": policy("the backlog that starts a compaction", "compactionThreshold", COMPACTION, applied),
    "max-consumers-per-subscription": policy(
      "the limit of consumers of a subscription",
      "maxConsumersPerSubscription",
      value.limit("--max-consumers-per-subscription -c"),
    ),
    "subscription-types-enabled": policy(
      "the allowed subscription types",
      "subscriptionTypesEnabled",
      value.SUBSCRIPTION_TYPES,
    ),
  };
}

const OF_NAMESPACES = shared({});
const changed = (base: Policy | undefined, changes: Partial<Policy>): Policy => ({ ...(base as Policy), ...changes });

const AUTO_SUBSCRIPTIONS = policy(
  "the creation of subscriptions by consumers",
  "autoSubscriptionCreation",
  value.AUTO_SUBSCRIPTIONS,
);
const DEDUPLICATION = policy("deduplication", "deduplication", value.ON_OR_OFF);
const SUBSCRIPTIONS = policy(
  "the limit of subscriptions of a topic",
  "maxSubscriptionsPerTopic",
  value.limit("--max-subscriptions-per-topic -m"),
);
const STRATEGY = policy("the check of new schemas", "schemaCompatibilityStrategy", value.NAMESPACE_STRATEGY, {
  print: word,
});
const VALIDATION = policy("whether producers need a schema", "schemaValidationEnforced", value.ON_OR_OFF, {
  ...APPLIED,
  ...PERMANENT,
});

const number = matching(/^-?\d*$/, "a number");

export const NAMESPACE_POLICIES: Rows = {
  ...policyRows(NAMESPACE, {
    ...OF_NAMESPACES,
    "replicator-dispatch-rate": changed(OF_NAMESPACES["replicator-dispatch-rate"], {
      set: value.ABSOLUTE_DISPATCH_RATE,
    }),
    "message-ttl": policy("the time to live", "messageTTL", single(required(time("--messageTTL -ttl", TTL)))),
    deduplication: DEDUPLICATION,
    "auto-topic-creation": policy("the creation of topics by clients", "autoTopicCreation", value.AUTO_TOPICS),
    "auto-subscription-creation": AUTO_SUBSCRIPTIONS,
    "subscription-expiration-time": policy(
      "the time until unused subscriptions are deleted",
      "subscriptionExpirationTime",
      single(required(int("--time -t", "minutes"))),
    ),
    "subscription-auth-mode": policy(
      "the rule for names of subscriptions",
      "subscriptionAuthMode",
      single(required(choice("--subscription-auth-mode -m", "rule", ["None", "Prefix"]))),
      PERMANENT,
    ),
    "max-topics-per-namespace": policy(
      "the limit of topics",
      "maxTopicsPerNamespace",
      value.limit("--max-topics-per-namespace -t"),
    ),
    "max-producers-per-topic": policy(
      "the limit of producers of a topic",
      "maxProducersPerTopic",
      value.limit("--max-producers-per-topic -p"),
    ),
    "max-consumers-per-topic": policy(
      "the limit of consumers of a topic",
      "maxConsumersPerTopic",
      value.limit("--max-consumers-per-topic -c"),
    ),
    "max-subscriptions-per-topic": SUBSCRIPTIONS,
    "max-unacked-messages-per-consumer": policy(
      "the limit of unacknowledged messages of a consumer",
      "maxUnackedMessagesPerConsumer",
      value.limit("--max-unacked-messages-per-topic -c"),
    ),
    "max-unacked-messages-per-subscription": policy(
      "the limit of unacknowledged messages of a subscription",
      "maxUnackedMessagesPerSubscription",
      value.limit("--max-unacked-messages-per-subscription -c"),
    ),
    "encryption-required": policy(
      "whether messages must be encrypted",
      "encryptionRequired",
      value.ON_OR_OFF,
      PERMANENT,
    ),
    "schema-compatibility-strategy": changed(STRATEGY, PERMANENT),
    "schema-validation-enforce": VALIDATION,
    "is-allow-auto-update-schema": policy(
      "whether producers can register schemas",
      "isAllowAutoUpdateSchema",
      value.ON_OR_OFF,
      PERMANENT,
    ),
    "schema-autoupdate-strategy": policy(
      "the older check of new schemas",
      "schemaAutoUpdateCompatibilityStrategy",
      value.UPDATE_STRATEGY,
      {
        ...PERMANENT,
        print: (answer) => [valueIn(answer, "string")?.toUpperCase() ?? "null"],
      },
    ),
    "offload-policies": policy("the tiered storage", "offloadPolicies", value.OFFLOAD),
    "offload-deletion-lag": policy(
      "the time until the bookies' copy of an offloaded ledger is deleted",
      "offloadDeletionLagMs",
      setter({ seconds: required(time("--lag -l", "the time")) }, ({ seconds }) => seconds * 1000),
      { ...PERMANENT, print: lagOf },
    ),
  }),
  "clear-offload-deletion-lag": row(
    "use the brokers' time for deleting the bookies' copy",
    NAMESPACE,
    {},
    (namespace) => send(namespace, policyChange("namespace", "offloadDeletionLagMs", undefined)),
  ),
  "get-offload-threshold": row(
    "show the size and age from which topics are offloaded",
    NAMESPACE,
    {},
    async (namespace) => [
      `offloadThresholdInBytes: ${await namespace.at("offloadThreshold").get().then(number)}`,
      `offloadThresholdInSeconds: ${await namespace.at("offloadThresholdInSeconds").get().then(number)}`,
    ],
  ),
  "set-offload-threshold": row(
    "set the size and age from which topics are offloaded",
    NAMESPACE,
    { bytes: required(size("--size -s", "size; -1 is never")), seconds: byDefault(-1, time("--time -t", "age")) },
    async (namespace, { bytes, seconds }) => {
      await send(namespace, policyChange("namespace", "offloadThreshold", bytes));
      return send(namespace, policyChange("namespace", "offloadThresholdInSeconds", seconds));
    },
  ),
  ...quotaRows(NAMESPACE, { get: "get-backlog-quotas", needsLimit: true }),
};

const UNACKED_OF_CONSUMER = policy(
  "the limit of unacknowledged messages of a consumer",
  "maxUnackedMessagesOnConsumer",
  value.limit("--maxNum -m"),
  APPLIED,
);
const UNACKED_OF_SUBSCRIPTION = policy(
  "the limit of unacknowledged messages of a subscription",
  "maxUnackedMessagesOnSubscription",
  value.limit("--maxNum -m"),
  APPLIED,
);
const PRODUCERS = policy("the limit of producers", "maxProducers", value.limit("--max-producers -p"), APPLIED);

/** The policies that the groups `topics` and `topicPolicies` both have. */
const OF_TOPICS: Policies = {
  ...shared(APPLIED),
  "message-ttl": policy("the time to live", "messageTTL", single(required(time("--ttl -t", TTL))), APPLIED),
  deduplication: changed(DEDUPLICATION, { path: "deduplicationEnabled" }),
  "max-producers": PRODUCERS,
  "max-consumers": policy("the limit of consumers", "maxConsumers", value.limit("--max-consumers -c"), APPLIED),
  "max-message-size": policy("the size limit of messages", "maxMessageSize", value.limit("--max-message-size -m")),
  "max-unacked-messages-per-consumer": UNACKED_OF_CONSUMER,
  "max-unacked-messages-per-subscription": UNACKED_OF_SUBSCRIPTION,
  "replication-clusters": policy(
    "the clusters that replicate the topic",
    "replication",
    single(required(list("--clusters -c", "names of clusters"))),
    APPLIED,
  ),
};

const GLOBAL = { isGlobal: flag("--global -g", "the policy that is replicated to all clusters") };

export const TOPIC_POLICIES: Rows = {
  ...policyRows(
    PERSISTENT_TOPIC,
    {
      ...OF_TOPICS,
      "max-subscriptions-per-topic": changed(SUBSCRIPTIONS, { set: value.limit("--max-subscriptions-per-topic -s") }),
      "auto-subscription-creation": changed(AUTO_SUBSCRIPTIONS, { applied: "--applied -a" }),
    },
    GLOBAL,
  ),
  ...policyRows(PERSISTENT_TOPIC, {
    "schema-compatibility-strategy": changed(STRATEGY, {
      ...APPLIED,
      set: single(required(choice("--strategy -s", "strategy", value.STRATEGIES))),
    }),
  }),
  ...rateOfSubscriptionRows(),
  ...quotaRows(PERSISTENT_TOPIC, { get: "get-backlog-quota", needsLimit: true, applied: true, common: GLOBAL }),
  delete: row("remove all policies of a topic", PERSISTENT_TOPIC, {}, (topic) => topic.at("policies").delete()),
};

/** The subcommands of `topics` that `topicPolicies` has replaced. Many scripts still use them. */
export const OLDER_TOPIC_POLICIES: Rows = {
  ...policyRows(PERSISTENT_TOPIC, {
    ...OF_TOPICS,
    maxProducers: PRODUCERS,
    "max-subscriptions": SUBSCRIPTIONS,
    "max-unacked-messages-on-consumer": UNACKED_OF_CONSUMER,
    "max-unacked-messages-on-subscription": UNACKED_OF_SUBSCRIPTION,
    "schema-validation-enforce": changed(VALIDATION, { set: single(flag("--enable -e", "turn it on")) }),
  }),
  "enable-deduplication": row("turn deduplication on", PERSISTENT_TOPIC, {}, (topic) =>
    send(topic, policyChange("topic", "deduplicationEnabled", true)),
  ),
  "disable-deduplication": row("turn deduplication off", PERSISTENT_TOPIC, {}, (topic) =>
    send(topic, policyChange("topic", "deduplicationEnabled", false)),
  ),
  "get-deduplication-enabled": row("show deduplication", PERSISTENT_TOPIC, {}, (topic) =>
    topic.at("deduplicationEnabled").get().then(json),
  ),
  ...quotaRows(PERSISTENT_TOPIC, { get: "get-backlog-quotas", needsLimit: false, applied: true }),
};

function lagOf(answer: string): string[] {
  const lagMs = valueIn(answer, "number");
  return [
    lagMs === null ? "Unset for namespace. Defaulting to broker setting." : `${Math.trunc(lagMs / 60_000)} minute(s)`,
  ];
}

/** Returns the subcommands for the rate of subscriptions, which `--subscription` limits to one of them. */
function rateOfSubscriptionRows(): Rows {
  const name = "subscription-dispatch-rate";
  const rowsAt = (path: Policy["path"]): Rows =>
    policyRows(PERSISTENT_TOPIC, { [name]: changed(OF_TOPICS[name], { path }) }, GLOBAL);
  const [ofAll, ofOne] = [rowsAt("subscriptionDispatchRate"), rowsAt("dispatchRate")];
  const subscription = text("--subscription -s", "only for this subscription");
  const rows = Object.entries(ofAll).map(([key, all]) => [
    key,
    row(all.summary, all.subject, { ...all.options, subscription }, (topic, values, context) =>
      values.subscription === undefined
        ? all.run(topic, values, context)
        : (ofOne[key] as Row).run(topic.at(segment(values.subscription)), values, context),
    ),
  ]);
  return Object.fromEntries(rows);
}

interface QuotaGrammar {
  /** The name of the subcommand that shows the quotas. */
  readonly get: string;
  /** Whether a quota without any limit is an error. */
  readonly needsLimit: boolean;
  readonly applied?: true;
  readonly common?: { readonly isGlobal: Option<boolean> };
}

function quotaRows(subject: Subject, { get, needsLimit, applied, common }: QuotaGrammar): Rows {
  const type = byDefault(
    "destination_storage",
    choice("--type -t", "kind of quota", ["destination_storage", "message_age"]),
  );
  const quota = {
    bytes: size("--limit -l", "size of the backlog, for destination_storage"),
    seconds: time("--limitTime -lt", "age of the backlog, for message_age"),
    policy: required(
      choice("--policy -p", "what happens at the limit", [
        "producer_request_hold",
        "producer_exception",
        "consumer_backlog_eviction",
      ]),
    ),
  };
  const inherited = applied && { applied: flag(APPLIED.applied, "show the inherited value if it is not set") };
  const show = ({ limitSize, limitTime, policy }: BacklogQuota): string =>
    `BacklogQuotaImpl(limit=${limitSize}, limitSize=${limitSize}, limitTime=${limitTime}, policy=${policy})`;
  return {
    [get]: row("show the backlog quotas", subject, { ...inherited, ...common }, async (at, query) =>
      entries(await at.at("backlogQuotaMap").get(query), show),
    ),
    "set-backlog-quota": row(
      "set a backlog quota",
      subject,
      { ...quota, backlogQuotaType: type, ...common },
      (at, { bytes, seconds, policy, ...query }) => {
        const isSize = query.backlogQuotaType === "destination_storage";
        const [limit, otherLimit] = isSize ? [bytes, seconds] : [seconds, bytes];
        // A quota ignores the limit of the other type, so that one alone would turn it off.
        if (limit === undefined && (needsLimit || otherLimit !== undefined)) {
          throw new UsageError(
            `A quota of the type ${query.backlogQuotaType} needs ${isSize ? "--limit" : "--limitTime"}`,
          );
        }
        const [limitSize = -1, limitTime = -1] = isSize ? [bytes, -1] : [-1, seconds];
        return at.at("backlogQuota").post({ limit: limitSize, limitSize, limitTime, policy }, query);
      },
    ),
    "remove-backlog-quota": row("remove a backlog quota", subject, { backlogQuotaType: type, ...common }, (at, query) =>
      at.at("backlogQuota").delete(query),
    ),
  };
}
