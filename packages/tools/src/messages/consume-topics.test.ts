// Consumes from a scripted consumer, for each state in which the broker can stop delivering.
import { PulsarError } from "@pulsewire/client";
import { expect, it, vi } from "vitest";
import { subscribe, writeBacklog, writeReceived } from "./consume-topics.ts";
import { READER_NAME } from "./partition-reader.ts";

const idOf = (text) => ({ topic: text[0], ledgerId: 1, entryId: Number(text.slice(1)) });

/** The statistics of the subscription and its read position in each state. The topics end at the entry 2. */
const STATES = {
  delivered: [{ consumers: [{ consumerName: "other", blockedConsumerOnUnackedMsgs: true }] }, "1:3"],
  behind: [{ consumers: [] }, "1:2"],
  blocked: [{ consumers: [{ consumerName: READER_NAME, blockedConsumerOnUnackedMsgs: true }] }, "1:3"],
  "all blocked": [{ consumers: [], blockedSubscriptionOnUnackedMsgs: true }, "1:2"],
  unknown: [{ consumers: [] }, ""],
};

/**
 * Resolves with what a command writes, prints and throws, in order.
 * @param script The messages that arrive, such as `a1` for the entry 1 of the topic `a`, with `-` for a timeout.
 */
async function consumed(write, script, { state = "delivered", type = "Shared", skipped = 0, ends = "a2", limit = 99 }) {
  const [left, events, timeouts] = [script.split(" "), [], []];
  using _ = vi.spyOn(console, "error").mockImplementation((text) => events.push(`printed ${text}`));
  const consumer = {
    ...{ subscription: "s", queuedMessages: 0 },
    getLastMessageIds: async () => ends.split(" ").map(idOf),
    hasMessageAvailable: async () => left.length > 0,
    async receive({ timeoutMs } = {}) {
      const next = left.shift();
      timeouts.push(timeoutMs);
      if (next === undefined || next === "-")
        throw new PulsarError(next ? "Timeout" : "AlreadyClosed", "the script has ended");
      return { topic: next[0], messageId: idOf(next), text: next };
    },
  };
  const [s, readPosition] = STATES[state];
  const topics = {
    stats: async () => ({ subscriptions: { s } }),
    internalStats: async () => ({ cursors: { s: { readPosition } } }),
  };
  let written = 0;
  const output = {
    ...{ skipped, isEnded: false },
    async add({ text }) {
      await undefined;
      events.push(text);
      output.isEnded = ++written >= limit;
    },
  };
  const cluster = { admin: { topics }, hasAdmin: true, target: { flags: {} } };
  await write({ cluster, consumer, type, output, settle: async () => undefined }).catch(({ message }) =>
    events.push(`threw ${message}`),
  );
  return { events, timeouts };
}

const event = (pattern) => expect.stringMatching(pattern);
const HELD = "too many messages are unacknowledged. `pulsewire topics TOPIC` shows";
const REJECTED = "too many messages are unacknowledged. The filter has rejected 3 messages. Search without";
const LEFT = "Check --admin-url. The filter has left 3 messages unacknowledged";

it.each([
  ["a1 b1 c0 a2 a3 a4 b2 b3 a5", { ends: "a2 b2" }, ["a1", "b1", "a2", "b2"]],
  ["a0 a1 a2", { limit: 2 }, ["a0", "a1"]],
  ["a1 a2 -", {}, ["a1", "a2"]],
  ["a1 - a2 -", { state: "blocked" }, ["a1", "a2"]],
  ["a1 - - a2", {}, ["a1"]],
  ["a1 - - - a2 -", { state: "behind" }, ["a1", event("^printed Waiting"), "a2"]],
  ["- - a2", { state: "blocked" }, [event(`^threw .*${HELD}`)]],
  ["- - a2", { state: "all blocked", skipped: 3 }, [event(`^threw .*${REJECTED}`)]],
  ["- - a2", { state: "unknown" }, [event("^threw .*Check --admin-url$")]],
  ["- - a2", { state: "unknown", skipped: 3, type: "Failover" }, [event("^threw .*Check --admin-url$")]],
  ["- - a2", { state: "unknown", skipped: 3, type: "Key_Shared" }, [event(`^threw .*${LEFT}`)]],
])("writes the backlog of %s with %j", async (script, options, expected) => {
  expect((await consumed(writeBacklog, script, options)).events).toEqual(expected);
});

it.each([
  [{ skipped: 3 }, ["a1", "a9"]],
  [{ state: "behind", skipped: 3 }, ["a1", "a9"]],
  [{ state: "unknown" }, ["a1", "a9"]],
  [{ state: "unknown", skipped: 3 }, ["a1", event(`^printed .*${LEFT}`), "a9"]],
  [{ state: "blocked" }, ["a1", event(`^printed .*${HELD}`), "a9"]],
  [{ state: "blocked", skipped: 3 }, ["a1", event(`^threw .*${REJECTED}`)]],
])("follows a subscription, and reports a stall at most once, with %j", async (options, expected) => {
  expect((await consumed(writeReceived, "a1 - - a9", { ...options, limit: 2 })).events).toEqual(expected);
});

it("looks for a stall less and less often, and only in a shared subscription", async () => {
  const { timeouts } = await consumed(writeReceived, "- - - - - a1 a2", { limit: 2 });
  expect(timeouts).toEqual([2000, 4000, 8000, 16_000, 32_000, 32_000, 2000]);
  expect((await consumed(writeReceived, "a1", { limit: 1, type: "Failover" })).timeouts).toEqual([undefined]);
});

it.each([
  ["ConsumerBusy", "The subscription s has other consumers"],
  ["Timeout", "the original text"],
])("explains only the refusal that the user can avoid: %s", async (code, text) => {
  const client = { subscribe: () => Promise.reject(new PulsarError(code, "the original text")) };
  await expect(subscribe({ client }, { subscription: "s" })).rejects.toThrow(text);
});
