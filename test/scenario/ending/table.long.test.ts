// Crosses the ways to end a process with the kinds of work in progress, on a broker that works, is gone, or is silent.
// `rules.ts` judges each cell, and the snapshot pins it. After an intended change, rewrite the snapshot and read its diff:
//   TEST_ALL=1 npm run test:long -- ending/table -u
import { setImmediate } from "node:timers/promises";
import { type SimulatedWorld, simulate } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { sampleOf } from "../../support/suite-options.ts";
import { type Ending, endingsFor } from "./endings.ts";
import { type Cell, type Outcome, play } from "./play.ts";
import type { Stage } from "./program.ts";
import { brokenRules } from "./rules.ts";
import { WORKS } from "./works.ts";

const isSimple = ({ calls, inside }: Ending): boolean => calls.length === 1 && inside === undefined;

/** Each row has a test for each of these sections. */
const SECTIONS: readonly [name: string, broker: Cell["broker"], includes: (ending: Ending) => unknown][] = [
  ["the broker works", "works", isSimple],
  ["twice and from inside", "works", (ending) => !isSimple(ending)],
  ["the broker is gone", "gone", (ending) => ending.meetsFaults],
  ["the broker is silent", "silent", (ending) => ending.meetsFaults],
];

const SAMPLE = sampleOf(
  WORKS.flatMap(({ name }) => SECTIONS.map(([section]) => `${name}: ${section}`)),
  [
    "run: ",
    "first sends: ",
    "transaction: the broker works",
    "aborted: the broker works",
    "letter: the broker works",
    "first send: the broker works",
    "loop: the broker works",
    "own consumer: the broker works",
    "sendTo: the broker works",
  ],
);

function stageOf({ client, clock, cluster, simulation, sleep }: SimulatedWorld, broker: Cell["broker"]): Stage {
  const { links, network } = simulation;
  const { node } = cluster.faults.broker(0);
  // Apache Pulsar needs several writes to end a transaction.
  cluster.faults.commands.delay("END_TXN_RESPONSE", 100);
  return {
    client: client("program"),
    witness: client("witness"),
    patienceMs: 2000,
    topic: (name) => name,
    now: () => clock.monotonicMs(),
    sleep,
    throttle(bytesPerSecond) {
      network.faults.bandwidthBytesPerSecond = bytesPerSecond;
    },
    disturb() {
      if (broker === "silent") links.partition("program", node);
      if (broker === "gone") {
        network.refuse(node, true);
        network.cut("program");
      }
      return () => {
        links.heal();
        network.refuse(node, false);
      };
    },
  };
}

/** Runs a cell in a simulation, whose durations do not depend on the machine. A round trip takes 10 ms. */
async function simulated(cell: Cell): Promise<Outcome> {
  const options = { faults: { network: { delayMsMin: 5, delayMsMax: 5 } }, cluster: { bookies: 1 }, limitMs: 600_000 };
  const unhandled: unknown[] = [];
  const onUnhandled = (error: unknown): void => void unhandled.push(error);
  process.on("unhandledRejection", onUnhandled);
  try {
    const { result } = await simulate(1, (world) => play(stageOf(world, cell.broker), cell), options);
    await setImmediate();
    expect.soft(unhandled, `unhandled rejections of ${cell.ending.name}`).toEqual([]);
    return result;
  } finally {
    process.off("unhandledRejection", onUnhandled);
  }
}

/** Writes 1, 2, 3, 5 as `1-3,5`. */
function ranges(numbers: readonly number[]): string {
  const sorted = numbers.toSorted((a, b) => a - b);
  const parts = sorted.map((n, i) => (sorted[i - 1] !== n - 1 ? `,${n}` : sorted[i + 1] !== n + 1 ? `-${n}` : ""));
  return parts.join("").slice(1);
}

function lineOf({ ending }: Cell, outcome: Outcome): string {
  const { answers, finished, aborted, stored, delivered, errors, pending, isBlocked } = outcome;
  const calls = answers.map(({ result, ms }) => (result === "pending" ? result : `${ms} ms ${result}`));
  const jobs = Object.entries({ finished, aborted, stored, delivered }).filter(([, numbers]) => numbers.length > 0);
  const facts = [
    ...jobs.map(([name, numbers]) => `${name} ${ranges(numbers)}`),
    ...errors,
    ...pending.map((name) => `${name} is pending`),
    ...(isBlocked ? ["blocked"] : []),
  ];
  return `${ending.name.padEnd(35)}| ${calls.join(", ").padEnd(22)} | ${facts.join("; ")}`.trimEnd();
}

for (const work of WORKS) {
  describe(work.name, () => {
    for (const [section, broker, includes] of SECTIONS) {
      // Unlike a test that is left out, a skipped test keeps its snapshot.
      it.runIf(SAMPLE.includes(`${work.name}: ${section}`))(section, async () => {
        const lines: string[] = [];
        for (const ending of endingsFor(work).filter(includes)) {
          const cell = { work, ending, broker };
          const outcome = await simulated(cell);
          const line = lineOf(cell, outcome);
          expect.soft(brokenRules(cell, outcome), line).toEqual([]);
          lines.push(line);
        }
        expect(`\n${lines.join("\n")}\n`).toMatchSnapshot();
      });
    }
  });
}
