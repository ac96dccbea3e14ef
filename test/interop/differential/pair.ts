import { type CryptoKeyReader, type Logger, PulsarClient } from "@pulsewire/client";
import type { PulsarAdmin } from "@pulsewire/client/admin";
import { Side } from "./side.ts";
import type { Step } from "./step.ts";
import { consumerPermits, differences, ENTRY_COUNTS, visibleStats } from "./visible-stats.ts";
import { PLAIN_WALK, type Rules, type Walk } from "./walk.ts";

/** How long a message may take to arrive, in ms, before it counts as missing. */
const ARRIVAL_MS = 8_000;
/** How long the real broker may take for what ours has delivered. A failed recovery of transactions stalls it for 30 s. */
const STALL_MS = 45_000;
/** How long statistics may differ, in ms: brokers update some of them in the background. */
const STATS_MS = 3_000;
/** How long nothing may arrive after the last step, in ms. */
const QUIET_MS = 100;

export interface Server {
  readonly name: string;
  readonly serviceUrl: string;
  readonly adminUrl: string;
  readonly admin: PulsarAdmin;
}

export interface PairOptions {
  /** Our server and the real one. */
  readonly servers: readonly [Server, Server];
  /** An existing namespace without, and one with, deduplication. */
  readonly namespaces: readonly [plain: string, deduplicating: string];
  readonly run: string;
  readonly rules: Rules;
  readonly keys: CryptoKeyReader;
}

/** Returns the acknowledged messages that have arrived again. How often depends on the timing of reconnections. */
const repeatsOf = ({ model }: Side): string => String([...new Set(model.repeated)].sort((a, b) => a - b));

/** The same walk on two servers. */
export class Pair {
  readonly #sides: readonly [Side, Side];
  readonly #servers: readonly [Server, Server];
  readonly #topic: string;
  readonly #ignored: readonly string[];
  /** False in the reproduction of a quirk, which expects the real broker to miss messages. */
  readonly #toleratesStalls: boolean;
  /** A consumer hides repeated messages that it has acknowledged itself, and in a Shared subscription chance decides who gets them. */
  readonly #comparesRepeats: boolean;
  readonly #problems: string[] = [];
  #changed: () => void = () => undefined;
  /** A seek to the last message finds only its last chunk, and deduplication leaves incomplete messages behind. */
  #mayLackChunks: boolean;
  /** Our client reads missing chunks from the topic, which would hide that our server has not delivered them. */
  readonly #repairs: Logger = {
    debug: (text) => {
      if (!this.#mayLackChunks && text.includes("reading the earlier chunks")) this.#problems.push(`ours: ${text}`);
    },
    info: () => undefined,
    warn: () => undefined,
    error: () => undefined,
  };

  constructor({ servers, namespaces, run, rules, keys }: PairOptions, walk: Walk) {
    this.#servers = servers;
    this.#toleratesStalls = walk.seed !== PLAIN_WALK.seed;
    this.#comparesRepeats = walk.type !== "Shared" || walk.consumersMax === 1;
    this.#mayLackChunks = walk.deduplication;
    this.#ignored = walk.deduplication && walk.packings.includes("chunks") ? ENTRY_COUNTS : [];
    this.#topic = `persistent://${namespaces[walk.deduplication ? 1 : 0]}/${run}-${walk.seed}`;
    // a connection of its own for each walk, so that none disturbs another
    const side = ({ name, serviceUrl, admin }: Server): Side => {
      const client = new PulsarClient({ serviceUrl, ...(name === servers[0].name ? { logger: this.#repairs } : {}) });
      return new Side({
        name,
        client,
        admin,
        topic: this.#topic,
        walk,
        rules,
        keys,
        onDelivery: () => this.#changed(),
      });
    };
    this.#sides = [side(servers[0]), side(servers[1])];
  }

  get model(): Side["model"] {
    return this.#sides[0].model;
  }

  get problems(): readonly string[] {
    return [...this.#problems, ...this.#sides.flatMap(({ name, problems }) => problems.map((p) => `${name}: ${p}`))];
  }

  begin(): Promise<boolean> {
    return this.#both((side) => side.begin());
  }

  /** Returns false if something went wrong. */
  async perform(step: Step): Promise<boolean> {
    this.#mayLackChunks ||= step.do === "seek" && step.to === "last message";
    if (!(await this.#both((side) => side.perform(step)))) return false;
    return (await this.#arrived()) && (await this.#agree()) && (await this.#arrived());
  }

  async staysQuiet(): Promise<void> {
    await new Promise((resolve) => setTimeout(resolve, QUIET_MS));
  }

  async end(): Promise<void> {
    await Promise.all(
      this.#sides.map((side) => side.end().catch((e: unknown) => side.problems.push(`at the end: ${e}`))),
    );
  }

  /** A step that one server refuses has to be refused by the other one, with the same code. */
  async #both(action: (side: Side) => Promise<void>): Promise<boolean> {
    const outcomes = await Promise.all(
      this.#sides.map((side) =>
        action(side).then(
          () => "done",
          (error: unknown) => `${(error as { code?: unknown }).code ?? "failed"}: ${error}`,
        ),
      ),
    );
    if (outcomes.some((outcome) => outcome !== "done")) this.#problems.push(`ours ${outcomes[0]}; real ${outcomes[1]}`);
    return this.problems.length === 0;
  }

  /** Waits until both sides have everything that is due and hold the same messages. */
  async #arrived(): Promise<boolean> {
    const [ours, real] = this.#sides;
    const settled = (): boolean =>
      this.#sides.every(({ model }) => model.due.length === 0) &&
      String(ours.model.heldLabels) === String(real.model.heldLabels) &&
      (!this.#comparesRepeats || repeatsOf(ours) === repeatsOf(real));
    const isStalled = (): boolean => this.#toleratesStalls && ours.model.due.length === 0;
    if (!(await this.#until(ARRIVAL_MS, settled)) && !(isStalled() && (await this.#until(STALL_MS, settled)))) {
      for (const [i, side] of this.#sides.entries()) {
        const { name, model } = side;
        const missing = model.due.map(({ label }) => label);
        const permits = await consumerPermits((this.#servers[i] as Server).admin, this.#topic);
        const misses = missing.length > 0 ? ` and misses ${missing}` : "";
        this.#problems.push(
          `${name} holds ${model.heldLabels}${misses}; repeated: ${repeatsOf(side)}; permits: ${permits}`,
        );
      }
    }
    await Promise.all(this.#sides.map((side) => side.acknowledgeRepeated()));
    return this.problems.length === 0;
  }

  /** Waits for an arrival at a time until a condition holds. Returns false if it does not in time. */
  async #until(ms: number, condition: () => boolean): Promise<boolean> {
    const endMs = performance.now() + ms;
    while (this.problems.length === 0 && !condition()) {
      const leftMs = endMs - performance.now();
      if (leftMs <= 0) return false;
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, leftMs);
        this.#changed = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
    return true;
  }

  async #agree(): Promise<boolean> {
    const endMs = performance.now() + STATS_MS;
    for (;;) {
      const [ours, real] = this.#servers;
      const stats = await Promise.all([
        visibleStats(ours.adminUrl, this.#topic),
        visibleStats(real.adminUrl, this.#topic),
      ]);
      const found = differences(...stats, this.#ignored);
      if (found.length === 0) {
        for (const { model } of this.#sides)
          if (model.singleActive) model.activate(stats[0].activeConsumerName as string);
        return this.problems.length === 0;
      }
      if (performance.now() > endMs) {
        this.#problems.push(...found);
        return false;
      }
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }
}
