import { join } from "node:path";
import type { Context, Suite } from "../context.ts";
import { type Findings, OURS } from "../figures.ts";
import { FROM_SOURCES, output } from "../program.ts";

const program = join(import.meta.dirname, "../programs/lose-broker.ts");
/** Marking the last ledger, closing it, and one transaction for the next ledger, the list and the cursors. */
const WRITES_PER_TOPIC = 3;
const TAKEOVER_MS = 5;

interface Loss {
  topics: number;
  topicsBack: number;
  sent: number;
  lost: number;
  storedTwice: number;
  writesPerTopic: number;
  singleMedianMs: number;
  waitedMedianMs: number;
  waitedMaxMs: number;
  longestTurnMs: number;
}

async function run({ quick, progress }: Context): Promise<Findings> {
  const topics = quick ? 400 : 4000;
  progress(`loss of a broker with ${topics} topics`);
  const args = [String(topics), String(topics / 4)];
  const { lines } = await output([process.execPath, ...FROM_SOURCES, program, ...args], {}, 900_000);
  const loss = JSON.parse(lines.at(-1) as string) as Loss;
  const { sent, lost, storedTwice, topicsBack } = loss;
  if (topicsBack < loss.topics) throw new Error(`only ${topicsBack} of ${loss.topics} topics are available again`);
  if (lost > 0) throw new Error(`${lost} of ${sent} messages are lost`);
  if (storedTwice > 0) throw new Error(`${storedTwice} messages are stored twice despite deduplication`);
  const figure = (what: string, value: number, unit: string, target?: number) => ({
    ...{ what, who: OURS, value, unit, more: false },
    ...(target === undefined ? {} : { target }),
  });
  return {
    figures: [
      figure("metadata writes for each topic", loss.writesPerTopic, "writes", WRITES_PER_TOPIC),
      figure("a single takeover, median", loss.singleMedianMs, "ms", TAKEOVER_MS),
      figure("until a topic accepts messages again, median", loss.waitedMedianMs, "ms"),
      figure("until all topics accept messages again", loss.waitedMaxMs, "ms"),
      figure("longest CPU time without serving clients", loss.longestTurnMs, "ms"),
    ],
    notes: [`${loss.topics} topics. None of ${sent} messages was lost, and none was stored twice.`],
  };
}

/** Kills a broker under load, and measures how the other two take over its topics. */
export const brokerLoss: Suite = { name: "broker-loss", title: "Loss of a broker", run };
