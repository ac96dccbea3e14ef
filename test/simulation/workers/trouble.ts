import { type CryptoKeyReader, UnavailableError } from "@pulsewire/client";
import { type Command, CommandType, createFrameDecoder, encodeFrame, ServerError } from "@pulsewire/protocol";
import type { Channel, Clock } from "@pulsewire/runtime";
import { sleep } from "../producing.ts";
import { type Call, NEVER, type WorkerRecord } from "./worker-history.ts";
import { DATABASE_TROUBLES, type TroubleKind } from "./worker-plan.ts";
import { KEYS, type WorkerWorld } from "./worker-world.ts";

/** Time in ms by which a query to a silent database outlasts the time limit of its handler. */
const OVERRUN_MS = 2_000;

/** Lets one worker meet the trouble of the plan, and records when it first does. */
export class Trouble {
  readonly #world: WorkerWorld;
  readonly #worker: WorkerRecord;

  constructor(world: WorkerWorld, worker: WorkerRecord) {
    this.#world = world;
    this.#worker = worker;
  }

  /** Returns whether a query that starts now finds the database down. */
  meetsOutage(): boolean {
    return DATABASE_TROUBLES.some((kind) => this.#meets(kind));
  }

  /** Returns what happens to a call that starts now. Only one call of a run hangs. */
  fateOfCall(): Call["fate"] {
    if (this.meetsOutage()) return "refused";
    const isFirst = this.#world.history.workers.every(({ troubledMs }) => troubledMs === NEVER);
    return isFirst && this.#meets("hanging call") ? "hangs" : "works";
  }

  /** Rejects as the application does without its database. */
  async refuse(clock: Clock, workMs: number): Promise<never> {
    const { trouble, retryAfterMs, ackTimeoutMs = 0 } = this.#world.plan;
    const waitMs = trouble === "timeouts" ? ackTimeoutMs + OVERRUN_MS : workMs;
    if (waitMs > 0) await sleep(clock, waitMs);
    const cause = new Error("no database");
    throw trouble === "unavailable"
      ? new UnavailableError("the database is down", { cause, retryAfterMs: retryAfterMs as number })
      : cause;
  }

  keyStore(): CryptoKeyReader {
    const { getPrivateKey } = KEYS as Required<CryptoKeyReader>;
    const Failure = this.#world.plan.isUnclear ? Error : UnavailableError;
    return {
      ...KEYS,
      getPrivateKey: (name, metadata) =>
        this.#isRefusedBy("key store") ? Promise.reject(new Failure("fetch failed")) : getPrivateKey(name, metadata),
    };
  }

  /** Replaces the answers of the schema registry or of the transaction coordinator with errors. */
  intercept(channel: Channel): void {
    const { trouble } = this.#world.plan;
    if (trouble !== "registry" && trouble !== "coordinator") return;
    const setSink = channel.setSink.bind(channel);
    channel.setSink = (sink) => {
      const frames = createFrameDecoder({
        onFrame: (command, entry) => {
          sink.onData(encodeFrame(this.#answerFor(command), entry?.length));
          if (entry !== undefined) sink.onData(entry);
        },
      });
      setSink({
        onData: (chunk) => frames.push(chunk),
        onDrain: () => sink.onDrain(),
        onClose: (error) => sink.onClose(error),
      });
    };
  }

  #answerFor(command: Command): Command {
    const { type, body } = command;
    if (type === CommandType.GET_SCHEMA_RESPONSE && this.#isRefusedBy("registry")) {
      const { requestId } = body;
      const errorCode = this.#world.plan.isUnclear ? ServerError.UnknownError : ServerError.ServiceNotReady;
      return { type, body: { requestId, errorCode, errorMessage: "no registry" } };
    }
    if (type === CommandType.NEW_TXN_RESPONSE && this.#meets("coordinator")) {
      const { requestId } = body;
      return {
        type,
        body: { requestId, error: ServerError.TransactionCoordinatorNotFound, message: "no coordinator" },
      };
    }
    return command;
  }

  /** Returns whether a request to a service fails now, and records the first success after its trouble. */
  #isRefusedBy(service: "key store" | "registry"): boolean {
    if (this.#meets(service)) return true;
    const { plan, nowMs } = this.#world;
    const worker = this.#worker;
    if (plan.trouble === service && worker.troubledMs < NEVER) worker.servedMs = Math.min(worker.servedMs, nowMs);
    return false;
  }

  #meets(kind: TroubleKind): boolean {
    const { plan, history, nowMs } = this.#world;
    if (plan.trouble !== kind || history.trouble === undefined || nowMs >= history.trouble.untilMs) return false;
    this.#worker.troubledMs = Math.min(this.#worker.troubledMs, nowMs);
    return true;
  }
}
