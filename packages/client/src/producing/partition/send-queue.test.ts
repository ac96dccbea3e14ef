import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { FailurePace } from "../../context/failure-pace.ts";
import { PulsarError } from "../../errors/errors.ts";
import { ChunkedEntry } from "./chunked-entry.ts";
import { PendingSend } from "./pending-send.ts";
import { SendQueue } from "./send-queue.ts";

const refused = new PulsarError("NotAllowed", "refused");

/** Starts a connected queue. `written` has the sequence ids on the wire, and `settled` the released entries. */
function start() {
  const clock = new ManualClock();
  const written = [];
  const settled = [];
  const results = {};
  const wire = {
    connection: { handshake: { protocolVersion: 21 }, owesPong: false },
    missingSchema: vi.fn(),
    write: (send) => written.push(...(send.chunks?.begin() ?? [send.sequenceId])),
    writeChunk: (chunk) => written.push(chunk),
  };
  const owner = {
    reconnect: vi.fn(),
    onSchemaMissing: vi.fn(),
    onSettled: (send, error) => settled.push([send.sequenceId, error === undefined]),
    rejectPending: (error) => queue.rejectAll(error),
  };
  const queue = new SendQueue({ clock, pace: new FailurePace(clock), topic: "t", sendTimeoutMs: 1000, wire }, owner);
  queue.connect();
  let index = 0;
  function add(sequenceId, fields = {}) {
    const send = new PendingSend(index++, 100 + sequenceId, "t", -1);
    Object.assign(send, { state: "ready", sequenceId, highestSequenceId: sequenceId, single: {} }, fields);
    send.next().then(
      ({ ledgerId, entryId }) => Object.assign(results, { [sequenceId]: `${ledgerId}:${entryId}` }),
      ({ code }) => Object.assign(results, { [sequenceId]: code }),
    );
    queue.push(send);
    queue.pump();
    return send;
  }
  const addChunked = (sequenceId) => add(sequenceId, { chunks: new ChunkedEntry(3, (i) => `chunk ${i}`) });
  const receipt = (sequenceId, ledgerId = 7) =>
    queue.onReceipt({ sequenceId, messageId: { ledgerId, entryId: sequenceId } });
  const outcomes = () => clock.advance(0).then(() => results);
  return { queue, wire, owner, written, settled, add, addChunked, receipt, outcomes };
}

describe("writing", () => {
  it("stops at an entry that is being prepared, and skips a dropped one", () => {
    const { queue, written, add } = start();
    const [slow, failed] = [add(0, { state: "preparing" }), add(1, { state: "preparing" })];
    add(2);
    queue.drop(failed, refused);
    expect(written).toEqual([]);
    slow.state = "ready";
    queue.pump();
    expect(written).toEqual([0, 2]);
  });

  it("stops at an entry whose schema the broker lacks", () => {
    const { queue, wire, owner, written, add } = start();
    wire.missingSchema.mockImplementation(({ sequenceId }) => (sequenceId === 1 ? "schema" : undefined));
    const [, typed] = [add(0), add(1), add(2)];
    expect([written, owner.onSchemaMissing.mock.lastCall]).toEqual([[0], [typed, "schema"]]);
    queue.drop(typed, refused);
    expect(written).toEqual([0, 2]);
  });

  it("sends the unconfirmed entries again on the next connection, and nothing before", () => {
    const { queue, written, add, receipt } = start();
    for (const id of [0, 1]) add(id, { head: new Uint8Array(10), payload: new Uint8Array(1) });
    receipt(0);
    queue.disconnect();
    add(2, { payload: new Uint8Array(500) });
    expect([written.splice(0), queue.writtenBytes]).toEqual([[0, 1], 11]);
    queue.connect();
    expect(written).toEqual([1, 2]);
  });

  it.each([
    ["rising", "rising", true],
    ["stored", "rising", true],
    ["stored", "stored", true],
    ["rising", "stored", false],
    ["rising", "uncertain", false],
    ["stored", "uncertain", false],
  ])("after a %s id, a %s one needs no receipt first: %s", (first, second, follows) => {
    const { queue, written, add, receipt } = start();
    add(0, { order: first });
    queue.drop(add(1, { state: "preparing" }), refused);
    add(2, { order: second });
    expect(written).toEqual(follows ? [0, 2] : [0]);
    receipt(0);
    expect(written).toEqual([0, 2]);
  });
});

describe("answers", () => {
  it("settle each entry once, and a batch by either of its ids", async () => {
    const { queue, owner, settled, add, receipt, outcomes } = start();
    const [, batch] = [add(0), add(1, { highestSequenceId: 3 }), add(4, { highestSequenceId: 5 }), add(6), add(7)];
    queue.reject(3, refused);
    queue.reject(4, refused);
    queue.reject(3, refused);
    queue.drop(batch, refused);
    for (const id of [0, 0, 6]) receipt(id);
    queue.onReceipt({ sequenceId: 7 });
    expect(await outcomes()).toEqual({ 0: "7:0", 1: "NotAllowed", 4: "NotAllowed", 6: "7:6", 7: "-1:-1" });
    expect(settled.join(" ")).toBe("1,false 4,false 0,true 6,true 7,true");
    expect(owner.reconnect).not.toHaveBeenCalled();
  });

  it.each([
    ["rising", 1],
    ["uncertain", 0],
  ])("settle nothing before its turn: the receipt of a second, %s id ends %d connections", async (order, count) => {
    const { owner, add, receipt, outcomes } = start();
    add(0);
    add(1, { order });
    receipt(1);
    expect([owner.reconnect.mock.calls.length, await outcomes()]).toEqual([count, {}]);
  });

  it("reject each of many entries, also those that wait for the event loop", async () => {
    const { queue, add, outcomes } = start();
    for (let id = 0; id < 20; id++) queue.drop(add(id), refused);
    expect(Object.values(await outcomes())).toEqual(Array(20).fill("NotAllowed"));
  });

  it("release a flush when all earlier entries have ended in any way", async () => {
    const { queue, add, receipt, outcomes } = start();
    const ended = [];
    const flush = (name) => queue.barrier().then(() => ended.push(name));
    flush("empty");
    add(0);
    flush("a");
    add(1);
    add(2);
    flush("b");
    add(3);
    flush("c");
    queue.reject(2, new PulsarError("NotAllowed", "first"));
    queue.reject(1, refused);
    await outcomes();
    expect(ended).toEqual(["empty"]);
    receipt(0);
    await outcomes();
    expect(ended).toEqual(["empty", "a", "b"]);
    queue.rejectAll(refused);
    await outcomes();
    expect(ended.at(-1)).toBe("c");
  });
});

describe("a chunked message", () => {
  it("sends its last chunk, and later entries, only after the receipts of the other chunks", async () => {
    const { written, add, addChunked, receipt, outcomes } = start();
    addChunked(0);
    add(1);
    receipt(0);
    expect(written.splice(0)).toEqual(["chunk 0", "chunk 1"]);
    receipt(0, 0);
    expect([written, await outcomes()]).toEqual([["chunk 2", 1], {}]);
    receipt(0);
    expect(await outcomes()).toEqual({ 0: "7:0" });
  });

  it.each([
    [21, [7, -1], "Unsupported"],
    [21, [7, 7, -1], "-1:0"],
    [19, [7, 7, -1], "Unsupported"],
  ])("with protocol %d and receipts from the ledgers %j ends as %s", async (protocolVersion, ledgers, outcome) => {
    const { wire, addChunked, receipt, outcomes } = start();
    wire.connection.handshake = { protocolVersion };
    addChunked(0);
    for (const ledgerId of ledgers) receipt(0, ledgerId);
    expect(await outcomes()).toEqual({ 0: outcome });
  });

  it.each([
    [4, ["chunk 0", "chunk 1"]],
    [5, ["chunk 2", 6]],
  ])("continues on a topic that has stored the id %d with %j", (lastStored, chunks) => {
    const { queue, written, add, addChunked, receipt } = start();
    addChunked(5);
    add(6);
    receipt(5);
    receipt(5);
    written.length = 0;
    queue.restartChunks(lastStored);
    queue.connect();
    expect(written).toEqual(chunks);
  });

  it("is sent again only after the answers to all its rejected chunks", () => {
    const { queue, written, add, addChunked } = start();
    addChunked(0);
    queue.reject(0, refused);
    add(0, { order: "uncertain" });
    expect(written).toEqual(["chunk 0", "chunk 1"]);
    queue.reject(0, refused);
    expect(written.slice(2)).toEqual([0]);
  });
});

describe("after lost answers", () => {
  it("settles only the written entries that the topic has", async () => {
    const { queue, written, settled, add, outcomes } = start();
    add(0, { highestSequenceId: 1 });
    add(2, { highestSequenceId: 3 });
    add(4);
    queue.drop(add(5), refused);
    queue.disconnect();
    add(6);
    expect([queue.inLimbo, queue.mayRepeat]).toEqual([false, false]);
    queue.lostAnswers();
    expect([queue.inLimbo, queue.mayRepeat]).toEqual([true, true]);
    queue.confirm(new Map([1, 2, 5, 6].map((id) => [id, { ledgerId: 9, entryId: id }])));
    expect(await outcomes()).toEqual({ 0: "9:1", 2: "9:2", 5: "NotAllowed" });
    expect(settled.join(" ")).toBe("5,false 0,true 2,true");
    written.length = 0;
    queue.connect();
    expect(written).toEqual([4, 6]);
  });

  it("does not take one stored chunk for a whole message", async () => {
    const { queue, addChunked, outcomes } = start();
    addChunked(0);
    queue.lostAnswers();
    queue.confirm(new Map([[0, { ledgerId: 9, entryId: 0 }]]));
    expect([queue.inLimbo, queue.mayRepeat, await outcomes()]).toEqual([false, true, {}]);
  });

  it.each([
    [1, [2, 3, 4, 4]],
    [2, [3, 4, 5, 5]],
    [10, [11, 12, 13, 13]],
  ])("moves the ids above %d, to %j", (taken, ids) => {
    const { queue, add } = start();
    expect(queue.renumber(taken)).toBe(taken);
    const sends = [add(2, { highestSequenceId: 3 }), add(4)];
    expect(queue.renumber(taken)).toBe(ids[3]);
    expect(sends.flatMap((send) => [send.sequenceId, send.highestSequenceId])).toEqual(ids);
  });

  it("can reject only the entries of transactions", async () => {
    const { queue, add, outcomes } = start();
    const transaction = { [Symbol.for("pulsewire.CoordinatedTransaction")]: true, join: () => undefined };
    for (const [id, first] of [{ transaction }, { transaction }, {}, undefined].entries()) add(id, { first });
    queue.rejectTransactions(refused);
    expect(await outcomes()).toEqual({ 0: "NotAllowed", 1: "NotAllowed" });
  });
});

describe("the time limit", () => {
  it("counts from the oldest entry that is still pending", () => {
    const { queue, add } = start();
    expect([queue.oldestMs, queue.firstCreatedMs]).toEqual([Number.POSITIVE_INFINITY, undefined]);
    const [, earliest] = [add(0, { sinceMs: 30 }), add(1, { sinceMs: 10 }), add(2, { sinceMs: 20 })];
    queue.drop(earliest, refused);
    expect([queue.oldestMs, queue.firstCreatedMs]).toEqual([20, 100]);
  });

  it.each([
    [undefined, "Timeout"],
    ["ConnectionClosed", "Timeout"],
    ["ProducerBlockedQuotaExceededException", "ProducerBlockedQuotaExceededException"],
  ])("with the connection error %s rejects all entries once with %s", async (code, outcome) => {
    const { queue, owner, settled, add, outcomes } = start();
    owner.connectionError = code && new PulsarError(code, "no connection");
    add(0);
    queue.drop(add(1), refused);
    add(2, { state: "preparing" });
    queue.expire();
    queue.expire();
    expect([await outcomes(), settled.length]).toEqual([{ 0: outcome, 1: "NotAllowed", 2: outcome }, 3]);
    expect(owner.reconnect).not.toHaveBeenCalled();
  });

  /** Lets a written entry and an unwritten one time out, and adds the application's resend of the first. */
  function resending() {
    const started = start();
    started.add(0);
    started.add(1, { state: "preparing" });
    started.queue.expire();
    started.written.length = 0;
    started.add(0, { order: "uncertain" });
    return started;
  }

  it("holds back no new message for a late answer", () => {
    const { queue, written, add } = start();
    add(0);
    queue.expire();
    add(1);
    expect(written).toEqual([0, 1]);
  });

  it.each([
    ["the late receipt", ({ receipt }) => receipt(0)],
    ["a new connection", ({ queue }) => queue.connect()],
  ])("holds back a resend until %s", (_, release) => {
    const started = resending();
    expect(started.written).toEqual([]);
    release(started);
    expect([started.written, started.settled.length]).toEqual([[0], 2]);
  });

  it.each([
    ["the answers are lost", 1, () => undefined],
    ["the broker has not read the messages yet", 0, ({ wire }) => Object.assign(wire.connection, { owesPong: true })],
    ["there is no connection", 0, ({ queue }) => queue.disconnect()],
    ["the resend was written", 0, ({ receipt }) => receipt(0)],
  ])("of a resend, if %s, replaces %d connections", (_, count, arrange) => {
    const started = resending();
    arrange(started);
    started.queue.expire();
    expect(started.owner.reconnect).toHaveBeenCalledTimes(count);
  });
});
