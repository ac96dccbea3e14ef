import type { ClientRuntime } from "@pulsewire/runtime";
import { sleep } from "../producing.ts";
import { watchedRuntime } from "./arrival-watch.ts";
import { JobHandler, type Task } from "./job-handler.ts";
import { Trouble } from "./trouble.ts";
import { NEVER, type WorkerRecord } from "./worker-history.ts";
import { takesBreaker, type Way } from "./worker-plan.ts";
import type { WorkerWorld } from "./worker-world.ts";

/** Number of errors without a turn of the event loop after which a loop counts as frozen. */
const ERRORS_AT_ONCE_MAX = 2_000;
export const SUBSCRIBE_AGAIN_MS = 1_000;

/** One process of the service. Subclasses connect its handler to an API of the client. */
export abstract class Worker {
  readonly record: WorkerRecord;
  protected readonly world: WorkerWorld;
  protected readonly runtime: ClientRuntime;
  protected readonly handler: JobHandler;
  protected readonly trouble: Trouble;
  protected state: "open" | "stopping" | "stopped" = "open";

  constructor(world: WorkerWorld, name: string, way: Way) {
    this.world = world;
    this.record = {
      name,
      way,
      copies: new Map(),
      transactions: new Map(),
      warnings: new Set(),
      errors: [],
      queuedMessagesMax: 0,
      frozenMs: NEVER,
      stoppedMs: NEVER,
      killedMs: NEVER,
      createdMs: world.nowMs,
      joinedMs: NEVER,
      troubledMs: NEVER,
      servedMs: NEVER,
      calls: [],
      hasProbe: world.plan.probe !== undefined && takesBreaker(way),
      probes: [],
      restartsMs: [],
      failedJoinsMs: [],
      seeksMs: [],
      samples: [],
    };
    world.history.workers.push(this.record);
    this.trouble = new Trouble(world, this.record);
    this.runtime = watchedRuntime(world, this.record, this.trouble);
    this.handler = new JobHandler(world, this.record, this.runtime.clock, this.trouble);
  }

  start(): void {
    this.consume().catch((error: unknown) => {
      if (this.state === "open") this.record.errors.push(String(error));
    });
  }

  async stop(how: "drain" | "close"): Promise<void> {
    this.state = "stopping";
    try {
      await this[how]();
    } catch (error) {
      this.record.errors.push(`cannot ${how}: ${String(error)}`);
    }
    this.state = "stopped";
  }

  /** Ends the process. With `silent`, its connections hang. */
  kill(silent = false): void {
    if (this.record.killedMs < NEVER) return;
    this.record.killedMs = this.world.nowMs;
    this.world.simulation.crash(this.record.name, { silent });
  }

  protected abstract consume(): Promise<void>;
  protected abstract drain(): Promise<void>;
  protected abstract close(): Promise<void>;

  /** Subscribes until it succeeds, because a broker can be down, or still know the previous Exclusive consumer. */
  protected join<C>(subscribe: () => Promise<C>): Promise<C> {
    const { name, way } = this.record;
    return this.world.during(`${name} joins with ${way}`, "handover", async () => {
      for (;;) {
        try {
          const consumer = await subscribe();
          this.record.joinedMs = this.world.nowMs;
          return consumer;
        } catch (error) {
          if (this.state !== "open") throw error;
          this.record.failedJoinsMs.push(this.world.nowMs);
          this.log(`cannot subscribe: ${String(error)}`);
          await sleep(this.runtime.clock, SUBSCRIBE_AGAIN_MS);
        }
      }
    });
  }

  /** Receives until the client has closed, and ignores all errors, as many applications do. */
  protected async loop(receive: () => Promise<Task[]>): Promise<void> {
    const { simulation } = this.world;
    let errorsAtOnce = 0;
    while (this.state !== "stopped") {
      const { events } = simulation;
      const tasks = await receive().catch(() => []);
      if (tasks.length > 0) await Promise.all(tasks.map((task) => this.handleOrReject(task)));
      else if (simulation.events > events) {
        // The event loop has turned. Virtual time passes only if the loop also waits.
        errorsAtOnce = 0;
        await sleep(this.runtime.clock, 100);
      } else if (++errorsAtOnce === ERRORS_AT_ONCE_MAX) {
        this.record.frozenMs = this.world.nowMs;
        return;
      }
    }
  }

  protected handleOrReject(task: Task): Promise<void> {
    return this.handler.handle(task).catch(() => task.negativeAcknowledge());
  }

  protected log(text: string): void {
    this.world.simulation.trace.note(this.record.name, `# ${text}`);
  }
}
