import type { PulsarClient } from "@pulsewire/client";
import type { PulsarAdmin } from "@pulsewire/client/admin";

/** A new cluster for one size of a row. It runs in another process. */
export interface Scene {
  readonly serviceUrl: string;
  readonly adminUrl: string;
  readonly client: PulsarClient;
  readonly admin: PulsarAdmin;
  /** A folder in which modules can import the client. */
  readonly folder: string;
  /** Closes what the row has opened. */
  readonly stack: AsyncDisposableStack;
  node(...args: string[]): Promise<unknown>;
  command(...args: string[]): Promise<unknown>;
  /** Runs a module in a process of its own. It can use `client`, `admin` and `MessageId`. */
  program(body: string): Promise<unknown>;
}

export type Work = () => Promise<unknown>;

export interface Row {
  readonly what: string;
  /** The small input. The large one is ten times as large. */
  readonly size: number;
  /** The CPU time of one process, the number of the client's promises, or the elapsed time. Default: the CPU time of all processes. */
  readonly meter?: "client" | "server" | "promises" | "elapsed";
  /** Whether the row warms up on the large input, because the small one ends before V8 has optimized the code. */
  readonly needsOptimizedCode?: true;
  /** The limit of the cost of the large input, as a multiple of the baseline's. Default: the ratio has no limit. */
  readonly ratioMax?: number;
  /** Whether `--check` ignores that limit. */
  readonly isOnlyTarget?: true;
  /** The limit of the cost of the large input, as a multiple of that of the small one. */
  readonly growthMax: number;
  /** Returns the work to measure. The baseline runs first. */
  prepare(scene: Scene, size: number): Promise<{ baseline?: Work; feature: Work }>;
}

/** Calls a function with each index, with `width` calls at a time. */
export async function each(count: number, width: number, work: (index: number) => Promise<unknown>): Promise<void> {
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < count) await work(next++);
  };
  await Promise.all(Array.from({ length: width }, worker));
}

export function orderOf(id: number): { id: number; customer: string; quantity: number; paid: boolean; note: string } {
  const note = `Leave it at door ${id % 97}, and ring twice`;
  return { id, customer: `customer-${id % 1000}`, quantity: id % 50, paid: id % 3 === 0, note };
}

export type Order = ReturnType<typeof orderOf>;
