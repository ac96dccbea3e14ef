import Pulsar from "@pulsewire/client/compat";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

it.each([0, 1, 2])(
  "compat reads a partitioned topic from an id of partition %i, as the C++ client does",
  async (own) => {
    await using t = await startTestCluster({ clock: "virtual" });
    await t.admin.topics.createPartitioned("log", 3);
    const logs: string[] = [];
    const client = new Pulsar.Client({
      ...t.clientOptions,
      logLevel: Pulsar.LogLevel.WARN,
      log: (...line) => logs.push(line[3]),
    });
    const producers = [];
    for (const n of [0, 1, 2])
      producers.push(await client.createProducer({ topic: `log-partition-${n}`, batchingEnabled: false }));
    const ids = [];
    for (const [n, producer] of producers.entries()) ids.push(await producer.send({ data: Buffer.from(`old ${n}`) }));
    await producers[own].send({ data: Buffer.from("next") });
    const reader = await client.createReader({ topic: "log", startMessageId: ids[own] });
    for (const [n, producer] of producers.entries()) await producer.send({ data: Buffer.from(`new ${n}`) });
    await t.time.advance(1000);
    const read: string[] = [];
    while (reader.hasNext()) read.push(`${(await reader.readNext()).getData()}`);
    const ledgers = ids.map((id) => Number(/\d+/.exec(`${id}`)));
    const later = ledgers.flatMap((ledger, n) => (ledger > ledgers[own] ? [`old ${n}`] : []));
    expect(read.sort()).toEqual(["new 0", "new 1", "new 2", "next", ...later]);
    expect(logs).toEqual([]);
    await client.close();
    Pulsar.Client.setLogHandler(null);
  },
);
