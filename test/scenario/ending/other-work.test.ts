// Programs whose parts depend on each other during a close. The table has one kind of work in each row.
import { MessageId } from "@pulsewire/client";
import { simulate } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";

const DRAIN = { drain: true, timeoutMs: 20_000 };
const codeOf = (promise) =>
  promise.then(
    () => "resolved",
    (error) => error.code,
  );

/** Runs a program with one order, in a simulation in which a round trip takes 10 ms. */
async function play(program) {
  const options = { faults: { network: { delayMsMin: 5, delayMsMax: 5 } }, cluster: { bookies: 1 } };
  const { result } = await simulate(
    1,
    async ({ client: create, clock, cluster, sleep }) => {
      const [client, other] = [create("program"), create("other")];
      const optionsOf = (topic) => ({ topic, subscription: "s", type: "Shared", initialPosition: "Earliest" });
      for (const topic of ["orders", "invoices"]) await (await other.subscribe(optionsOf(topic))).close();
      await other.send("orders", "order");
      const timed = async (closing) => {
        const startMs = clock.monotonicMs();
        return { ...(await closing), seconds: Math.round((clock.monotonicMs() - startMs) / 1000) };
      };
      const subscribe = (more) => client.subscribe({ ...optionsOf("orders"), ...more });
      const seen = await program({ client, cluster, sleep, timed, subscribe });
      const left = await other.subscribe({ ...optionsOf(), topic: undefined, topics: ["orders", "invoices"] });
      await sleep(1000);
      const texts = [];
      while (left.queuedMessages > 0) texts.push((await left.receive()).text());
      return [seen, texts.sort()];
    },
    options,
  );
  return result;
}

describe("a drain", () => {
  it("waits for the transaction of a loop during a long query", async () => {
    const seen = await play(async ({ client, sleep, timed, subscribe }) => {
      const consumer = await subscribe();
      let closing: unknown;
      for await (const message of consumer) {
        const transaction = await client.newTransaction();
        await consumer.acknowledge(message, { transaction });
        await client.send("invoices", "invoice", { transaction });
        closing = timed(client.close(DRAIN));
        await sleep(7000);
        await transaction.commit();
      }
      return closing;
    });
    expect(seen).toEqual([{ drained: true, seconds: 7 }, ["invoice"]]);
  });

  it("does not take a forgotten transaction for that of a loop that awaits the drain", async () => {
    const seen = await play(async ({ client, timed, subscribe }) => {
      const transaction = await client.newTransaction();
      await client.send("invoices", "invoice", { transaction });
      const consumer = await subscribe();
      for await (const message of consumer) {
        await consumer.acknowledge(message);
        return [await timed(client.close(DRAIN)), await codeOf(transaction.commit())];
      }
    });
    expect(seen).toEqual([[{ drained: false, seconds: 2 }, "AlreadyClosed"], []]);
  });

  it("ends although the application keeps beginning transactions, and cuts none off", async () => {
    const [[closed, codes, commits], texts] = await play(async ({ client, sleep, timed }) => {
      let commits = 0;
      const work = async (startMs) => {
        for (await sleep(startMs); ; commits++) {
          const transaction = await client.newTransaction();
          await client.send("invoices", "invoice", { transaction });
          await sleep(300);
          await transaction.commit();
        }
      };
      const working = [0, 150].map((startMs) => codeOf(work(startMs)));
      await sleep(1000);
      return [await timed(client.close(DRAIN)), await Promise.all(working), commits];
    });
    expect([closed, codes]).toEqual([{ drained: true, seconds: 1 }, ["AlreadyClosed", "AlreadyClosed"]]);
    expect(texts).toEqual([...Array(commits).fill("invoice"), "order"]);
  });

  it("keeps an idle reader open for a transaction", async () => {
    const seen = await play(async ({ client, sleep, timed }) => {
      const reader = await client.createReader({ topic: "orders", startMessageId: MessageId.earliest });
      const transaction = await client.newTransaction();
      const closing = timed(client.close(DRAIN));
      await sleep(1000);
      await client.send("invoices", `invoice of ${(await reader.readNext()).text()}`, { transaction });
      await transaction.commit();
      return closing;
    });
    expect(seen).toEqual([{ drained: true, seconds: 1 }, ["invoice of order", "order"]]);
  });

  it("waits for the loop of a non-durable subscription until it has acknowledged", async () => {
    const seen = await play(async ({ client, sleep, timed, subscribe }) => {
      const consumer = await subscribe({ subscription: "passing", subscriptionMode: "NonDurable" });
      for await (const message of consumer) {
        const closing = timed(client.close(DRAIN));
        await sleep(1000);
        await client.send("invoices", "invoice");
        await consumer.acknowledge(message);
        return await closing;
      }
    });
    expect(seen).toEqual([{ drained: true, seconds: 1 }, ["invoice", "order"]]);
  });

  it.each(["client", "consumer"])("of the %s lets no aborted handler commit its own transaction", async (closed) => {
    const seen = await play(async ({ client, sleep, subscribe }) => {
      const consumer = await subscribe();
      const events = [];
      void consumer.run(async (message, { signal }) => {
        const transaction = await client.newTransaction();
        await consumer.acknowledge(message, { transaction });
        void { client, consumer }[closed].close({ drain: true, timeoutMs: 100 });
        await Promise.race([sleep(1000), new Promise((resolve) => signal.addEventListener("abort", resolve))]);
        events.push(signal.aborted ? "aborted" : "finished", await codeOf(transaction.commit()));
      });
      await sleep(2000);
      return events;
    });
    expect(seen).toEqual(
      closed === "client" ? [["aborted", "AlreadyClosed"], ["order"]] : [["finished", "resolved"], []],
    );
  });
});

describe("a close without a drain", () => {
  it("lets a running handler begin a transaction and open a reader", async () => {
    const seen = await play(async ({ client, sleep, subscribe }) => {
      const consumer = await subscribe();
      let closing: unknown;
      await consumer.run(async (message) => {
        await sleep(10);
        closing = client.close();
        await sleep(100);
        const reader = await client.createReader({ topic: "orders", startMessageId: MessageId.earliest });
        const transaction = await client.newTransaction();
        await client.send("invoices", `invoice of ${(await reader.readNext()).text()}`, { transaction });
        await consumer.acknowledge(message, { transaction });
        await transaction.commit();
      });
      await closing;
      return codeOf(client.newTransaction());
    });
    expect(seen).toEqual(["AlreadyClosed", ["invoice of order"]]);
  });

  it("accepts the acknowledgement of a loop after a slow receipt", async () => {
    const seen = await play(async ({ client, cluster, timed, subscribe }) => {
      const consumer = await subscribe();
      cluster.faults.commands.delay("SEND_RECEIPT", 2000);
      let closing: unknown;
      for await (const message of consumer) {
        const sending = client.send("invoices", "invoice");
        closing = timed(client.close());
        await sending;
        await consumer.acknowledge(message);
      }
      return (await closing).seconds;
    });
    expect(seen).toEqual([2, ["invoice"]]);
  });
});
