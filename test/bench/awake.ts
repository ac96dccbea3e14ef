import { availableParallelism } from "node:os";
import { startProgram } from "../support/program.ts";

// Linux divides a processor between sessions first, so the loop lowers the priority of its own session too. It also
// yields, because a thread that wakes up could otherwise wait for the next tick of the scheduler.
const LOOP = `
import os, pathlib
os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))
session = pathlib.Path("/proc/self/autogroup")
if session.exists(): session.write_text("19")
os.write(1, b"started")
while True: os.sched_yield()
`;

/**
 * Keeps every processor busy at the lowest priority until this process ends. The host of a virtual machine can take
 * milliseconds to wake a processor that has halted, which hides the latency of the programs that are measured.
 * A host with a CPU quota then pauses the whole machine regularly, which is worse.
 * Rejects without Linux and Python.
 */
export async function keepProcessorsAwake(): Promise<void> {
  for (let count = 0; count < availableParallelism(); count++) {
    const loop = startProgram("python3", ["-c", LOOP]);
    await loop.printed(/started/);
    loop.unref();
  }
}
