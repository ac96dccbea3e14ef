import { EVENTS } from "./ordinary/days.ts";
import { bytesOf, count, type Measures } from "./ordinary/measures.ts";
import type { Observations, Runs, Stored } from "./ordinary/observations.ts";
import { isPoison, SUBSCRIPTION } from "./ordinary/orders.ts";
import type { EventName, Plan, WorkerPlan } from "./ordinary/plan.ts";

/** A change from which users gain, although a program of the last release can notice it. */
interface DeliberateChange {
  /** What users must do, in the words of the changelog. */
  readonly upgradeStep: string;
  /** The tests of the release's guides that now fail, by their full names, and its examples that do, by their paths. */
  readonly breaks?: readonly string[];
  /** Returns by how much today's client may exceed the release in each measure of an ordinary day. */
  readonly allows?: (runs: Runs) => Measures;
}

/** The deliberate changes since the last release. Empty this list when you record a release. */
export const DELIBERATE_CHANGES: readonly DeliberateChange[] = [
  {
    upgradeStep:
      'Set `initialPosition: "Latest"` if a new durable subscription of a name must skip the stored messages.',
    breaks: ["examples/service"],
  },
  {
    upgradeStep: "List the topics of `gateway --public` in `--allow-topics`.",
    breaks: ["the shell blocks of docs/guides/live-pages.md succeed"],
  },
  {
    upgradeStep: "Set `keepLetters: false` in a `deadLetterPolicy` if you keep the letters yourself.",
    allows: ({ plan }) => {
      const worker = workerOf(plan);
      // Each consumer checks that it may subscribe to the dead-letter topic, as that of a definition does.
      return plan.program.topicsAs === "names" && worker?.hasDeadLetters
        ? { "SUBSCRIBE requests": worker.consumers }
        : {};
    },
  },
  {
    upgradeStep:
      "Run `pulsewire apply` again, and grant `consume` on the retry topic to workers with a `deadLetterPolicy`.",
    allows: ({ plan }) => {
      const worker = workerOf(plan);
      if (!worker?.hasDeadLetters || worker.way === "compat") return {};
      const { events, brokers, partitions } = plan.day;
      const times = (name: EventName): number => count(events, (event) => event === name);
      // Each consumer looks for the dead-letter and the retry topic at its start, and after a subscribe rate has refused it.
      const starts = 1 + times("subscribeRate");
      // It also subscribes to the retry topic after each cut, and after an unload of the whole namespace.
      const subscribes =
        starts + times("rebalance") + events.reduce((sum, event) => sum + (EVENTS[event].cuts ?? 0), 0);
      // A second broker can redirect each lookup. The backoff fits 8 attempts into the 20 s of refused lookups.
      const lookups = brokers * subscribes + 8 * times("lookupsRefused");
      // That subscription takes a share of the memory, so a reader's first permits are fewer. If they run out at the end of
      // a ledger, the reader checks its position once.
      const hasSmallLedgers = events.some((event) => EVENTS[event].settings?.managedLedgerMaxEntriesPerLedger);
      const readers = count(plan.program.parts, ({ role }) => role === "reader" || role === "table");
      return {
        "PARTITIONED_METADATA requests": 2 * starts * worker.consumers,
        "LOOKUP requests": lookups * worker.consumers,
        "SUBSCRIBE requests": subscribes * worker.consumers,
        "GET_LAST_MESSAGE_ID requests": hasSmallLedgers ? readers * Math.max(1, partitions) : 0,
      };
    },
  },
  {
    upgradeStep: 'Set `batchingType: "KeyBased"` if you send interleaved keys to one partition.',
    allows: ({ plan: { day, program }, baseline }) => {
      const sender = program.parts.find(({ role }) => role === "sender");
      if (sender === undefined || sender.way === "compat" || !day.events.includes("publishRate")) return {};
      // A broker lets a whole batch exceed its rate, but throttles the connection between the entries of single keys.
      const timedOut = day.partitions === 0 ? confirmedBeyondRate(baseline) : 0;
      const hasMixedKeys = program.topicsAs === "names" && sender.way !== "client.send";
      return {
        "sender: unconfirmed sends": timedOut,
        errors: timedOut,
        ...(hasMixedKeys && { "longest delay ms": 1000 * baseline.sends.length, connections: day.brokers }),
      };
    },
  },
  {
    upgradeStep: 'Set `orderedByKey: false`, or `order: "none"` in `acknowledging`, if the order does not matter.',
    allows: ({ plan, baseline }) => {
      const worker = workerOf(plan);
      const isNewlyOrdered =
        worker !== undefined &&
        worker.type !== "Shared" &&
        (["rxjs", "switched"].includes(worker.way) || (worker.way.startsWith("run") && worker.type !== "Key_Shared"));
      const losses = plan.day.events.filter((event) => ["unload", "rebalance", "brokerRestart", "cut"].includes(event));
      if (!isNewlyOrdered) return {};
      // After a lost connection, the messages behind an acknowledgement in doubt come again.
      const early = storedBeforeLookupsCut(baseline);
      const earlyEntries = baseline.traffic.entries.filter(
        ({ subscription, ledgerId, entryId }) =>
          subscription === SUBSCRIPTION &&
          early.some((order) => order.ledgerId === ledgerId && order.entryId === entryId),
      );
      return {
        "worker: repeated messages": count(baseline.stored, ({ event }) => losses.includes(event)) + early.length,
        "needless dispatched bytes": bytesOf(earlyEntries),
      };
    },
  },
  {
    upgradeStep: "Set a `deadLetterPolicy` if a message can fail for ever, because it holds its key.",
    allows: ({ plan, baseline }) => {
      const worker = workerOf(plan);
      if (worker?.way !== "rxjs" || worker.type === "Shared" || !worker.hasDeadLetters) return {};
      // A key waits for the retry of each failing order. Meanwhile, the consumer asks whether the order still exists.
      const failing = baseline.stored.filter(({ id }) => isPoison(id)).length;
      return { "longest delay ms": 2100 * failing, "GET_LAST_MESSAGE_ID requests": 2 * failing };
    },
  },
];

/** Returns how many sends of the bursts were confirmed beyond the 2 a second that `publishRate` admits in a timeout of 30 s. */
function confirmedBeyondRate({ sends }: Observations): number {
  const confirmed = sends.filter(({ untilMs }) => untilMs !== undefined);
  const bursts = [...new Set(confirmed.map(({ fromMs }) => fromMs))];
  return bursts.reduce((sum, atMs) => sum + Math.max(0, count(confirmed, ({ fromMs }) => fromMs === atMs) - 2 * 30), 0);
}

/** Returns the orders of the 100 ms between the start of `lookupsRefused` and its cut. */
function storedBeforeLookupsCut({ stored }: Observations): Stored[] {
  const firsts = stored.filter(({ event }, i) => event === "lookupsRefused" && stored[i - 1]?.event !== event);
  return stored.filter(({ atMs }) => firsts.some((first) => atMs >= first.atMs && atMs < first.atMs + 100));
}

function workerOf({ program }: Plan): WorkerPlan | undefined {
  return program.parts.find((part) => part.role === "worker");
}
