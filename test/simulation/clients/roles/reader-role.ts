import { type Message, MessageId, type Reader, type ReaderStart } from "@pulsewire/client";
import { pick } from "../../pick.ts";
import type { Application, Role } from "../application.ts";
import { type Call, placeOf, type Target } from "../client-history.ts";
import { MAIN, OTHER, type ReaderPlan } from "../client-plan.ts";
import { EPOCH_MS } from "../client-world.ts";
import { deliveryOf, schemaOf } from "../feed-values.ts";

/** Matches the line that a reader without `onGap` logs. */
const LOGGED_GAP = /(feed-a(?:-partition-\d+)?): messages may be missing/;
const SEEKS_MAX = 3;

type Start = (ReaderStart | { startPosition: string }) & { topic?: string; startMessageIdInclusive?: boolean };

/** Reads the main topic, sometimes stores its position, and continues there after a crash or an error. */
export class ReaderRole implements Role {
  readonly #application: Application;
  readonly #plan: ReaderPlan;
  /** The open reader, unless it is seeking. */
  #reader: Reader<unknown> | undefined;
  #stored: { position: string; after: number; storedMs: number } | undefined;
  #seeks = 0;

  constructor(application: Application, plan: ReaderPlan) {
    this.#application = application;
    this.#plan = plan;
  }

  async run(): Promise<void> {
    const application = this.#application;
    this.#reader = undefined;
    if (application.random.float() < 0.2) await this.#misuse();
    const [reader, opening] = await this.#open();
    this.#reader = reader;
    this.#store(0.8);
    try {
      if (this.#plan.way === "listener") await application.watch(opening, application.failure());
      else if (this.#plan.way === "iterator") await application.watch(opening, this.#iterate(reader));
      else await this.#poll(reader, opening);
    } finally {
      this.save();
      await reader.close();
    }
  }

  save(): void {
    this.#store(0.5);
    this.#reader = undefined;
  }

  onLog(level: string, text: string): void {
    const partition = LOGGED_GAP.exec(text)?.[1];
    if (level !== "debug" && partition !== undefined)
      this.#application.observe({ kind: "gap", partition, reason: "logged" });
  }

  #open(): Promise<[Reader<unknown>, Call]> {
    const application = this.#application;
    const stored = this.#stored;
    const [target, start] = this.#drawStart();
    return application.call("open", stored ? `at position ${stored.after}` : JSON.stringify(target), async (call) => {
      application.observe(stored ? { kind: "resume", ...stored, call } : { kind: "start", target, call });
      return [await this.#create(stored ? { startPosition: stored.position } : start), call];
    });
  }

  #create(start: Start): Promise<Reader<unknown>> {
    const application = this.#application;
    const { plan } = application.world;
    const { receiverQueueSize, readCompacted, way, hasOnGap } = this.#plan;
    return application.client.createReader<unknown>({
      topic: MAIN,
      subscriptionRolePrefix: application.name,
      receiverQueueSize,
      readCompacted,
      autoUpdatePartitionsIntervalMs: plan.discoveryMs,
      ...schemaOf(plan),
      ...(hasOnGap ? { onGap: application.onGap } : {}),
      ...(way === "listener" ? { readerListener: (message) => this.#handle(message) } : {}),
      ...start,
    });
  }

  #drawStart(): [Target, Start] {
    const { random, world, site } = this.#application;
    const { start: kind } = this.#plan;
    if (kind === "latest" || kind === "last") {
      return [{ kind }, { startMessageId: MessageId.latest, startMessageIdInclusive: kind === "last" }];
    }
    if (kind === "time") {
      const rollbackMs = 1_000 * (1 + random.integer(4));
      return [{ kind, timeMs: world.nowMs - rollbackMs }, { startMessageFromRollbackDurationMs: rollbackMs }];
    }
    const inclusive = kind === "idInclusive";
    const drawn = kind === "earliest" || (site.partitions.get(MAIN) ?? 0) > 1 ? undefined : this.#drawId(inclusive);
    if (drawn === undefined) return [{ kind: "earliest" }, { startMessageId: MessageId.earliest }];
    return [drawn[0], { startMessageId: drawn[1], startMessageIdInclusive: inclusive }];
  }

  /** Returns a recent message of the first partition. */
  #drawId(inclusive: boolean): [Target, MessageId] | undefined {
    const { random, site } = this.#application;
    const recent = site.source.receipts.filter(({ id }) => id.partition <= 0).slice(-8);
    if (recent.length === 0) return undefined;
    const { label, id } = pick(random, recent);
    const partition = id.partition < 0 ? MAIN : `${MAIN}-partition-0`;
    return [{ kind: "id", partition, copy: { label, place: placeOf(id) }, inclusive }, id];
  }

  async #iterate(reader: Reader<unknown>): Promise<void> {
    for await (const message of reader) await this.#handle(message);
  }

  async #poll(reader: Reader<unknown>, opening: Call): Promise<void> {
    const application = this.#application;
    for (;;) {
      const maySeek = this.#plan.seeks && this.#seeks < SEEKS_MAX && application.world.isActive;
      if (maySeek && application.random.float() < 0.1) await this.#seek(reader);
      if (this.#plan.way === "available") {
        await application.call("ask", "hasMessageAvailable", async (call) => {
          if (!(await reader.hasMessageAvailable())) application.observe({ kind: "end", call });
        });
      }
      await this.#handle(await application.watch(opening, reader.readNext()));
    }
  }

  async #seek(reader: Reader<unknown>): Promise<void> {
    const application = this.#application;
    const { random, world } = application;
    const inclusive = random.float() < 0.5;
    const timeMs = Math.floor(world.nowMs) - random.integer(5_000);
    const byTime: [Target, number] = [{ kind: "time", timeMs }, EPOCH_MS + timeMs];
    const [target, position] = pick<[Target, MessageId | number]>(random, [
      [{ kind: "earliest" }, MessageId.earliest],
      [{ kind: "latest" }, MessageId.latest],
      byTime,
      this.#drawId(inclusive) ?? byTime,
    ]);
    this.#seeks++;
    this.#reader = undefined;
    await application.call("seek", JSON.stringify(target), (call) => {
      application.observe({ kind: "seek", target, call });
      return reader.seek(position, target.kind === "id" ? { inclusive } : {});
    });
    this.#reader = reader;
    this.#store(0.5);
  }

  #handle(message: Message<unknown>): Promise<void> {
    this.#application.observe(deliveryOf(message));
    this.#store(0.3);
    return this.#application.work(this.#plan.workMsMax);
  }

  #store(probability: number): void {
    const application = this.#application;
    if (this.#reader === undefined || application.random.float() >= probability) return;
    const { position } = this.#reader;
    this.#stored = { position, after: application.record.observations.length, storedMs: application.world.nowMs };
    application.note(`stores position ${this.#stored.after}`);
  }

  /** Tries a start that the client must reject. */
  async #misuse(): Promise<void> {
    const application = this.#application;
    const { random, world } = application;
    const position = this.#stored?.position;
    const id = this.#drawId(false)?.[1];
    const starts: [string, Start][] = [];
    if (id !== undefined && world.plan.partitions > 1 && !world.plan.reshapes)
      starts.push(["one partition's id", { startMessageId: id }]);
    if (position !== undefined) {
      const at = random.integer(position.length - 1);
      const changed = position.slice(0, at) + (position[at] === "1" ? "2" : "1") + position.slice(at + 1);
      starts.push(
        ["a truncated position", { startPosition: position.slice(0, at) }],
        ["a changed position", { startPosition: changed }],
        ["another topic's position", { topic: OTHER, startPosition: position }],
      );
    }
    if (starts.length === 0) return;
    const [detail, start] = pick(random, starts);
    const options = { topic: MAIN, ...start };
    await (await application.call("misuse", detail, () => application.client.createReader(options))).close();
  }
}
