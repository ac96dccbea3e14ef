import { createSeededRandom } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { LedgerList } from "../ledger-list.ts";
import { AckState } from "./ack-state.ts";

const at = (ledgerId, entryId) => ({ ledgerId, entryId });
const left = (bits) => [{ low: bits, high: 0 }];
const NOTHING = { completed: false, messages: 0 };

/** Returns the state of a new cursor in the ledgers 1, 3 and 4, which have four entries each. */
function stateOf(settings = {}, record = { markDeleted: at(1, -1), acked: [], partial: [] }) {
  const list = new LedgerList();
  for (const ledgerId of [1, 3, 4]) list.append({ ledgerId, entries: 4, sizeBytes: 0 });
  const state = new AckState(list, record.markDeleted, { batchAcks: "stored", combinesBatchAcks: true, ...settings });
  state.restore(record);
  return { list, state };
}

it("the acknowledgements of a cursor behave like a list of the unacknowledged messages of each entry", () => {
  const positions = [1, 3, 4].flatMap((ledgerId) => [0, 1, 2, 3].map((entryId) => at(ledgerId, entryId)));
  const random = createSeededRandom(1);
  const count = (bits) => bits.toString(2).replaceAll("0", "").length;
  for (let run = 0; run < 25; run++) {
    let { state } = stateOf();
    const model = positions.map(() => 0b111);
    for (let step = 0; step < 16; step++) {
      const i = random.integer(positions.length);
      const kind = random.integer(12);
      const bits = random.integer(2) * (1 + random.integer(6));
      const ackSet = bits === 0 ? undefined : left(bits);
      if (kind === 0) {
        state.acknowledgeUpTo(positions[i], ackSet, 3);
        model.fill(0, 0, i)[i] &= bits;
      } else if (kind === 1) {
        state.reset(positions[i]);
        model.fill(0b111).fill(0, 0, i + 1);
      } else if (kind === 2) ({ state } = stateOf({}, state.record(99)));
      else {
        const outcome = { completed: model[i] !== 0 && (model[i] & bits) === 0, messages: count(model[i] & ~bits) };
        expect(state.acknowledge(positions[i], ackSet, 3)).toEqual(outcome);
        model[i] &= bits;
      }
      const first = [...model, 1].findIndex((unacked) => unacked !== 0);
      const found = positions.map((p) => state.ackSetOf(p)?.[0].low ?? (state.has(p.ledgerId, p.entryId) ? 0 : 0b111));
      expect(JSON.stringify([found, state.markDeleted, state.backlogEntries])).toBe(
        JSON.stringify([model, positions[first - 1] ?? at(1, -1), model.filter((unacked) => unacked !== 0).length]),
      );
    }
  }
});

it("the next unacknowledged entry is after the mark-delete position and the ranges", () => {
  const { state } = stateOf();
  state.acknowledgeUpTo(at(3, 1));
  state.acknowledge(at(4, 2));
  const next = [at(3, 0), at(3, 1), at(3, 3), at(4, 0), at(4, 2)].map((p) => state.nextUnacked(p.ledgerId, p.entryId));
  expect(next).toEqual([2, 2, 3, 0, 3]);
});

it("an empty ack set acknowledges the whole entry", () => {
  const { state } = stateOf({ batchAcks: "ignored" });
  state.acknowledgeUpTo(at(1, 1), []);
  expect(state.acknowledge(at(1, 2), [])).toEqual({ completed: true, messages: 1 });
  expect(state.markDeleted).toEqual(at(1, 2));
});

it.each([
  [at(1, 4), at(1, 3)],
  [at(2, 9), at(2, 9)],
  [at(4, 3), at(4, 3)],
  [at(4, 4), at(1, -1)],
])("a cumulative acknowledgement of %j moves the mark-delete position to %j", (position, markDeleted) => {
  const { state } = stateOf();
  state.acknowledgeUpTo(position);
  expect(state.markDeleted).toEqual(markDeleted);
});

it("a cursor leaves a deleted ledger, and only that", () => {
  const { list, state } = stateOf();
  state.acknowledge(at(1, 2));
  state.acknowledge(at(3, 0));
  state.leaveDeletedLedgers();
  expect(state.markDeleted).toEqual(at(1, -1));
  list.remove(new Set([1]));
  state.leaveDeletedLedgers();
  expect([state.markDeleted, state.ranges]).toEqual([at(3, 0), []]);
  list.remove(new Set([3, 4]));
  state.leaveDeletedLedgers();
  expect(state.markDeleted).toEqual(at(3, 0));
});

it.each([
  [[0, 0], at(3, 1), [0]],
  [[0, 0, 2, 3], at(3, 3), [0]],
])("a restored state with the ranges %j drops what its mark-delete position covers", (runs, markDeleted, entryIds) => {
  const partial = [at(1, 0), at(3, runs.at(-1)), at(4, 0)].map((position) => ({ ...position, words: [1, 0] }));
  const { state } = stateOf({}, { markDeleted: at(3, 1), acked: [{ ledgerId: 3, runs }], partial });
  expect(state.record(99)).toEqual({
    markDeleted,
    acked: [],
    partial: entryIds.map((id) => ({ ...at(4, id), words: [1, 0] })),
  });
});

describe("a part of a batch", () => {
  it.each([
    ["stored", undefined, true, true],
    ["until closed", undefined, true, false],
    ["until closed", "stored", true, true],
    ["ignored", undefined, false, false],
    ["ignored", "until closed", true, false],
    ["ignored", "stored", true, true],
  ])("with batchAcks %s and the wish %s is remembered: %s, and stored: %s", (batchAcks, kept, remembered, stored) => {
    let { state } = stateOf({ batchAcks });
    expect(state.acknowledge(at(1, 1), left(0b10), 2, kept)).toEqual({ ...NOTHING, messages: remembered ? 1 : 0 });
    expect(state.ackSetOf(at(1, 1))).toEqual(remembered ? left(0b10) : undefined);
    for (let restart = 0; restart < 2; restart++) ({ state } = stateOf({ batchAcks }, state.record(99)));
    expect(state.ackSetOf(at(1, 1))).toEqual(stored ? left(0b10) : undefined);
  });

  it.each(["acknowledge", "acknowledgeUpTo", "reset"])("that is stored on request is dropped by %s", (method) => {
    const { state } = stateOf({ batchAcks: "ignored" });
    state.acknowledge(at(1, 1), left(0b10), 2, "stored");
    state[method](at(1, 1));
    expect(state.record(99).partial).toEqual([]);
  });

  it("completes its batch only once the cursor combines the parts", () => {
    const { state } = stateOf({ combinesBatchAcks: false });
    state.acknowledge(at(1, 0), left(0b10), 2);
    expect(state.hasAllParts(at(1, 0))).toBe(false);
    expect(state.acknowledge(at(1, 0), left(0b01), 2)).toEqual({ completed: false, messages: 1 });
    expect([state.hasAllParts(at(1, 0)), state.has(1, 0)]).toEqual([true, false]);
    expect(stateOf({ combinesBatchAcks: false }, state.record(99)).state.has(1, 0)).toBe(false);
    expect(stateOf({}, state.record(99)).state.markDeleted).toEqual(at(1, 0));
  });
});

it("the limit of a record applies between ledgers only on request", () => {
  const { list, state } = stateOf();
  list.grow(list.last, 0, 2_002);
  for (let i = 0; i <= 1_000; i++) state.acknowledge(at(4, 2 * i));
  expect([state.record(1), state.record(1, true)].map(({ acked }) => acked[0].runs.length / 2)).toEqual([1, 1_001]);
});
