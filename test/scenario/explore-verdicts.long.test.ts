// What a search must have tried before it passes.

import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import { deferred } from "@pulsewire/runtime";
import { explore, startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { failureOf } from "../explore/failure.ts";

const ORDERS = { topic: "orders", subscription: "s", type: "Shared" } as const;
const PATIENT = { timeoutMs: 30_000 } as const;

async function order(t) {
  await t.client.send("orders", "a");
  await t.settle();
}

it("fails if the application runs on another cluster", async () => {
  await using other = await startTestCluster();
  const failure = await failureOf(explore(() => order(other), PATIENT));
  expect(failure).toMatchObject({ events: [], message: expect.stringMatching(/disturbed nothing.*t\.serviceUrl/) });
});

it("warns if the options spare every message", async () => {
  const warn = vi.spyOn(console, "warn");
  onTestFinished(() => warn.mockRestore());
  await explore(order, { ...PATIENT, ignore: ["orders"] });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("disturbed nothing"));
});

it.each(["crash", "failed-call"] as const)("fails if an included %s can never happen", async (name) => {
  const { message } = await failureOf(explore(order, { ...PATIENT, include: [name], runs: 4 }));
  expect(message).toContain(`asks for ${name}, which could never happen. Start the application with launch`);
});

/** A test of an application that must pass each order on. */
const forwarding =
  (forward) =>
  async (t, { launch }) => {
    await t.admin.subscriptions.create("out", "kept");
    await launch(async ({ client }) => void (await client.subscribe(ORDERS)).run(() => forward(client, t)));
    await order(t);
    expect(await t.messages("out")).not.toEqual([]);
  };

describe("a send that times out", () => {
  const options = { ...PATIENT, include: ["timeout"], runs: 25 } as const;

  it("is lost if the application ignores the error", async () => {
    const test = forwarding((client) => client.send("out", "b").catch(() => undefined));
    const { events } = await failureOf(explore(test, options));
    expect(events).toEqual(['"b" on out was not stored, and its send timed out.']);
  });

  it("arrives if the handler fails", async () => {
    const test = forwarding((client) => client.send("out", "b"));
    const { occurred, inconclusive } = await explore(test, options);
    expect(occurred.timeout).toBeGreaterThanOrEqual(2);
    // These are the two timeouts of the test's own send.
    expect(inconclusive).toBeGreaterThanOrEqual(2);
  });
});

describe("a client that is created later with the URL", () => {
  it("crashes with the application whose handler has created it", async () => {
    const test = forwarding((_, { serviceUrl }) => void new PulsarClient({ serviceUrl }).send("out", "b"));
    expect((await failureOf(explore(test, { ...PATIENT, include: ["crash"] }))).behaviours).toEqual(["crash"]);
  });

  it("belongs to the receiver of a message, and not to its sender", async () => {
    const test = async (t, { launch }) => {
      const found = {};
      const listen = (client, topic, next) =>
        client.subscribe({
          ...ORDERS,
          topic,
          messageListener: async (message, consumer) => {
            found[topic] = new PulsarClient({ serviceUrl: t.serviceUrl }).runtime.clock === client.runtime.clock;
            await client.send(next, "x");
            await consumer.acknowledge(message);
          },
        });
      await launch(({ client }) => listen(client, "orders", "second"));
      await launch(({ client }) => listen(client, "second", "test"));
      await listen(t.client, "test", "end");
      await order(t);
      expect(found).toEqual({ orders: true, second: true, test: true });
    };
    expect((await explore(test, { ...PATIENT, runs: 6 })).runs).toBe(6);
  });
});

it.each([true, false])("judges a test that settles and then asks for the result (right: %s)", async (isRight) => {
  const test = async (t) => {
    let count = 0;
    void (await t.client.subscribe(ORDERS)).run(() => {
      count = isRight ? 1 : count + 1;
    });
    void (await t.client.subscribe({ ...ORDERS, topic: "requests" })).run(() => t.client.send("replies", `${count}`));
    await order(t);
    const replies = await t.client.subscribe({ ...ORDERS, topic: "replies" });
    const reply = new Promise((resolve) => void replies.run((message) => resolve(message.text())));
    await t.client.send("requests", "count");
    expect(await reply).toBe("1");
  };
  const text = await explore(test, { ...PATIENT, runs: 30 }).then(String, String);
  expect(text).toMatch(isRight ? /^No failure.*came after the last t\.settle/s : /"a" on orders was/);
});

it("ends a run whose virtual timers spin, and names its traffic", async () => {
  const test = (t) => {
    const { clock } = t.clientOptions.runtime;
    const spin = () => clock.setTimer(0, spin);
    spin();
    return (async () => {
      for (;;) await t.client.send("orders", "a");
    })();
  };
  expect((await failureOf(explore(test, { timeoutMs: 500 }))).message).toMatch(
    /did not end within 10000 ms.* \d+ virtual timers expired, and orders had \d+ sends/,
  );
});

it("does not accuse an application whose retry begins just as the test gives up", async () => {
  const test = async (t, { launch }) => {
    const stored = new Set();
    let hasFailed = false;
    const { promise: waited, resolve: giveUp } = deferred<void>();
    await launch(async ({ client, durable }) => {
      const table = durable({ put: async (key) => void stored.add(key) }, "table");
      void (await client.subscribe(ORDERS)).run(async (message) => {
        if (hasFailed) {
          giveUp();
          await sleep(20);
        }
        hasFailed = true;
        await table.put(message.text());
        giveUp();
      });
    });
    await t.client.send("orders", "a");
    await waited;
    expect(stored.size).toBe(1);
    await t.settle();
  };
  const { inconclusive } = await explore(test, { ...PATIENT, include: ["failed-call"], runs: 15 });
  expect(inconclusive).toBeGreaterThan(0);
});
