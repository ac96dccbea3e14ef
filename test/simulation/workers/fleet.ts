import type { Stall } from "@pulsewire/client";
import type { Random } from "@pulsewire/runtime";
import { pick } from "../pick.ts";
import { sleep } from "../producing.ts";
import { ClientWorker } from "./client-worker.ts";
import { CompatWorker } from "./compat-worker.ts";
import { QueueWorker } from "./queue/queue-worker.ts";
import type { Worker } from "./worker.ts";
import { NEVER } from "./worker-history.ts";
import { isCompat, type Way, WORKERS_MAX } from "./worker-plan.ts";
import type { WorkerWorld } from "./worker-world.ts";

/** The running workers of the subscription. */
export class Fleet {
  readonly #world: WorkerWorld;
  readonly #workers = new Set<Worker>();
  /** The workers that a fault is using. */
  readonly #busy = new Set<Worker>();

  constructor(world: WorkerWorld) {
    this.#world = world;
  }

  get nodes(): string[] {
    return [...this.#workers].map(({ record }) => record.name);
  }

  /** The number of workers that have subscribed, and have not begun to stop. */
  get size(): number {
    return this.#running.filter(({ record }) => record.joinedMs < NEVER).length;
  }

  get blockedKeys(): string[] {
    return this.#clientWorkers.flatMap((worker) => worker.health.blockedKeys?.map(({ key }) => key) ?? []);
  }

  get queuedMessages(): number {
    return this.#clientWorkers.reduce((sum, { consumer }) => sum + (consumer?.queuedMessages ?? 0), 0);
  }

  get stalls(): Stall[] {
    return this.#clientWorkers.flatMap((worker) => worker.health.stalls ?? []);
  }

  /** Records the health of each worker, as a monitor does. */
  sample(): void {
    for (const worker of this.#clientWorkers) worker.sample();
  }

  /** Starts a worker, unless the fleet is full. */
  grow(): void {
    const { plan, history } = this.#world;
    if (this.#workers.size >= (plan.type === "Exclusive" ? 1 : WORKERS_MAX)) return;
    const index = history.workers.length;
    const way = plan.ways[index % plan.ways.length] as Way;
    const worker: Worker = plan.queue
      ? new QueueWorker(this.#world, `w${index}`, (delayMs) => void this.#restart(worker, delayMs))
      : new (isCompat(way) ? CompatWorker : ClientWorker)(this.#world, `w${index}`, way);
    this.#workers.add(worker);
    worker.start();
  }

  /** Applies a fault to a random worker that has no other one. */
  async disturb(random: Random, fault: (worker: Worker) => Promise<void>): Promise<void> {
    const free = this.#running.filter((worker) => !this.#busy.has(worker));
    if (free.length === 0) return;
    const worker = pick(random, free);
    this.#busy.add(worker);
    await fault(worker);
    this.#busy.delete(worker);
  }

  /** Ends a random worker, and starts another one if the fleet is then smaller than planned. */
  replace(random: Random, end: (worker: Worker) => Promise<void>): Promise<void> {
    return this.disturb(random, async (worker) => {
      worker.record.stoppedMs = this.#world.nowMs;
      await end(worker);
      this.#remove(worker);
    });
  }

  /** Replaces all workers, as a deployment does. */
  async redeploy(): Promise<void> {
    const replacing = this.#running.map(async (worker) => {
      worker.record.stoppedMs = this.#world.nowMs;
      await worker.stop("drain");
      this.#remove(worker);
    });
    await Promise.all(replacing);
  }

  async drain(): Promise<void> {
    await Promise.all([...this.#workers].map((worker) => worker.stop("drain")));
  }

  /** Replaces a worker that a job has crashed, as a supervisor does. */
  async #restart(worker: Worker, delayMs: number): Promise<void> {
    await sleep(this.#world.simulation.clock, delayMs);
    this.#remove(worker);
  }

  #remove(worker: Worker): void {
    this.#workers.delete(worker);
    if (this.#workers.size < this.#world.plan.workers) this.grow();
  }

  get #running(): Worker[] {
    return [...this.#workers].filter(({ record }) => record.stoppedMs === NEVER);
  }

  get #clientWorkers(): ClientWorker[] {
    return [...this.#workers].filter((worker) => worker instanceof ClientWorker);
  }
}
