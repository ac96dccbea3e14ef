import type { CircuitBreakerOptions } from "@pulsewire/client";
import type { Clock } from "@pulsewire/runtime";
import { sleep } from "../producing.ts";
import type { Trouble } from "./trouble.ts";
import { NEVER, type Probe, type WorkerRecord } from "./worker-history.ts";
import type { WorkerWorld } from "./worker-world.ts";

/** Returns the application's probe, which records its calls. It ignores its signal, as most drivers do. */
export function databaseProbe(
  world: WorkerWorld,
  worker: WorkerRecord,
  clock: Clock,
  trouble: Trouble,
): CircuitBreakerOptions {
  const { probe: failure, probeMs = 0, probeTimeoutMs } = world.plan;
  const probe: CircuitBreakerOptions["probe"] = ({ signal }) => {
    const isUp = world.outages === 0 && !trouble.meetsOutage();
    const call: Probe = { startMs: world.nowMs, endMs: NEVER, answer: "none" };
    worker.probes.push(call);
    const end = (answer: Probe["answer"]): void => {
      if (call.endMs < NEVER) return;
      Object.assign(call, { answer, endMs: world.nowMs });
      world.simulation.trace.note(worker.name, `probe: ${answer}`);
    };
    signal.addEventListener("abort", () => end("aborted"));
    const reply = (): false | undefined => {
      end(isUp ? "up" : "down");
      if (isUp) return undefined;
      if (failure === "returns false") return false;
      throw new Error("no heartbeat");
    };
    if (!isUp && failure === "hangs") return new Promise(() => undefined);
    return probeMs === 0 ? reply() : sleep(clock, probeMs).then(reply);
  };
  return probeTimeoutMs === undefined ? { probe } : { probe, probeTimeoutMs };
}
