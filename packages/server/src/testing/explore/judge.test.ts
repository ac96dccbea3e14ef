// Reaches the verdicts with small programs and one kind of disturbance.
import { expect, it } from "vitest";
import { BEHAVIOUR_NAMES, BEHAVIOURS } from "./behaviours.ts";
import { explore } from "./explore.ts";

const ORDERS = { topic: "orders", subscription: "s", type: "Shared" };

function exploring(test, behaviour, runs = 3) {
  const exclude = BEHAVIOUR_NAMES.filter((name) => name !== behaviour);
  const cluster = { network: "memory", bookies: 1 };
  return explore(test, { include: [behaviour], exclude, runs, cluster, timeoutMs: 30_000 }).catch((error) => error);
}

/** Sends an order, and ends when its handler has been called. */
async function order(t, topic = "orders") {
  const handled = Promise.withResolvers();
  void (await t.client.subscribe({ ...ORDERS, topic })).run(() => handled.resolve());
  await t.client.send(topic, "a");
  await handled.promise;
}

it.each([
  [
    "ends too early",
    "reconnection",
    (t) => order(t),
    /^The search is inconclusive: 1 of 1 .*\nIn 1 runs, the test ended before/,
  ],
  [
    "gives up itself",
    "timeout",
    async (t) => void (await t.client.send("orders", "a")),
    /^The search is inconclusive: 1 of 1 .*\nIn 1 runs, the test itself gave up/,
  ],
  ["sends nothing", "slow-send", async () => undefined, /^The search has disturbed nothing/],
  [
    "is red",
    "slow-send",
    () => Promise.reject(new Error("no\n table")),
    /^The test is simply red.*\nThe test's error: no table$/,
  ],
])("proves nothing with a test that %s", async (_, behaviour, test, message) => {
  expect(await exploring(test, behaviour)).toMatchObject({ events: [], message: expect.stringMatching(message) });
});

it("counts a disturbance after the last settle as late, and not against the search", async () => {
  const test = async (t) => {
    await order(t);
    await t.settle();
    await order(t, "replies");
  };
  const summary = await exploring(test, "reconnection", 4);
  expect(summary).toMatchObject({ runs: 4, inconclusive: 1 });
  expect(summary.occurred).toEqual({ reconnection: 1 });
  expect(`${summary}`).toMatch(/^No failure in 4 runs\..*\nIn 1 runs, the disturbance came after the last t\.settle/s);
});

it.each([
  ["failed-call", /^db\.bill\("a"\) failed (without an|after it had taken) effect\.$/],
  ["crash", /^The application crashed just (before|after) .*, and started again\.$/],
])("blames a %s if the application acknowledges before it stores", async (behaviour, event) => {
  const test = async (t, { launch }) => {
    const billed = [];
    await launch(async ({ client, durable }) => {
      const db = durable({ bill: (order) => void billed.push(order) }, "db");
      const messageListener = async (message, consumer) => {
        await consumer.acknowledge(message);
        try {
          db.bill(message.text());
        } catch {
          // The order is lost.
        }
      };
      await client.subscribe({ ...ORDERS, acknowledgmentGroupTimeMs: 0, messageListener });
    });
    await t.client.send("orders", "a");
    await t.settle();
    if (billed.length === 0) throw new Error("not billed");
  };
  const { behaviours, events, message, replay } = await exploring(test, behaviour, 10);
  expect([behaviours, events]).toEqual([[behaviour], [expect.stringMatching(event)]]);
  expect(message.split("\n")).toEqual([
    expect.stringMatching(/^Failed in run \d of 10\. One event is enough to cause it:$/),
    `  ${events[0]}`,
    expect.any(String),
    "The test's error: not billed",
    expect.stringContaining(`Replay: PULSEWIRE_REPLAY=${replay} npx vitest run -t "blames a ${behaviour} if`),
  ]);
  expect(replay[0]).toBe(BEHAVIOURS[behaviour].letter);
});
