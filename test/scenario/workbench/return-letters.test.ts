// Where the console and `pulsewire dead-letters` send the copies of letters.
import { startTestCluster } from "@pulsewire/server/testing";
import { sourceOf } from "@pulsewire/workbench/letters/letter";
import { returnLetters } from "@pulsewire/workbench/letters/return-letters";
import { stretchesOf } from "@pulsewire/workbench/letters/stretches";
import { findWaitingCopies } from "@pulsewire/workbench/letters/waiting-copies";
import { expect, it } from "vitest";

const full = (name) => `persistent://public/default/${name}`;
const NO_TIME_LIMIT = { setTimer: () => ({ cancel: () => undefined }) };

/** Starts a cluster with the dead-letter topic `letters`. */
async function start() {
  const t = await startTestCluster({ clock: "virtual", network: "memory" });
  await t.admin.subscriptions.create("letters", "keeper");
  const cluster = { admin: t.admin, client: async () => t.client };
  const open = () => stretchesOf(cluster, [full("letters")]);
  return {
    t,
    cluster,
    open,
    addLetter(text, topic, subscription) {
      const properties = { REAL_TOPIC: full(topic), REAL_SUBSCRIPTION: subscription, ORIGIN_MESSAGE_ID: "1:2:-1" };
      return t.client.send("letters", text, { properties });
    },
    async returnAll() {
      const stretches = await open();
      await returnLetters(cluster, { clock: NO_TIME_LIMIT, stretches, addressing: sourceOf, isWanted: () => true });
    },
    texts: async (topic) => (await t.messages(topic)).map((message) => message.text()),
    [Symbol.asyncDispose]: () => t[Symbol.asyncDispose](),
  };
}

it("returns each letter of a shared dead-letter topic to its own topic and subscription", async () => {
  await using s = await start();
  const failures = [
    ["orders", "billing", ["a", "d"]],
    ["orders", "audit", ["b"]],
    ["mails", "billing", ["c"]],
  ];
  for (const [topic, subscription, texts] of failures) {
    await s.t.admin.subscriptions.create(`${topic}-${subscription}-RETRY`, subscription);
    for (const text of texts) await s.addLetter(text, topic, subscription);
  }
  await s.returnAll();
  for (const [topic, subscription, texts] of failures) {
    expect(await s.texts(`${topic}-${subscription}-RETRY`)).toEqual(texts);
  }
  expect(await s.open()).toEqual([]);
});

it("counts the waiting copies of each subscription that shares a retry topic", async () => {
  await using s = await start();
  const also = ["billing", "audit"].map((subscription) => ({ topic: full("retries"), subscription }));
  for (const { topic, subscription } of also) await s.t.admin.subscriptions.create(topic, subscription);
  for (const subscription of ["billing", "audit", "billing"]) {
    const origin = { REAL_TOPIC: full("orders"), REAL_SUBSCRIPTION: subscription, ORIGIN_MESSAGE_ID: "1:2:-1" };
    await s.t.client.send("retries", "a", { properties: { ...origin, RETURNED_LETTER: "3:4" } });
  }
  expect(await findWaitingCopies(s.cluster, [], { also })).toMatchObject([
    { subscription: "billing", groups: [{ letters: 2 }] },
    { subscription: "audit", groups: [{ letters: 1 }] },
  ]);
});
