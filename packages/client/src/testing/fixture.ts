import {
  type ClientRuntime,
  createMemoryNetwork,
  createSeededRandom,
  ManualClock,
  type MemoryNetwork,
} from "@pulsewire/runtime";
import { createNodeClientRuntime } from "@pulsewire/runtime/node";
import { FullClient } from "../client.ts";
import type { PulsarClientOptions } from "../core/client-options.ts";
import type { PulsarError } from "../errors/errors.ts";
import { FakeBroker } from "./fake-broker.ts";

export interface Fixture {
  clock: ManualClock;
  network: MemoryNetwork;
  runtime: ClientRuntime;
  broker: FakeBroker;
  client: FullClient;
  /** Resolves once all work is done that does not need time to pass. */
  settle(): Promise<void>;
}

const MICROTASK_TURNS = 100;

/** Returns a runtime whose clock waits for code that is loaded on demand, because that takes real time. */
export function memoryRuntime(): { clock: ManualClock; network: MemoryNetwork; runtime: ClientRuntime } {
  const loading: Promise<unknown>[] = [];
  const load = <T>(module: Promise<T>): Promise<T> => {
    loading.push(module);
    return module;
  };
  const drain = async (): Promise<void> => {
    do {
      if (loading.length > 0) await Promise.allSettled(loading.splice(0));
      for (let i = 0; i < MICROTASK_TURNS; i++) await undefined;
    } while (loading.length > 0);
  };
  const clock = new ManualClock({ drain });
  const network = createMemoryNetwork();
  const { codec } = createNodeClientRuntime();
  return { clock, network, runtime: { clock, network, random: createSeededRandom(1), codec, load } };
}

/** Starts a client and a fake broker with a simulated clock, which only tests advance. */
export async function startFixture(options: Partial<PulsarClientOptions> = {}): Promise<Fixture> {
  const { clock, network, runtime } = memoryRuntime();
  const broker = await FakeBroker.start(network);
  const client = new FullClient({ serviceUrl: broker.url, ...options }, runtime);
  const settle = async (): Promise<void> => {
    for (let i = 0; i < 5; i++) await clock.settle();
  };
  return { clock, network, runtime, broker, client, settle };
}

/** Resolves with the code that a promise rejects with, or with `resolved`. */
export function outcome(promise: Promise<unknown>): Promise<string> {
  return promise.then(
    () => "resolved",
    (error: PulsarError) => error.code,
  );
}

/** Resolves with whether a promise has already settled. */
export async function isSettled(promise: Promise<unknown>): Promise<boolean> {
  let settled = false;
  const note = (): void => {
    settled = true;
  };
  promise.then(note, note);
  await undefined;
  return settled;
}
