/** What a test file looks like in a framework. */
export interface Dialect {
  readonly extension: "cjs" | "mjs";
  /** Code that defines `test`, `fake`, `restore` and `tick`. */
  readonly head: string;
}

export const JEST: Dialect = {
  extension: "cjs",
  head: "const { useFakeTimers: fake, useRealTimers: restore, advanceTimersByTime: tick } = jest;",
};

export const VITEST: Dialect = {
  extension: "mjs",
  head: `import { test, vi } from "vitest";
const { useFakeTimers: fake, useRealTimers: restore, advanceTimersByTime: tick } = vi;`,
};

export const NODE_TEST: Dialect = {
  extension: "mjs",
  head: `import { mock, test } from "node:test";
const fake = () => mock.timers.enable();
const restore = () => mock.timers.reset();
const tick = (ms) => mock.timers.tick(ms);`,
};

export const TIMERS = ["real timers", "fake timers in each test", "fake timers before the imports"] as const;
export type Timers = (typeof TIMERS)[number];

const CASES = `
function check(name, body) {
  test(name, async () => {
    if (isFake) fake();
    try {
      await body();
    } finally {
      restore();
    }
  });
}

function checkWithCluster(name, body, options) {
  check(name, async () => {
    const t = await startTestCluster(options);
    try {
      await body(t);
    } finally {
      await t[Symbol.asyncDispose]();
    }
  });
}

for (const network of ["ports", "memory"]) {
  checkWithCluster("the admin client writes and reads through " + network, async (t) => {
    await t.admin.topics.createPartitioned("orders", 2);
    await t.client.send("orders", "apples");
    await t.client.send("payments", "1 euro");
    assert.equal((await t.admin.topics.stats("payments")).msgInCounter, 1);
    await assert.rejects(t.admin.tenants.get("unknown"), { status: 404 });
  }, { network });
}

checkWithCluster("the server rejects requests from a foreign page", async (t) => {
  const put = (headers) => new Promise((resolve, reject) => {
    const url = t.adminUrl + "/admin/v2/persistent/public/default/orders/partitions";
    const all = { "content-type": "application/json", ...headers };
    const onResponse = (response) => resolve(response.resume().statusCode);
    request(url, { method: "PUT", agent: false, headers: all }, onResponse).on("error", reject).end("2");
  });
  assert.equal(await put({ origin: "https://example.com" }), 403);
  assert.equal(await put({ origin: "https://example.com", "transfer-encoding": "chunked" }), 403);
  assert.equal(await put({}), 204);
});

checkWithCluster("a snapshot is saved and loaded", async (t) => {
  await (await t.snapshot()).save("snapshot-" + process.pid);
  await t.cluster.restore(await ClusterSnapshot.load("snapshot-" + process.pid));
});

checkWithCluster("the replacement package sends and receives", async (t) => {
  const client = new Pulsar.Client({ serviceUrl: t.serviceUrl });
  try {
    const consumer = await client.subscribe({ topic: "orders", subscription: "s" });
    await (await client.createProducer({ topic: "orders" })).send({ data: Buffer.from("apples") });
    const message = await consumer.receive();
    assert.equal(message.getData().toString(), "apples");
    await consumer.acknowledgeId(Pulsar.MessageId.deserialize(message.getMessageId().serialize()));
  } finally {
    await client.close();
  }
});

for (const clock of ["real", "virtual"]) {
  checkWithCluster("settle waits for a handler in " + clock + " time", async (t) => {
    const consumer = await t.client.subscribe({ topic: "orders", subscription: "s" });
    void consumer.run(async (message) => void (await t.client.send("invoices", message.text())));
    await t.client.send("orders", "apples");
    await t.settle();
    assert.equal((await t.messages("invoices")).length, 1);
  }, { clock });
}

check("explore passes a correct application that uses a timer", () => explore(async (t) => {
  const rows = new Set();
  const messageListener = (message, consumer) => void setTimeout(() => {
    rows.add(message.text());
    consumer.acknowledge(message).catch(() => undefined);
  }, 5);
  await t.client.subscribe({ topic: "orders", subscription: "s", messageListener });
  await t.client.send("orders", "apples");
  await t.settle();
  if (isFake) tick(5);
  await t.settle();
  assert.equal(rows.size, 1);
}, { runs: 5 }));

check("explore finds a handler that counts a message twice", async () => {
  let passes = 0;
  const search = explore(async (t) => {
    let count = 0;
    void (await t.client.subscribe({ topic: "orders", subscription: "s" })).run(() => void count++);
    await t.client.send("orders", "apples");
    await t.settle();
    assert.equal(count, 1, "counted " + count + " orders");
    passes++;
  });
  await assert.rejects(search, /counted [2-9] orders/);
  assert.ok(passes > 0);
});

for (const url of ["serviceUrl", "adminUrl", "webSocketUrl"]) {
  check("the client sends and receives at " + url, async () => {
    // Unlike a test cluster, this one leaves the client its own clock and network.
    const cluster = await startCluster();
    const client = new PulsarClient({ serviceUrl: cluster[url] });
    try {
      const consumer = await client.subscribe({ topic: "orders", subscription: "s" });
      for (const compressionType of ["LZ4", "ZLIB", "ZSTD"]) {
        const producer = await client.createProducer({ topic: "orders", compressionType });
        await producer.send(Buffer.from("äpfel".repeat(1000)));
        const message = await consumer.receive({ signal: new AbortController().signal });
        assert.equal(message.text(), "äpfel".repeat(1000));
        await consumer.acknowledge(message);
      }
      await assert.rejects(consumer.receive({ timeoutMs: 5 }), { name: "TimeoutError" });
    } finally {
      await client.close();
      await cluster.close();
    }
  });
}
`;

/** Returns a test file that uses the client, the replacement package, `settle` and `explore`. */
export function testFile({ extension, head }: Dialect, environment: string, timers: Timers): string {
  const load = extension === "cjs" ? "require" : "await import";
  const whole = extension === "cjs" ? "" : ".default";
  return `${head}
const isFake = ${timers !== "real timers"};
${timers === "fake timers before the imports" ? "fake();" : ""}
const assert = (${load}("node:assert/strict"))${whole};
const { request } = ${load}("node:http");
const Pulsar = (${load}("@pulsewire/pulsar-client"))${whole};
const { PulsarClient } = ${load}("@pulsewire/client");
const { ClusterSnapshot, startCluster } = ${load}("@pulsewire/server");
const { explore, startTestCluster } = ${load}("@pulsewire/server/testing");
restore();
assert.equal(typeof document, "${environment === "node" ? "undefined" : "object"}");
${CASES}`;
}
