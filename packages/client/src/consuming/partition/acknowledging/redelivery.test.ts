import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { Redelivery } from "./redelivery.ts";

const at = (entryId) => ({ ledgerId: 1, entryId });
const chunked = (...ids) => ({ ...at(ids.at(-1)), chunks: ids.map(at) });

/** Starts with the entries 0 and 1 in the receiver queue. `steps` has all that the other parts are asked to do. */
function start(options = {}, topic = "t") {
  const clock = new ManualClock();
  const steps = [];
  const step = (name) => (detail) =>
    void steps.push(detail === undefined ? name : `${name} ${detail.entryId ?? detail}`);
  let queued = [at(0), at(1)];
  const discard = (isPicked) => {
    const count = queued.length;
    queued = queued.filter((entry) => !isPicked({ entry }));
    return count - queued.length;
  };
  const send = ({ body }) =>
    steps.push(`request ${body.messageIds?.map(({ entryId }) => entryId) ?? `all in epoch ${body.consumerEpoch}`}`);
  const wire = { connection: { send } };
  const redelivery = new Redelivery(
    {
      topic,
      options: { type: "Shared", durable: true, ackTimeoutMs: 0, negativeAckRedeliveryDelayMs: 100, ...options },
      context: { runtime: { clock } },
      consumer: { messages: { discard }, dropReceived: () => discard(() => true), demand: step("demand") },
    },
    {
      wire,
      acks: { flush: step("flush"), onReturned: step("returned") },
      permits: { onReleased: step("permits"), pause: () => steps.push("pause"), resume: () => steps.push("resume") },
    },
  );
  const requests = () => steps.splice(0).filter((one) => one.startsWith("request"));
  return { redelivery, clock, wire, steps, requests };
}

describe("a request", () => {
  it("follows the pending acknowledgements, names each chunk once, and frees the permits of queued entries", () => {
    const { redelivery, steps } = start();
    redelivery.request([at(1), chunked(4, 6), at(4)]);
    expect(steps).toEqual(["flush", "returned 1", "returned 6", "returned 4", "request 1,4,6", "permits 1"]);
  });

  it.each([
    [1000, [1000]],
    [2001, [1000, 1000, 1]],
  ])("for %d entries is split into %j", (length, sizes) => {
    const { redelivery, requests } = start();
    redelivery.request(Array.from({ length }, (_, entryId) => at(entryId)));
    expect(requests().map((request) => request.split(",").length)).toEqual(sizes);
  });

  it("for everything starts a new epoch, except on a Shared subscription", () => {
    const [shared, failover] = [start(), start({ type: "Failover" })];
    shared.redelivery.all();
    failover.redelivery.request([at(1)]);
    expect(shared.steps).toEqual(["flush", "returned", "request all in epoch undefined", "permits 2"]);
    expect(failover.steps).toEqual(["flush", "returned", "request all in epoch 1", "permits 2"]);
    expect([shared.redelivery.epoch, failover.redelivery.epoch]).toEqual([0, 1]);
  });

  it.each(["Shared", "Exclusive"])("on %s is left out without entries, storage or a connection", (type) => {
    const [empty, transient, away] = [start({ type }), start({ type }, "non-persistent://a/b/c"), start({ type })];
    empty.redelivery.request([]);
    transient.redelivery.request([at(0)]);
    transient.redelivery.all();
    away.wire.connection = undefined;
    away.redelivery.request([at(0)]);
    expect([empty.steps, transient.steps, away.steps.filter((step) => step.startsWith("permits"))]).toEqual([
      [],
      [],
      [],
    ]);
  });
});

describe("entries that have become no message", () => {
  it("are requested after the delay, unless they arrive, are cancelled or are requested before", async () => {
    const { redelivery, clock, requests } = start();
    redelivery.chunks([2, 3, 4, 5, 6, 7].map(at), "later");
    redelivery.onDelivered(at(2));
    redelivery.onDelivered(chunked(3, 9));
    redelivery.cancel([at(4)]);
    redelivery.chunks([at(5)], "now");
    await clock.advance(99);
    expect(requests()).toEqual(["request 5"]);
    await clock.advance(1);
    expect(requests()).toEqual(["request 6,7"]);
    redelivery.chunks([at(2)], "later");
    redelivery.clear();
    await clock.advance(1000);
    expect(requests()).toEqual([]);
  });

  it.each([
    [0, []],
    [500, ["request 2,3"]],
  ])("and cannot be read, lead after an ack timeout of %d to %j", async (ackTimeoutMs, expected) => {
    const { redelivery, clock, requests } = start({ ackTimeoutMs });
    redelivery.chunks([at(2)], "later");
    redelivery.onUnreadable(chunked(2, 3), 0);
    await clock.advance(499);
    expect(requests()).toEqual([]);
    await clock.advance(1);
    expect(requests()).toEqual(expected);
  });
});

describe("an arriving entry", () => {
  const surplus = (redelivery, ...epochs) =>
    epochs.map((consumerEpoch) => redelivery.isSurplus({ messageId: at(0), consumerEpoch }));

  it("is dropped if it is from an earlier epoch, or a repetition that nothing has asked for", () => {
    const { redelivery } = start({ type: "Exclusive" });
    redelivery.all();
    redelivery.clear();
    expect(surplus(redelivery, 0, 1, 1, undefined)).toEqual([true, false, true, false]);
    redelivery.followsAborts = true;
    expect(surplus(redelivery, 1)).toEqual([false]);
  });

  it.each([
    [{ type: "Shared" }, "t"],
    [{ type: "Exclusive", durable: false }, "t"],
    [{ type: "Exclusive" }, "non-persistent://a/b/c"],
  ])("can repeat with %j on %s", (options, topic) => {
    const { redelivery } = start(options, topic);
    redelivery.clear();
    expect(surplus(redelivery, 0, 0)).toEqual([false, false]);
  });

  it("is dropped from a suspension until the rewind, which requests everything once", () => {
    const { redelivery, steps } = start({ type: "Exclusive" });
    redelivery.suspend();
    redelivery.suspend();
    redelivery.request([at(0)]);
    expect([steps.splice(0), surplus(redelivery, 0)]).toEqual([["pause", "permits 2"], [true]]);
    redelivery.rewind();
    redelivery.rewind();
    expect(steps).toEqual(["flush", "returned", "request all in epoch 1", "permits 0", "resume", "demand"]);
    expect(surplus(redelivery, 1)).toEqual([false]);
  });
});
