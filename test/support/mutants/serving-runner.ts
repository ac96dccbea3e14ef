// Runs in a worker of Vitest, and never returns. It keeps the product loaded, and runs one test file for each order.
import { connect } from "node:net";
import { createInterface } from "node:readline";
import { type RunnerTask, type RunnerTestFile, TestRunner, vi } from "vitest";
// Only this entry exports the function. It needs no browser.
import { startTests } from "vitest/internal/browser";
import type { Answer, Order, Outcome } from "./test-process.ts";

/** What Stryker's code in one file reads and writes. */
interface Switches {
  activeMutant?: string;
  hitCount?: number;
  hitLimit?: number;
  mutantCoverage?: { static: Record<string, number> };
}

const switches: Record<string, Switches> = {};
Object.assign(globalThis, { __stryker__: switches });

/** Returns how often the place of each mutant has run since the last call, by file and id. */
function takeHits(): Outcome["hits"] {
  const hits: Outcome["hits"] = {};
  for (const [file, { mutantCoverage }] of Object.entries(switches)) {
    if (mutantCoverage === undefined) continue;
    hits[file] = mutantCoverage.static;
    mutantCoverage.static = {};
  }
  return hits;
}

/** Runs a test file until its first failure, and reports nothing to Vitest. */
class OrderRunner extends TestRunner {
  failure: string | undefined;
  hitsAtLoad: Outcome["hits"] = {};
  startedAt = 0;
  override trace = (_name: string, attributes: unknown, run: unknown) => ((run ?? attributes) as () => never)();

  readonly #order: Order;
  readonly #outer: ServingRunner;

  constructor(order: Order, outer: ServingRunner) {
    super({ ...outer.config, testTimeout: order.timeoutMs, hookTimeout: order.timeoutMs });
    this.#order = order;
    this.#outer = outer;
  }

  /** Vitest evaluates a set-up file again for each import, and a test file only once. */
  override importFile(path: string): unknown {
    return this.#outer.importFile(path, "setup");
  }

  onCollected(): void {
    this.#outer.answer({ isLoaded: true });
    this.hitsAtLoad = takeHits();
    this.startedAt = process.uptime();
    const { mutant, hitsMax } = this.#order;
    if (mutant === undefined) return;
    switches[mutant.file] = Object.assign(switches[mutant.file] ?? {}, {
      activeMutant: mutant.id,
      hitCount: 0,
      hitLimit: hitsMax,
    });
  }

  override onAfterRunTask(test: RunnerTask): void {
    super.onAfterRunTask(test);
    if (test.result?.state === "fail") this.fail(`${test.name}: ${test.result.errors?.[0]?.message}`);
  }

  fail(failure: string): void {
    this.failure ??= failure;
    this.cancel("test-failure");
  }
}

async function carryOut(order: Order, outer: ServingRunner): Promise<Outcome> {
  const runner = new OrderRunner(order, outer);
  const onUnhandled = (error: unknown): void => runner.fail(`unhandled ${error}`);
  process.on("uncaughtException", onUnhandled).on("unhandledRejection", onUnhandled);
  takeHits();
  const [file] = (await startTests([order.path], runner)) as [RunnerTestFile];
  const durationMs = (process.uptime() - runner.startedAt) * 1000;
  for (const one of Object.values(switches)) one.activeMutant = undefined;
  vi.useRealTimers();
  vi.restoreAllMocks();
  await new Promise(setImmediate);
  process.off("uncaughtException", onUnhandled).off("unhandledRejection", onUnhandled);
  if (file.result?.state === "fail") runner.fail(file.result.errors?.[0]?.message ?? "a hook has failed");
  const hits = takeHits();
  const counted = order.mutant === undefined ? { hits, hitsAtLoad: runner.hitsAtLoad } : { hits: {}, hitsAtLoad: {} };
  return { failure: runner.failure, durationMs, ...counted };
}

export default class ServingRunner extends TestRunner {
  readonly #socket = connect({ port: Number(process.env.MUTANTS_PORT), host: "127.0.0.1", noDelay: true });

  answer(answer: Answer): void {
    this.#socket.write(`${JSON.stringify(answer)}\n`);
  }

  async onBeforeCollect(): Promise<void> {
    for await (const line of createInterface(this.#socket)) {
      const outcome = await carryOut(JSON.parse(line), this);
      this.answer({ ...outcome, heapBytes: process.memoryUsage().heapUsed });
    }
  }
}
