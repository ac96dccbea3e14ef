// Runs one cell of the table, and records what an application and its neighbours can see.
import type { CloseResult, Consumer } from "@pulsewire/client";
import { type Call, type Ending, SECOND_CALL_MS } from "./endings.ts";
import { codeOf, JOB_MS, Program, type Stage } from "./program.ts";
import type { Work } from "./works.ts";

export interface Cell {
  readonly work: Work;
  readonly ending: Ending;
  readonly broker: "works" | "gone" | "silent";
  /** The time between the work's `midway` and the ending, in ms. Default 1. */
  readonly delayMs?: number;
}

export interface Answer {
  readonly call: Call;
  /** `drained`, `not drained`, `resolves`, `pending`, or the code of an error. */
  result: string;
  ms: number;
}

export interface Outcome {
  readonly answers: readonly Answer[];
  readonly started: readonly number[];
  readonly finished: readonly number[];
  /** The jobs that had finished when the ending returned. */
  readonly finishedInTime: readonly number[];
  readonly aborted: readonly number[];
  readonly errors: readonly string[];
  readonly pending: readonly string[];
  /** The invoices or letters that a consumer gets. */
  readonly stored: readonly number[];
  /** The orders that the subscription delivers afterwards. */
  readonly delivered: readonly number[];
  /** Whether an open transaction has kept a later message from the consumer of the invoices. */
  readonly isBlocked: boolean;
}

/** Longer than every default time limit of the client, and than the timeout of a transaction. */
const LIMIT_MS = 75_000;

export async function play(stage: Stage, cell: Cell): Promise<Outcome> {
  const { work, ending, delayMs = 1 } = cell;
  const answers = ending.calls.map((call): Answer => ({ call, result: "pending", ms: Number.POSITIVE_INFINITY }));
  let repair: (() => void) | undefined;
  let hasBegun = false;
  let endedMs = Number.POSITIVE_INFINITY;

  // The client recognises work that awaits its own ending only through a direct chain of `await`.
  const make = async (answer: Answer): Promise<void> => {
    const startMs = stage.now();
    try {
      const result = (await answer.call.make(program)) as CloseResult;
      answer.result = answer.call.timeoutMs === undefined ? "resolves" : result.drained ? "drained" : "not drained";
    } catch (error) {
      answer.result = codeOf(error);
    }
    answer.ms = Math.round(stage.now() - startMs);
    if (answers.every(({ result }) => result !== "pending")) endedMs = stage.now();
  };
  const end = async (): Promise<void> => {
    repair = stage.disturb?.();
    if (answers[1] !== undefined) void stage.sleep(SECOND_CALL_MS).then(() => make(answers[1]!));
    await make(answers[0]!);
  };
  const program = new Program(stage, async () => {
    if (hasBegun) return;
    hasBegun = true;
    const moment = stage.sleep(delayMs);
    if (ending.inside === undefined) return void moment.then(end);
    await moment;
    if (ending.inside === "awaited") await end();
    else void end();
  });

  const invoices = await prepare(program, work);
  await work.start(program);
  await until(stage, () => endedMs <= stage.now());
  const observedAnswers = answers.map((answer) => ({ ...answer }));
  repair?.();
  if (ending.calls[0].closes !== "client") {
    // The process lives on, and its other work can finish.
    await stage.sleep(4 * JOB_MS);
    void program.watch("the last close", stage.client.close());
  }
  await stage.sleep(JOB_MS);
  await until(stage, () => program.pending.size === 0);

  const { numbers: stored, isBlocked } = await readRest(stage, invoices, "invoices");
  const { numbers: delivered } = await readRest(
    stage,
    await stage.witness.subscribe(program.optionsOf("orders")),
    "orders",
  );
  const finished = [...program.finished];
  return {
    answers: observedAnswers,
    started: [...program.started],
    finished: finished.map(([job]) => job),
    finishedInTime: finished.filter(([, ms]) => ms <= endedMs).map(([job]) => job),
    aborted: [...program.aborted],
    errors: [...program.errors],
    pending: [...program.pending].map(({ name }) => name),
    stored,
    delivered,
    isBlocked,
  };
}

/** Stores the orders, each in its own entry, and returns a consumer of the invoices. */
async function prepare(program: Program, { orders = 2, stores, isCold }: Work): Promise<Consumer> {
  const { witness, client, topic } = program.stage;
  await (await witness.subscribe(program.optionsOf("orders"))).close();
  const invoices = await witness.subscribe(program.optionsOf("invoices"));
  for (let order = 1; order <= orders; order++) await witness.send(topic("orders"), `${order}`);
  if (stores !== undefined && !isCold) await client.send(topic("invoices"), "first");
  return invoices;
}

/** Sends a marker, and returns the numbers that a consumer gets. An open transaction holds the marker back until its timeout. */
async function readRest(stage: Stage, consumer: Consumer, topic: string) {
  await stage.witness.send(stage.topic(topic), "marker");
  const startMs = stage.now();
  const texts: string[] = [];
  while (!texts.includes("marker")) texts.push((await consumer.receive(LIMIT_MS)).text());
  const isBlocked = stage.now() - startMs > stage.patienceMs;
  // The orders of a transaction that has just been aborted can follow the marker.
  await stage.sleep(500);
  while (consumer.queuedMessages > 0) texts.push((await consumer.receive()).text());
  return { numbers: texts.map(Number).filter(Number.isInteger), isBlocked };
}

/** Waits for a condition, but at most for `LIMIT_MS`. */
async function until(stage: Stage, isMet: () => boolean): Promise<void> {
  for (const limitMs = stage.now() + LIMIT_MS; !isMet() && stage.now() < limitMs;) await stage.sleep(250);
}
