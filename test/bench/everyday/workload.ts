// The steps of a round. Each program reads them as lines, and answers each with a `StepResult` in JSON:
//   open TOPIC COUNT   creates the subscription and the producer
//   send               sends the messages, and awaits their receipts
//   receive            subscribes, checks and acknowledges the backlog, and closes the consumer
//   close              closes the producer
import { pausesDuring } from "./pauses.ts";
import type { Row } from "./rows.ts";
import { touchYoungGeneration } from "./warm-heap.ts";

export type Step = `open ${string} ${number}` | "send" | "receive" | "close";

export interface StepResult {
  readonly elapsedMs: number;
  /** Absent for a program without an event loop. */
  readonly pausesMs?: readonly number[];
}

/** What a JavaScript program gets at its start. */
export interface Assignment {
  readonly row: Row;
  readonly serviceUrl: string;
  /** The server's certificate, for TLS. */
  readonly ca?: string;
  /** The package with the API of the official client, if the row uses that API. */
  readonly officialApi?: string;
}

export type Round = Record<"send" | "receive" | "close", () => Promise<unknown>>;

/** Opens a round. */
export type Workload = (topic: string, count: number) => Promise<Round>;

/** Returns a function that performs the steps of a workload. */
export function performerOf(workload: Workload): (step: string) => Promise<StepResult> {
  let round: Round;
  return async (step) => {
    const [verb, topic = "", count] = step.split(" ");
    if (verb === "open") touchYoungGeneration();
    const startMs = performance.now();
    const pausesMs = await pausesDuring(async () => {
      if (verb === "open") round = await workload(topic, Number(count));
      else await round[verb as keyof Round]();
    });
    return { elapsedMs: performance.now() - startMs, pausesMs };
  };
}

/** Leaves out the options that a row does not set. */
export function defined<T>(options: { [K in keyof T]: T[K] | undefined }): T {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)) as T;
}
