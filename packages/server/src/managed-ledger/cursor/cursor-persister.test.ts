import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { ManagedLedgerError } from "../managed-ledger-error.ts";
import { CursorPersister } from "./cursor-persister.ts";
import { SharedTimers } from "./shared-timers.ts";

const IDLE_MS = 600_000;
const FENCED = new ManagedLedgerError("Fenced", "taken over");
const FAILED = new ManagedLedgerError("MetadataUnavailable", "no response");

/** Creates a persister for a state that is the number of changes. `saves` lists each write as `state@time`. */
function setUp(cursorFlushMs = 0, clock = new ManualClock()) {
  let state = 0;
  const saves = [];
  const result = vi.fn();
  const store = {
    isInherited: false,
    hasHistory: false,
    async save(record, ledger) {
      saves.push(`${record}@${clock.monotonicMs()}${ledger === undefined ? "" : ` ${ledger}`}`);
      await result();
    },
    moveToMetadata: vi.fn(),
    delete: vi.fn(),
  };
  const onFenced = vi.fn();
  const pacing = () => ({ cursorPersistIntervalMs: 100, cursorFlushMs });
  const persister = new CursorPersister({
    clock,
    timers: new SharedTimers(clock),
    store,
    pacing,
    record: () => state,
    onFenced,
  });
  const change = (thenMs = 0) => {
    state++;
    persister.changed();
    return clock.advance(thenMs);
  };
  return { clock, store, saves, result, onFenced, persister, change };
}

describe("a cursor's persister", () => {
  it.each([
    [0, [10, 10, 500, 500], ["1@0", "3@100", "4@520"]],
    [50, [10, 500], ["1@0", "2@100"]],
    [300, [10, 89, 500], ["1@0", "3@300"]],
    [300, [10, 90, 500], ["1@0", "3@100"]],
    [300, [100, 500], ["1@0", "2@100"]],
  ])("with cursorFlushMs %d and the pauses %j after changes writes %j", async (cursorFlushMs, pauses, expected) => {
    const { clock, saves, change } = setUp(cursorFlushMs);
    for (const ms of pauses) await change(ms);
    expect([saves, clock.pendingTimers]).toEqual([expected, 0]);
  });

  it("flushes at once, and only a state that has changed or is inherited", async () => {
    const { clock, store, saves, persister, change } = setUp();
    await persister.flush();
    await change(10);
    await change();
    await persister.flush();
    await clock.advance(200);
    store.isInherited = true;
    await persister.flush();
    expect(saves).toEqual(["1@0", "2@10", "2@210"]);
  });

  it("writes one state at a time, and stores a change that is made during a write", async () => {
    const { clock, saves, result, change } = setUp();
    const write = Promise.withResolvers();
    result.mockReturnValueOnce(write.promise);
    await change();
    await change(150);
    write.resolve();
    await clock.settle();
    expect(saves).toEqual(["1@0", "2@150"]);
  });

  it("retries a failed write after each interval", async () => {
    const { saves, result, change, onFenced } = setUp();
    result.mockRejectedValueOnce(FAILED).mockRejectedValueOnce(new Error("unexpected"));
    await change(1_000);
    expect(saves).toEqual(["1@0", "1@100", "1@200"]);
    expect(onFenced).not.toHaveBeenCalled();
  });

  it("stops and reports once that another broker has taken over", async () => {
    const { clock, store, saves, result, persister, change, onFenced } = setUp();
    result.mockRejectedValue(FENCED);
    await change();
    await change();
    expect(clock.pendingTimers).toBe(0);
    await expect(persister.flush()).rejects.toThrow(
      "Fenced: cannot store the cursor: another broker has taken it over",
    );
    await persister.close();
    expect([saves, onFenced.mock.calls, store.moveToMetadata.mock.calls]).toEqual([["1@0"], [[FENCED]], []]);
  });

  it.each([
    ["abandon", FENCED],
    ["abandon", FAILED],
    ["delete", FENCED],
    ["delete", FAILED],
  ])("after %s neither retries nor reports a write that fails with %s", async (method, error) => {
    const { clock, store, saves, result, persister, change, onFenced } = setUp();
    const write = Promise.withResolvers();
    result.mockReturnValueOnce(write.promise);
    await change();
    void persister[method]();
    await clock.settle();
    expect(store.delete).not.toHaveBeenCalled();
    write.reject(error);
    await clock.settle();
    expect([saves, clock.pendingTimers, onFenced.mock.calls]).toEqual([["1@0"], 0, []]);
    expect(store.delete).toHaveBeenCalledTimes(method === "delete" ? 1 : 0);
  });

  it("stores the final state once when it is closed, and nothing afterwards", async () => {
    const { clock, store, saves, persister, change } = setUp();
    await change();
    await change();
    await Promise.all([persister.close(), persister.close()]);
    expect(clock.pendingTimers).toBe(0);
    store.isInherited = true;
    await persister.flush();
    await change(1_000);
    await expect(persister.flush()).rejects.toThrow("Closed: cannot store the latest acknowledgements");
    expect([saves, store.moveToMetadata.mock.calls]).toEqual([["1@0"], [[2]]]);
  });
});

describe("the earlier states of a cursor", () => {
  it.each(["opened", "written"])("are dropped ten minutes after it was %s", async (event) => {
    const clock = new ManualClock();
    await clock.advance(50);
    const { store, saves, persister, change } = setUp(0, clock);
    store.hasHistory = true;
    if (event === "written") await clock.advance(50).then(() => change());
    saves.length = 0;
    await clock.advance(IDLE_MS - 1);
    await persister.dropHistory();
    expect(saves).toEqual([]);
    await clock.advance(1);
    await persister.dropHistory();
    expect(saves).toEqual([event === "written" ? "1@600100 new" : "0@600050 new"]);
  });

  it("are left alone if they are few, or if the cursor is closed", async () => {
    const { clock, store, saves, persister } = setUp();
    await clock.advance(IDLE_MS);
    await persister.dropHistory();
    store.hasHistory = true;
    await persister.close();
    await persister.dropHistory();
    expect(saves).toEqual([]);
  });

  it("are dropped once for two requests, and the state is stored again if that fails", async () => {
    const { clock, store, saves, result, persister } = setUp();
    await clock.advance(IDLE_MS);
    store.hasHistory = true;
    result.mockImplementationOnce(() => {
      store.hasHistory = false;
    });
    await Promise.all([persister.dropHistory(), persister.dropHistory()]);
    await clock.advance(IDLE_MS);
    store.hasHistory = true;
    result.mockRejectedValueOnce(FAILED);
    await expect(persister.dropHistory()).rejects.toBe(FAILED);
    await clock.advance(100);
    expect(saves).toEqual(["0@600000 new", "0@1200000 new", "0@1200100"]);
  });
});
