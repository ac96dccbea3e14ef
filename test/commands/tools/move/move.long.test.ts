import { stringSchema } from "@pulsewire/client";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { firstOf, runsAll } from "../../../support/suite-options.ts";
import { addressesOf, range, type Side, send, startSide, take } from "./move-fixture.ts";

let source: Side;
let target: Side;
beforeEach(async () => {
  [source, target] = await Promise.all([startSide("standalone"), startSide("standalone")]);
});
afterEach(async () => {
  await source[Symbol.asyncDispose]();
  await target[Symbol.asyncDispose]();
});

const move = (...flags: string[]): Promise<[code: number, output: string]> =>
  runCli("move", ...addressesOf(source, target), ...flags);

describe("the move command", () => {
  it("copies resources and old messages, and subscriptions continue at their positions", async () => {
    const topic = "persistent://acme/orders/new";
    await source.admin.tenants.create("acme", { adminRoles: ["boss"], allowedClusters: ["standalone"] });
    await source.admin.namespaces.create("acme/orders");
    await source.admin.namespaces.setPolicy("acme/orders", "messageTTL", 3600);
    await source.admin.namespaces.setPolicy("acme/orders", "maxProducersPerTopic", 7);
    await source.admin.namespaces.grant("acme/orders", "clerk", ["produce"]);
    await source.admin.topics.createPartitioned("persistent://acme/orders/parts", 3);
    await source.admin.topics.create(topic);
    await source.admin.topics.setPolicy(topic, "retention", { retentionSizeInMB: 5, retentionTimeInMinutes: 6 });
    const options = { topic, subscription: "billing", initialPosition: "Earliest" } as const;
    const consumer = await source.client.subscribe(options);
    await source.client.subscribe({ ...options, subscription: "audit" });
    await (await source.client.createProducer({ topic, schema: stringSchema() })).close();
    await send(source, topic, 1, 100);
    expect(await take(consumer, 40)).toEqual(range(1, 40));
    await consumer.close();

    const [code, output] = await move();
    expect(output).toContain("has all messages");
    expect(code).toBe(0);
    expect(await target.admin.tenants.get("acme")).toEqual({ adminRoles: ["boss"], allowedClusters: ["standalone"] });
    expect(await target.admin.namespaces.getPolicy("acme/orders", "messageTTL")).toBe(3600);
    expect(await target.admin.namespaces.permissions("acme/orders")).toEqual({ clerk: ["produce"] });
    expect(await target.admin.topics.partitions("persistent://acme/orders/parts")).toBe(3);
    expect(await target.admin.topics.getPolicy(topic, "retention")).toMatchObject({ retentionSizeInMB: 5 });
    expect(await target.admin.schemas.list(topic)).toMatchObject([{ type: "STRING" }]);

    await send(source, topic, 101, 110);
    expect(await take(await target.client.subscribe(options), 70)).toEqual(range(41, 110));
    expect(await take(await target.client.subscribe({ ...options, subscription: "audit" }), 110)).toEqual(
      range(1, 110),
    );
  });

  it("removes what was deleted in the source since the last run, and keeps what the target had before", async () => {
    const inOrders = "persistent://public/default/orders";
    await target.admin.namespaces.grant("public/default", "auditor", ["consume"]);
    for (const role of ["clerk", "mallory"]) {
      await source.admin.namespaces.grant("public/default", role, ["produce", "consume"]);
    }
    await source.admin.namespaces.setPolicy("public/default", "messageTTL", 30);
    for (const topic of ["orders", "old"]) await send(source, topic, 1, 1);
    for (const name of ["billing", "a+b 50%"]) await source.admin.subscriptions.create("orders", name, "earliest");
    await source.admin.subscriptions.create("orders", "gone", "earliest");
    expect((await move())[0]).toBe(0);
    const subscriptions = async () => Object.keys((await target.admin.topics.stats(inOrders)).subscriptions).sort();
    expect(await subscriptions()).toEqual(["a+b 50%", "billing", "gone", "pulsewire-move"]);

    await source.admin.namespaces.revoke("public/default", "mallory");
    await source.admin.namespaces.grant("public/default", "clerk", ["consume"]);
    await source.admin.namespaces.removePolicy("public/default", "messageTTL");
    await source.admin.subscriptions.delete("orders", "gone");
    await source.admin.topics.delete("old", { force: true });
    expect(await move("--switch")).toEqual([0, expect.stringContaining("All clients use")]);
    const permissions = { auditor: ["consume"], clerk: ["consume"] };
    expect(await target.admin.namespaces.permissions("public/default")).toEqual(permissions);
    expect(await target.admin.namespaces.getPolicy("public/default", "messageTTL")).toBeUndefined();
    expect(await target.admin.topics.list("public/default")).toEqual([inOrders]);
    expect(await subscriptions()).toEqual(["a+b 50%", "billing"]);
    const options = { topic: "orders", subscription: "a+b 50%" };
    expect(await take(await target.client.subscribe(options), 1)).toEqual([1]);
  });

  it("moves topics with special characters in their names", async () => {
    const names = ["50%", "x#y", "what?", "a+b", "ü"].map((name) => `persistent://public/default/${name}`);
    for (const name of names) await send(source, name, 1, 2);
    expect(await move()).toEqual([0, expect.stringContaining("has all messages")]);
    expect((await target.admin.topics.list("public/default")).sort()).toEqual([...names].sort());
  });

  it("moves clients without a lost, repeated or disordered message if asked to switch", async () => {
    const options = { topic: "orders", subscription: "billing" };
    const consumer = await source.client.subscribe(options);
    const producer = await source.client.createProducer({ topic: "orders", batchingEnabled: false });
    const received: number[] = [];
    const consuming = (async () => {
      for await (const message of consumer) {
        received.push(Number(message.text()));
        await consumer.acknowledge(message);
      }
    })();
    let stopped = false;
    const sending = (async () => {
      let sent = 0;
      while (!stopped) await producer.send(String(++sent));
      return sent;
    })();
    const [code, output] = await move("--switch");
    stopped = true;
    const sent = await sending;
    expect(output).toMatch(/use transactions do not follow.*Moving the clients.*All clients use.*with the new URL/s);
    expect(code).toBe(0);
    await producer.send(String(sent + 1));
    await expect.poll(() => received.length).toBe(sent + 1);
    expect(received).toEqual(range(1, sent + 1));
    expect((await target.admin.topics.stats("orders")).subscriptions.billing?.consumers).toHaveLength(1);
    expect(Object.keys((await target.admin.topics.stats("orders")).subscriptions)).toEqual(["billing"]);
    const [again, message] = await move("--switch");
    expect([again, message]).toEqual([0, expect.stringContaining("The namespace public/default has already moved")]);
    await consumer.close();
    await consuming;
  });

  it("prints the changes without making them if asked for a dry run", async () => {
    await source.admin.topics.createPartitioned("orders", 2);
    const [code, output] = await move("--dry-run");
    expect(code).toBe(0);
    expect(output).toContain("create the topic persistent://public/default/orders with 2 partitions");
    expect(output).toContain("replicate public/default to the cluster standalone-new");
    expect(await target.admin.topics.listPartitioned("public/default")).toEqual([]);
    expect(await source.admin.clusters.list()).toEqual(["standalone"]);
  });

  it("changes nothing if a topic exists in the target with other messages or partitions", async () => {
    await source.admin.topics.createPartitioned("parts", 2);
    await target.admin.topics.createPartitioned("parts", 3);
    await send(source, "orders", 1, 1);
    await send(target, "orders", 1, 1);
    const [code, output] = await move();
    expect(code).toBe(1);
    expect(output).toContain("Nothing was changed");
    expect(output).toContain("persistent://public/default/parts has 2 partitions in the source, and 3 in the target");
    expect(output).toContain("persistent://public/default/orders already has messages in the target");
    expect(await source.admin.clusters.list()).toEqual(["standalone"]);
  });

  it("can be repeated, and then changes only what is missing", async () => {
    await send(source, "orders", 1, 10);
    await move();
    await source.admin.namespaces.setPolicy("public/default", "messageTTL", 60);
    const [code, output] = await move();
    expect(code).toBe(0);
    expect(output.split("\n").filter((line) => line.startsWith("  "))).toEqual([
      "  set the policy messageTTL of public/default to 60",
    ]);
  });

  it("ends with the planned changes as JSON", async () => {
    await source.admin.namespaces.setPolicy("public/default", "messageTTL", 60);
    const [code, output] = await move("--dry-run", "--json");
    expect([code, JSON.parse(output.slice(output.lastIndexOf("\n{")))]).toEqual([
      0,
      { outcome: "planned", changes: expect.arrayContaining([expect.stringContaining("messageTTL")]), rejected: [] },
    ]);
  });

  it.each([
    [["--to", "http://localhost"], "--to must be a URL such as pulsar://"],
    [["--to", "pulsar://127.0.0.1:1", "--to-admin-url", "http://127.0.0.1:1"], "Cannot administer the cluster at"],
    [["--to-token", "file:/no/such/file"], "--to-token: cannot read /no/such/file"],
    [["--to-trust-certs", "/no/such/file"], "--to-trust-certs: cannot read /no/such/file"],
    [["--namespaces", "acme/missing"], "The namespace acme/missing does not exist"],
  ])("prints one line for %j", async (flags, message) => {
    const [code, output] = await move(...flags);
    expect([code, output]).toEqual([1, expect.stringContaining(message)]);
    expect(output.split("\n")).toHaveLength(1);
  });
});

describe("a move of policies", () => {
  const path = "/admin/v2/persistent/public/default/orders";
  const query = { isGlobal: true };
  const rate = { dispatchThrottlingRateInMsg: 5, dispatchThrottlingRateInByte: 500, ratePeriodInSecond: 1 };
  beforeEach(async () => {
    await (await source.client.subscribe({ topic: "orders", subscription: "billing" })).close();
  });

  it.each([true, false])("copies those of topics and subscriptions, with isGlobal=%s", async (isGlobal) => {
    const policies = {
      retention: { retentionTimeInMinutes: 60, retentionSizeInMB: -1 },
      maxProducers: 9,
      schemaValidationEnforced: true,
      dispatcherPauseOnAckStatePersistent: true,
      subscriptionExpirationTime: 30,
      "billing/dispatchRate": rate,
    };
    const quota = { limitSize: 1000, policy: "producer_exception" };
    for (const [name, body] of Object.entries({ ...policies, backlogQuota: quota })) {
      await source.admin.request("POST", `${path}/${name}`, {
        body,
        query: { isGlobal, subscriptionExpirationTime: 30 },
      });
    }
    expect(await move("--switch")).toEqual([0, expect.not.stringContaining("rejected")]);
    for (const [name, value] of Object.entries(policies)) {
      expect({ [name]: await target.admin.request("GET", `${path}/${name}`) }).toMatchObject({ [name]: value });
    }
    expect(await target.admin.topics.backlogQuotas("orders")).toMatchObject({ destination_storage: quota });
  });

  it("prefers a local policy to the global one", async () => {
    await source.admin.request("POST", `${path}/deduplicationEnabled`, { body: true, query });
    await source.admin.topics.setPolicy("orders", "deduplicationEnabled", false);
    await move();
    expect(await target.admin.topics.getPolicy("orders", "deduplicationEnabled")).toBe(false);
  });

  it("rejects a global replication policy without the target", async () => {
    await move();
    await source.admin.request("POST", `${path}/replication`, { body: ["standalone"], query });
    expect(await move("--switch")).toEqual([1, expect.stringContaining("global replication policy")]);
  });
});

describe("a move of a compacted topic", () => {
  const topic = "prices";
  const write = async (keys: number[], data: string, batchingEnabled: boolean): Promise<void> => {
    await using producer = await source.client.createProducer({ topic, batchingEnabled });
    await Promise.all(keys.map((key) => producer.send({ key: `${key}`, data })));
  };
  const trim = async ({ admin }: Side): Promise<void> => {
    await admin.topics.unload(topic);
    await admin.topics.stats(topic);
    await admin.topics.trim(topic);
  };
  const tableOf = async ({ client }: Side): Promise<Record<string, string>> => {
    await using view = await client.createTableView({ topic });
    return Object.fromEntries([...view.entries()].map(([key, value]) => [key, Buffer.from(value).toString()]));
  };
  beforeEach(async () => {
    await write(range(1, 20), "first", true);
    await write(range(11, 900), "second", false);
    await write(range(901, 1500), "second", false);
    await source.admin.topics.compact(topic);
    await expect
      .poll(() => source.admin.topics.compactionStatus(topic), { timeout: 10_000 })
      .toMatchObject({ status: "SUCCESS" });
  });

  it.each(firstOf([true, false], 1))(
    "keeps the latest value of each key, if the source was trimmed: %s",
    async (isTrimmed) => {
      if (isTrimmed) await trim(source);
      await write([1], "third", false);
      await write([2], "", false);
      const table = await tableOf(source);
      expect(Object.keys(table)).toHaveLength(1499);
      for (const flags of [[], ["--switch"]]) {
        expect((await move(...flags))[0]).toBe(0);
        await trim(target);
        expect(await tableOf(target)).toEqual(table);
      }
      expect((await target.admin.topics.stats(topic)).subscriptions.__compaction?.msgBacklog).toBe(0);
    },
  );

  it.runIf(runsAll)(
    "waits for the compacted messages of an empty log, also after a rejection and an unload",
    async () => {
      await trim(source);
      expect((await source.admin.topics.internalStats(topic)).numberOfEntries).toBe(0);
      const rate = { dispatchThrottlingRateInMsg: 500, dispatchThrottlingRateInByte: -1, ratePeriodInSecond: 1 };
      await source.admin.topics.setPolicy(topic, "replicatorDispatchRate", rate);
      await source.admin.topics.setPolicy(topic, "deduplicationEnabled", true);
      target.cluster.faults.failNextSend({ topic });
      const moving = move();
      await expect
        .poll(async () => (await target.admin.topics.stats(topic)).msgInCounter, { timeout: 10_000 })
        .toBeGreaterThan(600);
      await source.admin.topics.unload(topic);
      expect((await moving)[0]).toBe(0);
      expect(await tableOf(target)).toEqual(await tableOf(source));
    },
  );

  it("changes nothing if replication would drop old keys", async () => {
    await source.admin.namespaces.setPolicy("public/default", "messageTTL", 60);
    expect(await move()).toEqual([1, expect.stringMatching(/Nothing was changed.*prices is compacted.*messageTTL/s)]);
    await source.admin.topics.setPolicy(topic, "messageTTL", 0);
    expect((await move())[0]).toBe(0);
  });
});
