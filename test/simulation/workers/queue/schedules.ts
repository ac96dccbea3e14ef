import type { Schedule, ScheduleTick } from "@pulsewire/client";
import { payloadOf } from "../job-handler.ts";
import { type Job, jobOf, type WorkerRecord } from "../worker-history.ts";
import type { WorkerWorld } from "../worker-world.ts";
import { featuresOf } from "./queue-features.ts";

/** Returns the schedules of a new worker. Each call of their `job` adds a job to the history, whether it is then stored or not. */
export function schedulesOf(world: WorkerWorld, worker: WorkerRecord): Record<string, Schedule> {
  const { plan, history } = world;
  if (history.queue.schedulesEndMs !== undefined) return {};
  const schedules = featuresOf(plan).scheduleSeconds.map((seconds, schedule): [string, Schedule] => {
    const job = ({ time, previousTime }: ScheduleTick): string => {
      const { epochMs, nowMs } = world;
      const id = history.jobs.length;
      // It works, fails and is put off as one of the planned jobs does.
      const { key, failures, kinds, commits, isFinal, workMs, putOffs } = history.jobs[id % plan.jobs] as Job;
      const tick = { schedule, timeMs: time - epochMs, previousMs: previousTime && previousTime - epochMs, worker };
      const planned = { id, key, failures, kinds, commits, isFinal, workMs, putOffs };
      history.jobs.push({ ...jobOf(planned), tick, sentMs: nowMs });
      world.simulation.trace.note(worker.name, `makes job ${id} for tick ${tick.timeMs} of s${schedule}`);
      return payloadOf(id, plan.payloadBytes);
    };
    return [
      `s${schedule}`,
      schedule === 1 ? { cron: `*/${seconds} * * * * *`, job } : { everyMs: seconds * 1000, job },
    ];
  });
  return Object.fromEntries(schedules);
}
