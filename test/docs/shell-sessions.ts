// What the shell blocks of the manual assume, and what they achieve. A page that is missing here needs nothing.

/** The address of a page's second cluster, such as `pulsar.example.com`. */
export const OTHER_HOST = "127.0.0.2";

export interface Session {
  /** The indexes of the page's blocks, and the commands around them. */
  readonly steps: readonly (number | string)[];
  /** Parts of the output. */
  readonly prints?: readonly string[];
  /** Whether the page uses subcommands that `pulsewire admin` lacks. */
  readonly needsRealAdmin?: boolean;
}

const OTHER = `start --host ${OTHER_HOST}`;
const AT_OTHER = `--url pulsar://${OTHER_HOST}:6650`;
const ORDER = `echo '{"type":"record","name":"Order","fields":[{"name":"id","type":"string"}]}' > order.avsc`;
const TOKENS = `pulsewire token create-secret-key --output secret.key
pulsewire token create --secret-key secret.key --subject admin > admin.token`;
const WITH_TOKENS = `--set authenticationEnabled=true --set tokenSecretKey=file:secret.key \\
  --set authenticationProviders=org.apache.pulsar.broker.authentication.AuthenticationProviderToken \\
  --set authorizationEnabled=true --set superUserRoles=admin`;

/** Writes `seed.yaml`, with a subscription that has not received the only message of `orders`. */
const BACKLOG = `echo '- { topic: orders, subscriptions: [billing], messages: [{ value: 42 apples }] }' > seed.yaml`;
const LETTER = `pulsewire send orders-billing-DLQ plums --property REAL_TOPIC=persistent://public/default/orders \\
  --property REAL_SUBSCRIPTION=billing --property ORIGIN_MESSAGE_ID=0:1:-1`;
const read = (topic: string, flags = ""): string => `pulsewire tail ${topic} --from earliest --count 1 ${flags}`;

export const SESSIONS: Readonly<Record<string, Session>> = {
  "docs/guides/bad-release.md": {
    steps: [
      `echo '- { topic: orders, subscriptions: [billing, mail], messages: [{ value: apples }, { value: plums }] }
- { topic: orders-billing-RETRY, subscriptions: [billing] }
- { topic: orders-billing-DLQ, subscriptions: [dead-letters] }' > seed.yaml`,
      "start --seed seed.yaml",
      "pulsewire tail orders --subscription billing --acknowledge --count 2",
      LETTER,
      0,
      1,
      LETTER,
      2,
      LETTER,
      3,
    ],
    prints: ["OLDEST", "Sent back 1 of 1", "This repeats 2 entries", "Sent back 2 of 2"],
  },
  "docs/labs/overview.md": { steps: [0, 1], prints: ["#storage-pinned-by-one-message", "(bookie-loss)"] },
  "docs/guides/durability.md": {
    steps: [
      0,
      "pulsewire send orders '42 apples'",
      1,
      "stop",
      2,
      read("orders"),
      "stop",
      "start --data-dir ./data",
      "pulsewire admin topics create-subscription fruit -s keep",
      "pulsewire send fruit '7 pears'",
      "pulsewire send fruit '9 plums'",
      "stop",
      "LC_ALL=C sed -i 's/7 pears/8 pears/' data/bookies/*/{entry-logs,journal}/*",
      3,
      4,
      "pulsewire send fruit '3 figs'",
      "pulsewire tail fruit --from earliest --count 2",
    ],
    prints: ["42 apples", "exit code 4", "Given up:", "9 plums", "3 figs"],
  },
  "docs/guides/console.md": {
    steps: [BACKLOG, `${OTHER} --seed seed.yaml`, 0, read("orders")],
    prints: ["WebSocket  ws://127.0.0.1:8080/ws/binary", "42 apples"],
  },
  "docs/guides/geo-replication.md": {
    steps: [
      OTHER,
      0,
      "pulsewire send orders '42 apples'",
      read("orders", "--url pulsar://127.0.0.1:6660 --admin-url http://127.0.0.1:8090"),
      "pulsewire admin tenants create acme --allowed-clusters east",
      "pulsewire admin namespaces create acme/orders",
      "pulsewire admin topics create acme/orders/eu",
      1,
      2,
      "pulsewire admin clusters list",
    ],
    prints: ["42 apples", "real"],
  },
  "docs/guides/live-pages.md": {
    steps: [
      "start",
      0,
      "pulsewire admin topics permissions public/site/chat",
      "stop",
      TOKENS,
      `${OTHER} ${WITH_TOKENS}`,
      1,
    ],
    prints: ["visitor", `gateway to pulsar://${OTHER_HOST}:6650`],
  },
  "docs/guides/load-balancing.md": {
    steps: ["start", 0, "pulsar-admin ns-isolation-policy get standalone bank"],
    prints: ["broker-1:8080"],
    needsRealAdmin: true,
  },
  "docs/guides/moving-out.md": {
    steps: [
      TOKENS,
      `${OTHER} ${WITH_TOKENS}`,
      // The cancelled move has a source without topics, so it leaves nothing in the target.
      "start",
      1,
      3,
      "stop",
      BACKLOG,
      "start --seed seed.yaml",
      0,
      2,
      read("orders", `${AT_OTHER} --token-file admin.token`),
    ],
    prints: ["is no longer copied", `All clients use pulsar://${OTHER_HOST}:6650`, "42 apples"],
  },
  "docs/guides/schema-types.md": {
    steps: [
      "start",
      ORDER,
      "pulsewire schema upload orders order.avsc",
      0,
      "mkdir -p schemas protos/shop && cp order.avsc schemas",
      `echo 'syntax = "proto3"; package shop; message Line { string id = 1; }' > protos/shop/order.proto`,
      "pulsewire schema types schemas/*.avsc protos/shop/order.proto --out src/schemas.ts",
      1,
      2,
      "cat src/orders.ts",
    ],
    prints: ["export const ordersSchema"],
  },
  "docs/guides/schemas.md": {
    steps: ["start", 0, 1, "pulsewire admin namespaces get-schema-compatibility-strategy public/default"],
    prints: ["BACKWARD"],
  },
  "docs/guides/security.md": {
    steps: [0, 1, 2, "pulsewire admin namespaces permissions shop/orders"],
    prints: ["web"],
  },
  "docs/guides/admin.md": {
    steps: [BACKLOG, "start --seed seed.yaml", 0, read("orders-for-reports")],
    prints: ["42 apples"],
    needsRealAdmin: true,
  },
  "docs/reference/storage.md": { steps: ["start --bookies 4", 0] },
  "docs/guides/troubleshooting.md": {
    steps: [BACKLOG, `${OTHER} --seed seed.yaml`, 0, "start --seed seed.yaml", 1],
    prints: ["No consumer is connected to billing", '"summary"'],
  },
  "docs/guides/tiered-storage.md": {
    steps: [
      BACKLOG,
      'start --seed seed.yaml --set managedLedgerOffloadDriver=filesystem --set "fileSystemURI=file://$PWD/cold"',
      "pulsewire admin topics unload orders",
      "pulsewire send orders '7 pears'",
      1,
      // The policy names a bucket of AWS, so it gets a cluster without topics.
      "stop",
      "start",
      0,
      "pulsewire admin namespaces get-offload-policies public/default",
    ],
    prints: ["Offload was a success", "eu-central-1"],
  },
  "docs/guides/transactions.md": {
    steps: ["start", 0, "pulsewire admin namespaces permissions pulsar/system"],
    prints: ["orders"],
  },
  "docs/reference/commands.md": {
    steps: ["start", 0, "pulsewire admin topics subscriptions shop/orders/placed"],
    prints: ["billing"],
  },
};
