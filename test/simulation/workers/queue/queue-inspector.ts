import type { Message, PulsarClient } from "@pulsewire/client";
import { readLog } from "../../read-log.ts";
import { entryName, type Job, type StoredJob } from "../worker-history.ts";
import type { WorkerWorld } from "../worker-world.ts";
import { MARKS_TOPIC, topicsOf } from "./queue-plan.ts";

/** Reads the topics of a queue into the history. */
export class QueueInspector {
  readonly #world: WorkerWorld;
  readonly #client: PulsarClient;

  constructor(world: WorkerWorld) {
    this.#world = world;
    this.#client = world.simulated.client("queue inspector");
    world.history.queue.epochMs = world.epochMs;
  }

  /** Records all stored jobs. Only the topic tells which jobs of the schedules are stored. */
  async readJobs(): Promise<void> {
    const { history, plan, epochMs } = this.#world;
    const stored: StoredJob[] = [];
    for (const [state, topic] of topicsOf(plan)) {
      for (const message of await this.#read(topic)) {
        const job = history.jobs[Number.parseInt(message.text(), 10)] as Job;
        const entry = entryName(message.messageId);
        stored.push({ job, state, entry, publishedMs: message.publishTime - epochMs });
        if (job.tick !== undefined && state === "waiting") Object.assign(job, { entry, storedMs: job.sentMs });
      }
    }
    history.queue.stored = stored;
  }

  /** Records the marks and the bids, and resolves with the number of the bids. */
  async readRecords(): Promise<number> {
    const { queue } = this.#world.history;
    const records = await this.#read(MARKS_TOPIC);
    const latest = new Map(records.map((record) => [record.key ?? "", record.text()]));
    queue.markWrites = records.filter(({ key }) => key?.includes(" ")).length;
    queue.bids = [...latest].flatMap(([key, value]) => (key.startsWith("merge:") && value !== "" ? key : []));
    return queue.bids.length;
  }

  #read(topic: string): Promise<Message[]> {
    return readLog(this.#world.simulation, this.#client, topic);
  }
}
