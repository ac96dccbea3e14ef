import type { Marks } from "../consuming/consumer-engine.ts";
import type { QueueRecords } from "./queue-records.ts";

/**
 * Keeps the marks of a queue's calls among its records. A mark's key is the position of a job and the name of a worker, so
 * each mark of another worker stands for one crash. A stored number would carry a wrong suspicion forward, whereas a worker
 * can withdraw its mark.
 */
export class CrashMarks implements Marks {
  onRemoved: (() => void) | undefined;
  readonly #records: QueueRecords;
  /** The other workers that have marked each job. */
  readonly #others = new Map<string, Set<string>>();

  constructor(records: QueueRecords) {
    this.#records = records;
    records.listen((key, value) => this.#apply(key, value !== undefined));
  }

  get isAvailable(): boolean {
    return this.#records.isAvailable;
  }

  get isEmpty(): boolean {
    return this.#others.size === 0 || !this.isAvailable;
  }

  crashesOf(job: string): number {
    return this.#others.get(job)?.size ?? 0;
  }

  mark(job: string): Promise<unknown> {
    return this.#records.write(`${job} ${this.#records.worker}`, "1");
  }

  withdraw(job: string): void {
    void this.#records.write(`${job} ${this.#records.worker}`, null);
  }

  forgive(job: string): void {
    for (const worker of this.#others.get(job) ?? []) void this.#records.write(`${job} ${worker}`, null);
    this.#others.delete(job);
  }

  close(): Promise<void> {
    return this.#records.close();
  }

  #apply(key: string, isMarked: boolean): void {
    const [job = "", worker] = key.split(" ");
    if (worker === undefined || worker === this.#records.worker) return;
    const workers = this.#others.getOrInsertComputed(job, () => new Set());
    if (isMarked) return void workers.add(worker);
    workers.delete(worker);
    if (workers.size === 0) this.#others.delete(job);
    this.onRemoved?.();
  }
}
