// A queue with three worker processes, each of which is replaced when it dies, and the faults that a trial gives them.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type MessageId, PulsarClient, type PulsarClientOptions, type QueueDefinition } from "@pulsewire/client";
import { type PulsarAdmin, QueueAdmin } from "@pulsewire/client/admin";
import { afterAll, beforeAll, vi } from "vitest";
import { applied, newNamespace, type Site, useModules } from "../../commands/tools/apply/apply-fixture.ts";
import { bundle } from "../../support/bundle.ts";
import { type Program, startProgram } from "../../support/program.ts";
import { type Job, trialQueue } from "./trial-queue.ts";

/** The endings of the five topics of a queue. */
export const ENDINGS = ["", "-workers-DELAYED", "-workers-RETRY", "-workers-DLQ", "-workers-STARTS"] as const;

export const TOMORROW = { deliverAfterMs: 86_400_000 } as const;

/** Repeats a check until it passes. */
export const soon = <T>(check: () => T | Promise<T>): Promise<T> =>
  vi.waitFor(check, { timeout: 150_000, interval: 250 });

export const random = (count: number): number => Math.floor(Math.random() * count);

export const jobsOf = (kind: string, length: number, job: Omit<Job, "name"> = {}): Job[] =>
  Array.from({ length }, (_, i) => ({ name: `${kind} ${i}`, ...job }));

/** A line that a worker has printed. Only the events of a call have its fields. */
export interface WorkerEvent {
  readonly type: "ready" | "health" | "frozen" | "crashing" | "start" | "failed" | "postponed" | "done";
  readonly pid: number;
  readonly name: string;
  readonly key?: string;
  readonly attempt: number;
  readonly jobId: string;
  readonly topic: string;
  readonly beganNs: number;
  readonly beganAt: number;
  readonly stalls: readonly { kind: string; topic: string }[];
}

/** How each role connects, if it has fewer rights than the site. */
export interface Roles {
  readonly worker: { readonly caFile: string; readonly tokenFile: string };
  readonly sender: PulsarClientOptions;
  readonly operator: { readonly clientOptions: PulsarClientOptions; readonly admin: PulsarAdmin };
}

export interface FleetOptions {
  readonly isScheduled?: boolean;
  readonly concurrency?: number;
  /** The module that sets up the topics, if it is not that of the queue. */
  readonly module?: string;
  /** Grants the rights on a queue. */
  readonly rolesOf?: (queue: string) => Promise<Roles>;
}

const QUEUE_MODULE = `export const jobs = defineQueue(NS + "/jobs", { schema: jsonSchema() });`;

/** Returns the function that sets up a queue in a new namespace, and resolves once its three workers run. */
export function useFleets(): (site: Site, options?: FleetOptions) => Promise<Fleet> {
  const write = useModules();
  const folder = mkdtempSync(join(tmpdir(), "fleets-"));
  const program = join(folder, "worker.mjs");
  beforeAll(() => bundle({ entry: "test/interop/queue/trial-worker.ts", outfile: program }));
  afterAll(() => rmSync(folder, { recursive: true }));
  return async (site, { isScheduled = false, concurrency = 4, module = QUEUE_MODULE, rolesOf } = {}) => {
    const namespace = newNamespace();
    const name = `persistent://${namespace}/jobs`;
    await site.admin.namespaces.create(namespace);
    await applied(0, site, write(namespace, module));
    const apply = (): Promise<string> => applied(0, site, write(namespace, QUEUE_MODULE));
    const roles = await rolesOf?.(name);
    const own = mkdtempSync(join(folder, "gates-"));
    const fleet = new Fleet({ site, roles, name, isScheduled, concurrency, program, folder: own, apply });
    await fleet.whenReady().catch(async (error: unknown) => {
      await fleet[Symbol.asyncDispose]();
      throw error;
    });
    return fleet;
  };
}

interface FleetParts {
  readonly site: Site;
  readonly roles: Roles | undefined;
  readonly name: string;
  readonly isScheduled: boolean;
  readonly concurrency: number;
  readonly program: string;
  readonly folder: string;
  readonly apply: () => Promise<string>;
}

export type { Fleet };

class Fleet implements AsyncDisposable {
  readonly jobs: QueueDefinition<Job>;
  /** Has all rights. */
  readonly admin: PulsarAdmin;
  readonly sender: PulsarClient;
  readonly queue: QueueAdmin<Job>;
  /** Runs `pulsewire apply` for the queue. */
  readonly apply: () => Promise<string>;
  /** The warnings of the sender. */
  readonly warnings: string[] = [];
  /** The result of each confirmed send, by the name of its job. */
  readonly sent: Map<string, MessageId> = new Map();
  readonly faults: { kills: number; unloads: number } = { kills: 0, unloads: 0 };
  readonly #parts: FleetParts;
  readonly #operator: PulsarClient;
  readonly #events: WorkerEvent[] = [];
  readonly #workers: Program[] = [];
  #isOver = false;

  constructor(parts: FleetParts) {
    const { site, roles } = parts;
    const keep = (text: string): void => void this.warnings.push(text);
    const logger = { debug: () => undefined, info: () => undefined, warn: keep, error: keep };
    this.#parts = parts;
    this.jobs = trialQueue(parts.name, parts.isScheduled);
    this.admin = site.admin;
    this.apply = parts.apply;
    this.sender = new PulsarClient({ ...(roles?.sender ?? site.clientOptions), logger });
    this.#operator = new PulsarClient((roles?.operator ?? site).clientOptions);
    this.queue = new QueueAdmin(this.jobs, { client: this.#operator, admin: (roles?.operator ?? site).admin });
    for (const i of [0, 1, 2]) this.#start(i);
  }

  /** The process ids of the current workers. */
  get pids(): number[] {
    return this.#workers.map(({ pid }) => pid);
  }

  /** Returns the events of a type. With `kind`, only those of the jobs whose names begin with that word. */
  of(type: WorkerEvent["type"], kind?: string): WorkerEvent[] {
    return this.#events.filter((event) => event.type === type && (!kind || event.name.startsWith(`${kind} `)));
  }

  /** Returns the names of the given jobs that no call has finished. */
  unfinished(jobs: readonly Job[]): string[] {
    const done = new Set(this.of("done").map(({ name }) => name));
    return jobs.map(({ name }) => name).filter((name) => !done.has(name));
  }

  /** Returns the topics of each current worker's stalls of a kind. */
  stalls(kind: string): string[][] {
    return this.pids.map((pid) => {
      const stalls = this.of("health").findLast((event) => event.pid === pid)?.stalls ?? [];
      return stalls.filter((stall) => stall.kind === kind).map(({ topic }) => topic);
    });
  }

  async counts(): Promise<Record<"waiting" | "running" | "delayed" | "retrying" | "failed", number>> {
    const { waiting, running, delayed, retrying, failed } = await this.queue.status();
    return { waiting, running, delayed, retrying, failed };
  }

  async send(jobs: readonly Job[], options: { deliverAfterMs?: number } = {}): Promise<readonly Job[]> {
    await Promise.all(
      jobs.map(async (job) => this.sent.set(job.name, await this.sender.send(this.jobs, job, options))),
    );
    return jobs;
  }

  idOf({ name }: { readonly name: string }): string | undefined {
    return this.sent.get(name)?.jobId;
  }

  /** Creates a file that the workers see, and returns the function that removes it. */
  place(file: string): () => void {
    const path = join(this.#parts.folder, file);
    writeFileSync(path, "");
    return () => rmSync(path);
  }

  async whenReady(): Promise<void> {
    await soon(() => {
      const ready = this.of("ready").map(({ pid }) => pid);
      if (!this.pids.every((pid) => ready.includes(pid))) throw new Error("a worker has not started");
    });
  }

  /** Kills some workers, or a random one, and resolves once their successors run. */
  async kill(places: readonly number[] = [random(3)]): Promise<void> {
    await Promise.all(places.map((i) => this.#workers[i]?.stop("SIGKILL")));
    this.faults.kills += places.length;
    await this.whenReady();
  }

  async unload(ending: string): Promise<void> {
    await soon(() => this.admin.topics.unload(this.jobs.name + ending));
    this.faults.unloads++;
  }

  /** Kills workers, unloads the five topics in turn, and repeats further steps, until `work` has ended. */
  async inChaos(work: () => Promise<void>, ...further: (() => Promise<unknown>)[]): Promise<void> {
    let turn = 0;
    const kills = (): Promise<void> => sleep(1000 + random(3000)).then(() => this.kill());
    const unloads = (): Promise<void> => sleep(500 + random(2000)).then(() => this.unload(ENDINGS[turn++ % 5] ?? ""));
    await this.during(work, kills, unloads, ...further);
  }

  /** Repeats each step until `work` has ended. */
  async during(work: () => Promise<void>, ...steps: (() => Promise<unknown>)[]): Promise<void> {
    let isWorking = true;
    const repeat = async (step: () => Promise<unknown>): Promise<void> => {
      while (isWorking && !this.#isOver) await step();
    };
    const working = work().finally(() => {
      isWorking = false;
    });
    await Promise.all([working, ...steps.map(repeat)]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#workers.map((worker) => worker.stop("SIGKILL")));
    await Promise.all([this.sender, this.#operator].map((client) => client.close({ timeoutMs: 0 })));
  }

  #start(place: number): void {
    const { site, roles, name, isScheduled, concurrency, program, folder } = this.#parts;
    const given = {
      serviceUrl: site.clientOptions.serviceUrl,
      ...roles?.worker,
      name,
      isScheduled,
      concurrency,
      folder,
    };
    const output = (line: string): void => void this.#events.push({ ...JSON.parse(line), pid: worker.pid });
    const worker: Program = startProgram(process.execPath, [program, JSON.stringify(given)], {
      output,
      errors: "ignore",
    });
    this.#workers[place] = worker;
    void worker.exit.then(() => this.#isOver || this.#start(place));
  }
}
