import { join } from "node:path";
import { type Program, startProgram } from "../../support/program.ts";
import { IN_FLIGHT, KEEPER, newHistories, PLANS, type TopicHistory, textOf, WORKER } from "./workload.ts";

const program = join(import.meta.dirname, "workload.py");

/** The same as `Workload`, with the official Python client. It does not confirm acknowledgements. */
export class PythonWorkload {
  readonly histories: TopicHistory[];
  readonly wrong: string[] = [];
  readonly #python: Program;
  readonly #ready: Promise<void>;
  readonly #sizes: ReadonlyMap<string, number>;
  #stopped = false;

  /** @param round The topic names contain this number. */
  constructor(python: string, serviceUrl: string, round: number) {
    this.#sizes = new Map(PLANS.map(({ topic, size }) => [`${topic}-${round}`, size]));
    this.histories = newHistories(round);
    const topics = PLANS.map(({ batching, size }, i) => ({ topic: this.histories[i]?.topic, batching, size }));
    const plan = JSON.stringify({ topics, worker: WORKER, keeper: KEEPER, in_flight: IN_FLIGHT });
    const ready = Promise.withResolvers<void>();
    const output = (line: string): void => (line === "ready" ? ready.resolve() : this.#take(line));
    this.#python = startProgram(python, [program, serviceUrl, plan], { input: "pipe", output });
    void this.#python.exit.then(() =>
      ready.reject(new Error("the Python workload ended before all clients were connected")),
    );
    this.#ready = ready.promise;
  }

  /** Resolves when all clients are connected. */
  start(): Promise<void> {
    return this.#ready;
  }

  expectEnd(): void {
    this.#stopped = true;
  }

  /** Call it after the server has ended. Resolves when all results are known. */
  async close(): Promise<void> {
    await this.#python.stop("SIGKILL");
  }

  #take(line: string): void {
    const [event, topic, number = ""] = line.split(" ");
    if (event === "ended" && !this.#stopped) this.wrong.push(`while the server ran: ${line}`);
    const history = this.histories.find((one) => one.topic === topic);
    if (history === undefined) return;
    const text = textOf(number, this.#sizes.get(history.topic) ?? 0);
    if (event === "sent") history.sent.push(text);
    else if (event === "stored") history.stored.add(text);
    else if (event === "acknowledging") history.acknowledging.add(text);
  }
}
