import type { PulsarClient } from "@pulsewire/client";
import { type JobState, type PulsarAdmin, QueueAdmin } from "@pulsewire/client/admin";
import type { Random } from "@pulsewire/runtime";
import { FaultInjector, type FaultOf, type FaultTiming } from "../../fault-injector.ts";
import { pick } from "../../pick.ts";
import { sleep } from "../../producing.ts";
import { NEVER, type StatusSample, type Withdrawal } from "../worker-history.ts";
import type { Operation } from "../worker-plan.ts";
import type { WorkerWorld } from "../worker-world.ts";
import { featuresOf, LONG_DELAY_MS } from "./queue-features.ts";
import { MARKS_TOPIC, queueOf } from "./queue-plan.ts";

/** The average time in ms between two operations. */
const EVERY_MS = 1_500;

/** Pauses a queue, removes its jobs and counts them through `QueueAdmin`. */
export class QueueOperator {
  readonly #world: WorkerWorld;
  readonly #admin: PulsarAdmin;
  readonly #client: PulsarClient;
  readonly #queue: QueueAdmin;

  constructor(world: WorkerWorld, admin: PulsarAdmin) {
    this.#world = world;
    this.#admin = admin;
    this.#client = world.simulated.client("queue operator");
    this.#queue = new QueueAdmin(queueOf(world.plan), { client: this.#client, admin });
  }

  /** Carries out the planned operations at random times, and resolves with their numbers once the last has ended. */
  async operate(random: Random, durationMs: number): Promise<Readonly<Record<string, number>>> {
    const { simulation, plan } = this.#world;
    const { operations } = featuresOf(plan);
    if (operations.length === 0) return {};
    const all: Record<Operation, FaultOf<FaultTiming>> = {
      queuePaused: (_context, pauseMs) => this.#pause(2 * pauseMs),
      jobRemoved: () => this.#remove(random),
      stateCleared: () => this.#clear(pick(random, ["waiting", "delayed", "retrying", "failed"] as const)),
      recordsCompacted: () => this.#admin.topics.compact(MARKS_TOPIC),
    };
    const chosen = Object.fromEntries(operations.map((name) => [name, all[name]]));
    const injector = new FaultInjector({ simulation, random, everyMs: EVERY_MS }, chosen);
    simulation.clock.setTimer(durationMs, () => injector.stop());
    await injector.run();
    return injector.counts;
  }

  /** Records the status of a queue in which nothing changes. */
  async count(expected: StatusSample["expected"]): Promise<void> {
    this.#world.history.queue.statuses.push({ status: await this.#queue.status(), expected });
  }

  /** Adds jobs to an empty queue without workers, and records its status. */
  async countNewJobs(): Promise<void> {
    const { plan } = this.#world;
    const queue = queueOf(plan);
    const delaysMs = [1, 1, 5_000, LONG_DELAY_MS, 2 * LONG_DELAY_MS];
    await Promise.all(delaysMs.map((deliverAfterMs) => this.#client.send(queue, "", { deliverAfterMs })));
    const delayed = featuresOf(plan).lacksDelayedTopic ? 0 : 2;
    await this.count({ waiting: delaysMs.length - delayed, running: 0, delayed, retrying: 0, workers: 0 });
  }

  async #pause(durationMs: number): Promise<void> {
    const world = this.#world;
    const { pauses } = world.history.queue;
    if (pauses.at(-1)?.untilMs === NEVER) return;
    const pause = { fromMs: world.nowMs, storedMs: NEVER, resumingMs: NEVER, untilMs: NEVER };
    pauses.push(pause);
    await world.during("the queue is paused", "none", async () => {
      try {
        await this.#queue.pause();
        pause.storedMs = world.nowMs;
        await sleep(world.simulation.clock, durationMs);
      } finally {
        pause.resumingMs = world.nowMs;
        await this.#resume();
        pause.untilMs = world.nowMs;
      }
    });
  }

  async #resume(): Promise<void> {
    const { simulation } = this.#world;
    for (;;) {
      try {
        return await this.#queue.resume();
      } catch (error) {
        simulation.trace.note("operator", `cannot resume: ${String(error)}`);
        await sleep(simulation.clock, 1_000);
      }
    }
  }

  /** Mostly removes a job that has not succeeded. The id of a finished job must remove no other one. */
  async #remove(random: Random): Promise<void> {
    const sent = this.#world.history.jobs.filter(({ receipt }) => receipt !== undefined);
    const open = sent.filter(({ attempts }) => attempts.every(({ writtenMs }) => writtenMs === NEVER));
    const jobs = open.length > 0 && random.float() < 0.9 ? open : sent;
    if (jobs.length > 0) await this.#withdraw(pick(random, jobs));
  }

  /** Clears each state only once, so that jobs are left to run. */
  async #clear(state: JobState): Promise<void> {
    if (this.#world.history.queue.withdrawals.every(({ of }) => of !== state)) await this.#withdraw(state);
  }

  async #withdraw(of: Withdrawal["of"]): Promise<void> {
    const world = this.#world;
    const withdrawal = { of, fromMs: world.nowMs, untilMs: NEVER };
    world.history.queue.withdrawals.push(withdrawal);
    if (typeof of === "string")
      await world.during(`the operator clears the ${of} jobs`, "none", () => this.#queue.clear(of));
    else
      await world.during(`the operator removes job ${of.id}`, "none", () =>
        this.#queue.remove(of.receipt?.jobId as string),
      );
    withdrawal.untilMs = world.nowMs;
  }
}
