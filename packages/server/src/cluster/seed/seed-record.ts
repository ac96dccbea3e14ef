/** Creates a tenant, unless it exists. */
export interface SeedTenant {
  /** The name of the tenant. */
  tenant: string;
  /** The roles that can administer the tenant. Default: none. */
  adminRoles?: readonly string[];
}

/** Creates a namespace and its tenant, unless they exist. Sets policies of the namespace. */
export interface SeedNamespace {
  /** The name of the namespace, such as `shop/eu`. */
  namespace: string;
  /** Policies by their names in Pulsar's admin API, such as `message_ttl_in_seconds`. Default: none. */
  policies?: Readonly<Record<string, unknown>>;
}

/** The schema of a topic. */
export interface SeedSchema {
  /** The type in Pulsar's admin API, such as `JSON`, `AVRO`, `STRING` or `INT32`. */
  type: string;
  /** The definition of the schema: an Avro record for `JSON` and `AVRO`. Default: empty. */
  schema?: unknown;
  /** Properties of the schema. Default: none. */
  properties?: Readonly<Record<string, string>>;
  /**
   * The version that the schema had in an exported topic. The seed's messages refer to the schema by this number, whichever
   * version it gets now. A topic has accepted such versions before, so only the first one is checked for compatibility.
   */
  version?: number;
}

/** A message of a seed. Needs either `value` or `base64`. */
export interface SeedMessage {
  /**
   * The value. A topic without a schema, or with the schema `STRING`, stores text as it is. All other values are stored
   * as JSON, or are checked and encoded with the topic's schema, as `pulsewire send` does. `null` stores a message without a value, such as a tombstone.
   */
  value?: unknown;
  /** The payload in base64, instead of `value`. */
  base64?: string;
  /** The key. Default: none. */
  key?: string;
  /** The key in base64, for a key that is not text. */
  keyBase64?: string;
  /** The ordering key in base64. Default: none. */
  orderingKey?: string;
  /** The properties. Default: none. */
  properties?: Readonly<Record<string, string>>;
  /** Time of the event, in ms since 1970. Default: none. */
  eventTime?: number;
  /** Time at which the message was sent, in ms since 1970. Default: the current time. */
  publishTime?: number;
  /** Time at which the message is delivered, in ms since 1970. Default: immediately. */
  deliverAt?: number;
  /** Delays the delivery by this time, in ms. Default: 0. */
  deliverAfterMs?: number;
  /** The number of the partition. Default: the hash of the key, or the next partition for a message without a key. */
  partition?: number;
  /** The version of the topic's schema that the value has, or `null` for a message without a schema. Default: the latest. */
  schemaVersion?: number | null;
}

/** How a seed creates a subscription. */
export interface SeedSubscriptionOptions {
  /** `Latest` starts the subscription after all messages of the seed. Default: `Earliest`. */
  initialPosition?: "Earliest" | "Latest";
  /** The properties of the subscription. Default: none. */
  properties?: Readonly<Record<string, string>>;
}

/** Creates a topic with its namespace and tenant, unless they exist. Adds policies, a schema, subscriptions and messages. */
export interface SeedTopic {
  /** The name of a persistent topic, such as `orders` or `shop/eu/orders`. */
  topic: string;
  /** The number of partitions. Default: the topic has no partitions. */
  partitions?: number;
  /** Policies by the names of their paths in Pulsar's admin API, such as `retention` or `messageTTL`. Default: none. */
  policies?: Readonly<Record<string, unknown>>;
  /** The schema. Default: none. */
  schema?: SeedSchema;
  /** Names of subscriptions. They start with the first message, unless `subscriptionOptions` says otherwise. Default: none. */
  subscriptions?: readonly string[];
  /** The options of some of the `subscriptions`, by their names. Default: none. */
  subscriptionOptions?: Readonly<Record<string, SeedSubscriptionOptions>>;
  /** Messages to add, in order. Default: none. */
  messages?: readonly SeedMessage[];
}

/** One record of a seed. */
export type SeedRecord = SeedTenant | SeedNamespace | SeedTopic;
