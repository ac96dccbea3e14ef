import type { Message } from "@pulsewire/client";
import { pick } from "../../pick.ts";
import { ClientWorker } from "../client-worker.ts";
import { type Attempt, NEVER } from "../worker-history.ts";
import type { WorkerWorld } from "../worker-world.ts";
import { concurrencyOf, queueOf } from "./queue-plan.ts";
import { schedulesOf } from "./schedules.ts";

/** A worker of a queue. Its process exits once it has closed, whatever its handlers still do. */
export class QueueWorker extends ClientWorker {
  readonly #onCrash: (restartMs: number) => void;
  readonly #killed = Promise.withResolvers<void>();

  /** `onCrash` is called when a job has crashed the process, with the time in ms until the next one starts. */
  constructor(world: WorkerWorld, name: string, onCrash: (restartMs: number) => void) {
    super(world, name, "run");
    this.#onCrash = onCrash;
  }

  override async stop(how: "drain" | "close"): Promise<void> {
    if (this.record.killedMs === NEVER) await Promise.race([super.stop(how), this.#killed.promise]);
    this.kill();
  }

  override kill(silent?: boolean): void {
    const { record, world } = this;
    super.kill(silent);
    record.stoppedMs = Math.min(record.stoppedMs, world.nowMs);
    // A join or a drain never ends now.
    for (const incident of world.history.incidents)
      if (incident.untilMs === NEVER && incident.what.startsWith(`${record.name} `)) incident.untilMs = world.nowMs;
    this.#killed.resolve();
  }

  protected override async consume(): Promise<void> {
    const { plan } = this.world;
    const queue = queueOf(plan, schedulesOf(this.world, this.record));
    const consumer = await this.join(() => this.client.subscribe(queue));
    this.consumer = consumer;
    await consumer.run(
      (message, { attempt, isLastAttempt, jobId = "" }) => this.#handle(message, { attempt, isLastAttempt, jobId }),
      {
        concurrency: concurrencyOf(plan, this.record.name),
      },
    );
  }

  #handle(message: Message, told: Attempt["told"]): Promise<void> {
    const { record, runtime, world } = this;
    const never = new Promise<void>(() => undefined);
    // The simulation stops the timers and sockets of a process, but not the function that is running.
    if (record.killedMs < NEVER) return never;
    const task = { ...this.taskOf(message), told };
    const job = world.history.jobs[Number.parseInt(task.text, 10)];
    if (!job?.crashes) return this.handler.handle(task);
    const crash = (): void => {
      world.note(`${record.name} crashes`, "disruption");
      this.kill();
      this.#onCrash(pick(runtime.random, [50, 1_000, 3_000]));
    };
    this.handler.hang(task);
    if (job.workMs === 0) crash();
    else runtime.clock.setTimer(job.workMs, crash);
    return never;
  }
}
