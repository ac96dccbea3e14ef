import { drainMicrotasks } from "@pulsewire/runtime/node";
import { createSimulation, type Simulation } from "@pulsewire/simulator";
import { decodeLedgerMetadata, writeSetOf } from "../../../packages/server/src/bookkeeper/client/ledger-metadata.ts";
import { ledgerKey } from "../../../packages/server/src/bookkeeper/client/ledger-metadata-store.ts";
import type { ManagedLedger } from "../../../packages/server/src/managed-ledger/index.ts";
import { findOrphans, lastingOrphans } from "../checkers/orphans.ts";
import { NotDone } from "../not-done.ts";
import { playSeed, type SeedOptions, type SeedResult } from "../seed-runner.ts";
import { entriesOf } from "../simulated-storage.ts";
import { LedgerWatch } from "./ledger-watch.ts";
import { checkStorage } from "./storage-checkers.ts";
import { StorageFaults } from "./storage-faults.ts";
import { type Kept, type KeptLedger, StorageHistory } from "./storage-history.ts";
import { drawStoragePlan, type StoragePlan } from "./storage-plan.ts";
import { ORPHAN_GRACE_MS, StorageWorld } from "./storage-world.ts";
import { CURSOR, positionOf } from "./tenure.ts";

/** Maximum time until everything has settled after the last fault, in ms. */
const SETTLING_MS_MAX = 300_000;
const CHECKER = "checker";

export interface StorageSeedResult extends SeedResult<StoragePlan> {
  appended: number;
  stored: number;
  tenures: number;
  /** Number of orphaned ledgers. */
  orphans: number;
}

/** Runs a seed of the storage simulation: a random workload with takeovers under random faults, then the checkers. */
export function runStorageSeed(options: SeedOptions<StoragePlan>): Promise<StorageSeedResult> {
  const { seed, onLine } = options;
  return playSeed(options, {
    stream: "storage plan",
    drawPlan: drawStoragePlan,
    start(plan, random) {
      const history = new StorageHistory();
      const simulation = createSimulation({ seed, drain: drainMicrotasks, faults: plan.faults, trace: { onLine } });
      const world = new StorageWorld(simulation, plan, history, random.fork("world"));
      const faults = new StorageFaults(world, random.fork("faults"));
      return {
        simulation,
        go: (durationMs) => play(world, history, faults, durationMs),
        // These checkers also accept an incomplete history.
        check: (_isSettled, counter) => checkStorage(history, plan, counter),
        counts: () => ({
          appended: history.appends.length,
          stored: history.appends.filter(({ outcome }) => outcome.kind === "stored").length,
          tenures: world.tenures.length,
          orphans: world.collected.auditor_NUM_ORPHAN_LEDGERS_DELETED,
          faults: faults.counts,
        }),
      };
    },
  });
}

async function play(
  world: StorageWorld,
  history: StorageHistory,
  faults: StorageFaults,
  durationMs: number,
): Promise<void> {
  const { simulation, plan } = world;
  using _watch = new LedgerWatch(world.metadata, history.metadataBreaches);
  await simulation.finish(world.start());
  for (const [i, log] of plan.logs.entries()) world.takeOver(`owner-${i % plan.owners}`, log);
  await simulation.run(500);
  const injecting = faults.run();
  await simulation.run(durationMs);
  faults.stop();
  await simulation.finish(injecting);
  putRight(world);
  simulation.trace.note("run", "settling");
  world.stop();
  const waiting = () => world.tenures.filter(({ name, pending }) => pending > 0 && !world.lost.has(name));
  await settle(
    simulation,
    () => `pending appends: ${waiting().map(({ name, pending }) => `${pending} of ${name}`)}`,
    () => world.quiet && waiting().length === 0,
  );
  for (const log of plan.logs) await readEnd(world, history, log);
  await noteOrphans(world, history);
}

/** Records the unused data that remains after the collectors have finished. */
async function noteOrphans(world: StorageWorld, history: StorageHistory): Promise<void> {
  const { simulation, bookies, metadata } = world;
  const holders = bookies.map(({ id, bookie }) => ({ id, ledgerIds: () => bookie?.storage.ledgerIds() ?? [] }));
  const find = () => simulation.finish(findOrphans(metadata.session(), holders));
  history.orphans.push(...(await lastingOrphans(() => collect(world), find)));
}

/** Waits until the collectors have finished. */
async function collect({ simulation, collector, bookies }: StorageWorld): Promise<void> {
  const ends = simulation.elapsedMs + SETTLING_MS_MAX;
  for (;;) {
    const { waiting, deleted } = await simulation.finish(collector.collect());
    if (waiting === 0 && deleted === 0) break;
    if (simulation.elapsedMs > ends) throw new NotDone("nothingIsOrphaned", `${waiting} ledgers were never deleted`);
    await simulation.run(ORPHAN_GRACE_MS);
  }
  for (const { bookie } of bookies) if (bookie !== undefined) await simulation.finish(bookie.collectGarbage());
}

function putRight({ simulation, bookies, metadata }: StorageWorld): void {
  simulation.links.heal();
  for (const { id } of bookies) simulation.links.slow(id, 0);
  metadata.available = true;
  simulation.remoteFaults.answerLossProbability = 0;
  Object.assign(simulation.messenger.faults, { lossProbability: 0, duplicateProbability: 0, reorderProbability: 0 });
}

async function settle(simulation: Simulation, what: () => string, done: () => boolean): Promise<void> {
  const ends = simulation.elapsedMs + SETTLING_MS_MAX;
  while (!done()) {
    if (simulation.elapsedMs > ends) throw new NotDone("appendsSettle", `${what()}, after ${SETTLING_MS_MAX} ms`);
    await simulation.run(200);
  }
}

/** Takes over the log a last time and records its content. */
async function readEnd(world: StorageWorld, history: StorageHistory, log: string): Promise<void> {
  const { simulation } = world;
  const ledger = await openLast(world, log);
  // Reading entries would recover the ledgers that were not closed.
  history.ledgers.set(log, await simulation.finish(ledgersOf(world, ledger)));
  const cursor = await simulation.finish(ledger.openCursor(CURSOR, { initialPosition: "earliest" }));
  const texts = await simulation.finish(entriesOf(ledger)).catch((error: unknown) => {
    throw new NotDone("logsCanBeRead", `${log}: ${String(error)}`);
  });
  const metadata = world.metadata.session();
  const kept: Kept[] = [];
  for (const { ledgerId } of ledger.ledgers) {
    const found = await simulation.finish(metadata.get(ledgerKey(ledgerId)));
    const stored = found && decodeLedgerMetadata(found.value);
    for (const [place, text] of texts) {
      const position = positionOf(place);
      if (position.ledgerId !== ledgerId) continue;
      const writeSet = stored === undefined ? [] : writeSetOf(stored, position.entryId);
      const copies = await simulation.finish(copiesOf(world, writeSet, position.ledgerId, position.entryId));
      kept.push({ ...position, text, ...copies, acknowledged: cursor.isAcknowledged(position) });
    }
  }
  history.kept.set(log, kept);
}

/** Returns the listed ledgers with their state in the metadata. */
async function ledgersOf({ metadata }: StorageWorld, ledger: ManagedLedger): Promise<KeptLedger[]> {
  const session = metadata.session();
  const ledgers: KeptLedger[] = [];
  for (const { ledgerId, entries: listedEntries, closedAtMs } of ledger.ledgers) {
    const found = await session.get(ledgerKey(ledgerId));
    const stored = found && decodeLedgerMetadata(found.value);
    const { state, lastEntryId } = stored ?? {};
    ledgers.push({ ledgerId, listedEntries, closedInList: closedAtMs !== undefined, state, lastEntryId });
  }
  return ledgers;
}

async function openLast({ simulation, factoryOf, plan }: StorageWorld, log: string): Promise<ManagedLedger> {
  let error: unknown;
  for (let tries = 0; tries < 60; tries++) {
    try {
      return await simulation.finish(factoryOf(CHECKER).open(log, { ...plan.ledger, retentionMs: -1 }));
    } catch (failure) {
      error = failure;
      await simulation.run(2_000);
    }
  }
  throw new NotDone("logsCanBeTakenOver", `${log}: ${String(error)}`);
}

async function copiesOf(
  { bookies, plan }: StorageWorld,
  ids: readonly string[],
  ledgerId: number,
  entryId: number,
): Promise<Pick<Kept, "copies" | "mayHaveRotted">> {
  let copies = 0;
  let mayHaveRotted = false;
  for (const id of ids) {
    const found = await bookies.find((bookie) => bookie.id === id)?.bookie?.storage.read(ledgerId, entryId);
    if (found !== undefined && typeof found !== "string") copies++;
    else if (id === `bookie-${plan.rotting}`) mayHaveRotted = true;
  }
  return { copies, mayHaveRotted };
}
