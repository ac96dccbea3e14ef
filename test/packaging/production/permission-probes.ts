// Lists what each feature of the client needs on a locked-down cluster, and how it fails without each of these things.
import { Logger } from "@nestjs/common";
import {
  defineTopic,
  FinalError,
  MessageId,
  PulsarClient,
  type PulsarClientOptions,
  stringSchema,
} from "@pulsewire/client";
import { type AuthAction, PulsarAdmin } from "@pulsewire/client/admin";
import { ClientPulsar, ServerPulsar } from "@pulsewire/client/nestjs";
import { lastValueFrom } from "rxjs";
import { expect } from "vitest";
import { sleep } from "../../interop/client/kit.ts";

/** A new namespace and a new role, for one attempt to use a feature. */
export interface Scene {
  readonly role: string;
  readonly namespace: string;
  /** The clients of the platform team. */
  readonly platform: { readonly client: PulsarClient; readonly admin: PulsarAdmin };
  /** The client of the role, with its options and its logger. */
  readonly client: PulsarClient;
  readonly options: PulsarClientOptions;
  readonly logger: NonNullable<PulsarClientOptions["logger"]>;
  readonly adminUrl: string;
  /** What the application starts the names of its subscriptions with. */
  prefix: string;
  /** Its `initialSubscriptionName` for dead letters. */
  keeper?: string;
  /** Returns the full name of a topic in the namespace. */
  topic(name: string): string;
  atEnd(close: () => Promise<unknown>): void;
}

export interface Need {
  readonly name: string;
  /** What the client rejects with or logs if only this is missing. */
  readonly refusal: RegExp;
  provide(scene: Scene): Promise<unknown>;
}

export interface Probe {
  readonly feature: string;
  /** Makes the namespace stricter, or gives it what other probes have shown to be necessary. */
  readonly given?: readonly Need["provide"][];
  readonly needs: readonly Need[];
  /** Resolves once the feature has worked. */
  use(scene: Scene): Promise<unknown>;
}

const NOT_FOUND = /TopicNotFound|was not found/;
const NOT_AUTHORIZED = /not authorized/;
const DLQ = "orders-billing-DLQ";
const RETRY = "orders-billing-RETRY";

const exists = async ({ platform, namespace, topic }: Scene, name: string): Promise<boolean> =>
  (await platform.admin.namespaces.topics(namespace)).some((one) => one.replace(/-partition-\d+$/, "") === topic(name));

function topic(name: string, partitions = 0): Need {
  return {
    name: `the topic ${name}`,
    refusal: NOT_FOUND,
    provide: ({ platform: { admin }, topic }) =>
      partitions > 0 ? admin.topics.createPartitioned(topic(name), partitions) : admin.topics.create(topic(name)),
  };
}

function subscription(on: string, name: string, refusal = /Subscription does not exist/): Need {
  return {
    name: `the subscription ${name} on ${on}`,
    refusal,
    async provide(s) {
      if (await exists(s, on)) await s.platform.admin.subscriptions.create(s.topic(on), s.prefix + name);
    },
  };
}

/** Grants an action on a topic. Only its namespace can have the permissions for a missing topic. */
function permission(action: AuthAction, on: string, refusal = NOT_AUTHORIZED): Need {
  return {
    name: `${action} on ${on}`,
    refusal,
    async provide(s) {
      const { topics, namespaces } = s.platform.admin;
      const [api, name] = (await exists(s, on)) ? [topics, s.topic(on)] : [namespaces, s.namespace];
      await api.grant(name, s.role, [...((await api.permissions(name))[s.role] ?? []), action]);
    },
  };
}

function schema(on: string): Need {
  return {
    name: `the schema of ${on}`,
    refusal: /auto.?updat/i,
    provide: (s) => s.platform.admin.schemas.post(s.topic(on), { type: "STRING", schema: "", properties: {} }),
  };
}

const PREFIX: Need = {
  name: "the role as a prefix",
  refusal: /prefixed by the authentication role/,
  async provide(s) {
    s.prefix = `${s.role}-`;
  },
};

const provided = (...needs: Need[]): Need["provide"][] => needs.map(({ provide }) => provide);
const prefixMode = (s: Scene): Promise<void> =>
  s.platform.admin.namespaces.setPolicy(s.namespace, "subscriptionAuthMode", "Prefix");
const fixedSchemas = (s: Scene): Promise<void> =>
  s.platform.admin.namespaces.setPolicy(s.namespace, "isAllowAutoUpdateSchema", false);
const consuming = (partitions = 0): Need[] => [
  topic("orders", partitions),
  subscription("orders", "billing"),
  permission("consume", "orders"),
];
const lettering = [topic(DLQ), permission("produce", DLQ)];
const keeping = [subscription(DLQ, "dead-letters", /initial subscription/), permission("consume", DLQ)];

const typed = (s: Scene, name = "orders") => defineTopic(s.topic(name), { schema: stringSchema() });
const send = (s: Scene): Promise<unknown> => s.client.send(s.topic("orders"), "order");
const place = (s: Scene): Promise<unknown> => s.platform.client.send(typed(s), "order", { key: "k" });
const rolePrefix = ({ prefix }: Scene) => (prefix === "" ? {} : { subscriptionRolePrefix: prefix });

async function consume(s: Scene): Promise<void> {
  const consumer = await s.client.subscribe({ topic: typed(s), subscription: "billing", ackReceiptEnabled: true });
  await place(s);
  await consumer.acknowledge(await consumer.receive());
  await consumer.seek(0);
}

/** Reads a message, and then the next one from the stored position, which opens a second subscription. */
async function read(s: Scene): Promise<void> {
  const options = { topic: typed(s), startMessageId: MessageId.earliest, ...rolePrefix(s) };
  const first = await s.client.createReader(options);
  await place(s);
  await first.readNext();
  const next = await place(s);
  const second = await s.client.createReader({ ...options, startPosition: first.position });
  expect(`${(await second.readNext()).messageId}`).toBe(`${next}`);
}

async function view(s: Scene): Promise<void> {
  const table = await s.client.createTableView({ topic: typed(s), ...rolePrefix(s) });
  await place(s);
  await table.refresh();
  expect(table.get("k")).toBe("order");
}

/** Fails a message, and resolves when the consumer has acknowledged it, which it does once the letter is stored. */
async function giveUp(s: Scene, policy: object = {}): Promise<void> {
  const subscription = `${s.prefix}billing`;
  const consumer = await s.client.subscribe({
    topic: typed(s),
    subscription,
    type: "Shared",
    deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: s.topic(DLQ), ...policy },
  });
  const running = consumer.run(() => Promise.reject(new FinalError("The order is invalid")));
  await place(s);
  while ((await s.platform.admin.topics.stats(s.topic("orders"))).subscriptions[subscription]?.msgBacklog !== 0) {
    if (await Promise.race([running.then(() => true), sleep(100)])) throw new Error("The consumer has ended");
  }
  expect((await s.platform.admin.topics.stats(s.topic(DLQ))).msgInCounter).toBe(1);
}

export const PROBES: readonly Probe[] = [
  { feature: "a producer", needs: [topic("orders"), permission("produce", "orders")], use: send },
  { feature: "a producer of partitions", needs: [topic("orders", 2), permission("produce", "orders")], use: send },
  {
    feature: "a producer with an HTTPS service URL",
    needs: [topic("orders", 2), permission("produce", "orders", /AuthorizationError/)],
    async use(s) {
      await using client = new PulsarClient({ ...s.options, serviceUrl: s.adminUrl });
      await client.send(typed(s), "order");
    },
  },
  {
    feature: "a producer that registers its schema",
    needs: [topic("orders"), permission("produce", "orders")],
    use: (s) => s.client.send(typed(s), "order"),
  },
  {
    feature: "a producer without updates of schemas",
    given: [fixedSchemas, ...provided(topic("orders"), permission("produce", "orders"))],
    needs: [schema("orders")],
    use: (s) => s.client.send(typed(s), "order"),
  },
  { feature: "a consumer", needs: consuming(), use: consume },
  { feature: "a consumer of partitions", needs: consuming(2), use: consume },
  {
    feature: "a consumer without updates of schemas",
    given: [fixedSchemas, ...provided(...consuming())],
    needs: [schema("orders")],
    use: consume,
  },
  {
    feature: "a consumer of a subscription with a list of roles",
    given: [
      ...provided(...consuming()),
      (s) => s.platform.admin.namespaces.grantOnSubscription(s.namespace, "billing", ["other"]),
    ],
    needs: [
      {
        name: "its role in the list",
        refusal: NOT_AUTHORIZED,
        provide: (s) => s.platform.admin.namespaces.grantOnSubscription(s.namespace, "billing", [s.role]),
      },
    ],
    use: consume,
  },
  {
    feature: "a consumer of a pattern",
    given: provided(topic("orders"), permission("consume", "orders")),
    needs: [
      subscription("orders", "billing"),
      {
        name: "consume on the namespace",
        refusal: NOT_AUTHORIZED,
        provide: (s) => s.platform.admin.namespaces.grant(s.namespace, s.role, ["consume"]),
      },
    ],
    async use(s) {
      const consumer = await s.client.subscribe({ topicsPattern: s.topic("ord.*"), subscription: "billing" });
      await place(s);
      await consumer.receive();
    },
  },
  { feature: "a reader", needs: [topic("orders"), permission("consume", "orders")], use: read },
  { feature: "a table view", needs: [topic("orders"), permission("consume", "orders")], use: view },
  ...Object.entries({ "a reader": read, "a table view": view }).map(([feature, use]) => ({
    feature: `${feature} in prefix mode`,
    given: [prefixMode, ...provided(topic("orders"), permission("consume", "orders"))],
    needs: [PREFIX],
    use,
  })),
  { feature: "a dead letter", given: provided(...consuming()), needs: [...lettering, ...keeping], use: giveUp },
  {
    feature: "a dead letter with keepLetters: false",
    given: provided(...consuming()),
    needs: lettering,
    use: (s) => giveUp(s, { keepLetters: false }),
  },
  {
    feature: "a dead letter with its schema, without updates of schemas",
    given: [fixedSchemas, ...provided(...consuming(), schema("orders"), ...lettering, ...keeping)],
    needs: [schema(DLQ)],
    async use(s) {
      await giveUp(s);
      const letters = await s.platform.client.createReader({ topic: s.topic(DLQ), startMessageId: MessageId.earliest });
      expect((await letters.readNext()).properties).not.toHaveProperty("REAL_SCHEMA");
    },
  },
  {
    feature: "a dead letter in prefix mode",
    given: [prefixMode, ...provided(PREFIX, ...consuming(), ...lettering, ...keeping)],
    needs: [
      {
        name: "the role as the prefix of initialSubscriptionName",
        refusal: PREFIX.refusal,
        async provide(s) {
          s.keeper = `${s.prefix}dead-letters`;
        },
      },
    ],
    use: (s) => giveUp(s, { initialSubscriptionName: s.keeper }),
  },
  {
    feature: "a returned letter",
    given: provided(...consuming(), ...lettering, ...keeping),
    needs: [topic(RETRY), subscription(RETRY, "billing"), permission("consume", RETRY)],
    async use(s) {
      const deadLetterPolicy = { maxRedeliverCount: 1 };
      const consumer = await s.client.subscribe({ topic: typed(s), subscription: "billing", deadLetterPolicy });
      if (await exists(s, RETRY)) await s.platform.client.send(typed(s, RETRY), "order");
      const { topic, value } = await consumer.receive();
      expect([topic, value]).toEqual([s.topic("orders"), "order"]);
    },
  },
  {
    feature: "a retry topic",
    given: provided(...consuming(), ...lettering, ...keeping),
    needs: [topic(RETRY), subscription(RETRY, "billing"), permission("produce", RETRY), permission("consume", RETRY)],
    async use(s) {
      const options = { topic: typed(s), subscription: "billing", type: "Shared", retryEnable: true } as const;
      const consumer = await s.client.subscribe(options);
      await place(s);
      await consumer.reconsumeLater(await consumer.receive(), { delayMs: 1 });
      expect((await consumer.receive()).topic).toBe(s.topic(RETRY));
    },
  },
  {
    feature: "a transaction",
    given: provided(...consuming(), topic("invoices"), permission("produce", "invoices")),
    needs: [
      {
        name: "consume on the namespace pulsar/system",
        refusal: NOT_AUTHORIZED,
        provide: (s) => s.platform.admin.namespaces.grant("pulsar/system", s.role, ["consume"]),
      },
    ],
    async use(s) {
      const consumer = await s.client.subscribe({ topic: typed(s), subscription: "billing" });
      await place(s);
      const transaction = await s.client.newTransaction();
      await s.client.send(s.topic("invoices"), "invoice", { transaction });
      await consumer.acknowledge(await consumer.receive(), { transaction });
      await transaction.commit();
    },
  },
  {
    feature: "a request of NestJS",
    given: provided(...consuming(), permission("produce", "orders")),
    needs: [topic("replies"), permission("consume", "replies"), permission("produce", "replies")],
    async use(s) {
      Logger.overrideLogger({ log: s.logger.info, warn: s.logger.warn, error: s.logger.error });
      const server = new ServerPulsar({ client: s.client, subscription: "billing" });
      server.addHandler(typed(s), async () => "answer");
      await new Promise((resolve, reject) => server.listen((error) => (error ? reject(error) : resolve(undefined))));
      const caller = new ClientPulsar({ client: s.client, replyTopic: s.topic("replies") });
      s.atEnd(() => Promise.all([server.close(), caller.close()]));
      expect(await lastValueFrom(caller.send(typed(s), "question"))).toBe("answer");
    },
  },
  ...(["produce", "consume"] as const).map((action) => ({
    feature: `a request for statistics by a role that can ${action}`,
    given: provided(topic("orders"), topic("wide", 2)),
    needs: ["orders", "wide"].map((on) => permission(action, on, /AuthorizationError/)),
    async use({ adminUrl, options: { tls, authentication }, topic }: Scene) {
      const { topics } = new PulsarAdmin({ serviceUrl: adminUrl, tls, authentication });
      await topics.stats(topic("orders"));
      await topics.partitionedStats(topic("wide"));
    },
  })),
];
