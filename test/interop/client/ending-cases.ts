// The rows with transactions of `test/scenario/ending`, in real time. Apache Pulsar commits more slowly than our server.
import { randomUUID } from "node:crypto";
import { PulsarClient } from "@pulsewire/client";
import { it } from "vitest";
import { endingsFor } from "../../scenario/ending/endings.ts";
import { type Cell, play } from "../../scenario/ending/play.ts";
import { brokenRules } from "../../scenario/ending/rules.ts";
import { WORKS } from "../../scenario/ending/works.ts";
import type { ServerAddress } from "../../support/process.ts";
import { sleep } from "./kit.ts";

const ENDINGS = ["client close", "client drain", "client short drain", "consumer close", "consumer drain"];

/** These endings run ten times, so that they meet different steps of a transaction. */
const REPEATED = [
  ["busy loop with a transaction", "client drain"],
  ["busy run with a transaction", "client close"],
] as const;

/** Only the simulation judges durations, because a busy machine stretches them. */
const RULES_OF_TIME = ["late", "slow"];

function cellOf(workName: string, endingName: string, delayMs = 1): Cell {
  const work = WORKS.find(({ name }) => name === workName)!;
  return { work, ending: endingsFor(work).find(({ name }) => name === endingName)!, broker: "works", delayMs };
}

/** Runs a cell on topics of its own, and returns a line for each rule that it breaks. */
async function faultsOf(cell: Cell, { serviceUrl }: ServerAddress): Promise<string[]> {
  await using client = new PulsarClient({ serviceUrl });
  await using witness = new PulsarClient({ serviceUrl });
  const id = randomUUID();
  const topic = (name: string): string => `${name}-${id}`;
  const outcome = await play({ client, witness, topic, patienceMs: 15_000, now: () => performance.now(), sleep }, cell);
  const broken = brokenRules(cell, outcome).filter((rule) => !RULES_OF_TIME.includes(rule));
  return broken.map((rule) => `${rule}: ${cell.ending.name} after ${cell.delayMs} ms [${outcome.errors}]`);
}

export function testEndings(server: () => ServerAddress): void {
  const test = (name: string, cells: readonly Cell[]): void =>
    it.concurrent(name, async ({ expect }) => {
      const faults = await Promise.all(cells.map((cell) => faultsOf(cell, server())));
      expect(faults.flat()).toEqual([]);
    });

  for (const { name } of WORKS.filter(({ stores }) => stores === "commit")) {
    const cells = ENDINGS.map((ending) => cellOf(name, ending));
    test(name, cells);
  }
  for (const [work, ending] of REPEATED) {
    const cells = Array.from({ length: 10 }, (_, i) => cellOf(work, ending, 1 + 7 * i));
    test(`${work}: ${ending}, ten times`, cells);
  }
}
