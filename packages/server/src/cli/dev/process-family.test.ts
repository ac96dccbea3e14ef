import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { ManualClock } from "@pulsewire/runtime";
import { afterEach, describe, expect, it, vi } from "vitest";
import { FAMILY_VARIABLE, ProcessFamily } from "./process-family.ts";

/** Linux has no process ids above 2²², so the processes of the tests cannot be real ones. */
const FIRST_PID = 5_000_000;
const MARKED = `${FAMILY_VARIABLE}=7`;

/** A process ends `exitMs` after SIGTERM. */
const PROCESSES = {
  watcher: { variable: MARKED, exitMs: 120 },
  child: { parent: "watcher", variable: MARKED, exitMs: 10 },
  "cleared grandchild": { parent: "child", session: 2, exitMs: 10 },
  orphan: { variable: MARKED, exitMs: 60_000 },
  "cleared root": {},
  "child of the root": { parent: "cleared root" },
  daemon: { variable: MARKED, session: 2 },
  zombie: { variable: MARKED, state: "Z" },
  "other family": { variable: `${MARKED}7` },
};
const NAMES = Object.keys(PROCESSES);
const pidOf = (name) => FIRST_PID + NAMES.indexOf(name);

/** Replaces `/proc` and signals. */
function start(processes = PROCESSES) {
  const clock = new ManualClock();
  const startMs = clock.monotonicMs();
  const running = new Map(Object.entries(processes).map(([name, one]) => [`${pidOf(name)}`, one]));
  running.set(`${process.pid}`, {});
  const { readdirSync, readFileSync } = fs;
  vi.spyOn(fs, "readdirSync").mockImplementation((path, options) =>
    path === "/proc" ? ["self", `${FIRST_PID + 99}`, ...running.keys()] : readdirSync(path, options),
  );
  vi.spyOn(fs, "readFileSync").mockImplementation((path, options) => {
    const [, pid, file] = /^\/proc\/(\w+)\/(\w+)$/.exec(path) ?? [];
    if (pid === undefined) return readFileSync(path, options);
    const { parent, variable = "", session = 1, state = "S" } = running.get(pid);
    return file === "stat" ? `${pid} (a) S 1 (b) ${state} ${pidOf(parent)} 9 ${session} 0` : `A=1\0${variable}\0`;
  });
  syncBuiltinESMExports();
  const signals = [];
  vi.spyOn(process, "kill").mockImplementation((pid, signal) => {
    signals.push([NAMES[pid - FIRST_PID], signal, clock.monotonicMs() - startMs]);
    clock.setTimer(running.get(`${pid}`).exitMs ?? 0, () => running.delete(`${pid}`));
  });
  return { clock, signals, family: new ProcessFamily("7", clock) };
}

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

describe.runIf(process.platform === "linux")("a family of processes", () => {
  it("signals its root, the marked processes of this session, and their descendants", () => {
    const { family, signals } = start();
    family.signal("SIGINT", pidOf("cleared root"));
    expect(signals.sort()).toEqual(
      NAMES.slice(0, 6)
        .map((name) => [name, "SIGINT", 0])
        .sort(),
    );
  });

  it("waits, asks each member once and only after its parent has ended, and kills the rest", async () => {
    const { watcher, child, orphan } = PROCESSES;
    const { clock, family, signals } = start({ watcher, child, orphan });
    const ending = family.end(100);
    await clock.advance(11_000);
    await ending;
    expect(signals).toEqual([
      ["watcher", "SIGTERM", 100],
      ["orphan", "SIGTERM", 100],
      ["child", "SIGTERM", 250],
      ["orphan", "SIGKILL", 10_100],
    ]);
  });
});
