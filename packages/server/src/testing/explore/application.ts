import { PulsarClient } from "@pulsewire/client";
import { murmur3Hash } from "@pulsewire/protocol";
import type { Channel, Clock, ServerRuntime, UnsettledMessage } from "@pulsewire/runtime";
import { gatedClock } from "../../cluster/faults/gated-runtime.ts";
import { NodeGate } from "../../cluster/faults/node-gate.ts";
import type { TestClientOptions } from "../test-cluster.ts";
import type { Behaviour } from "./behaviours.ts";
import type { CleanUps } from "./clean-ups.ts";
import type { Point } from "./decisions.ts";
import { DurableViews, ENDED, isPromise, type Stepping } from "./durable.ts";
import { FailedCallError, failedCallOf } from "./failed-call.ts";
import { Leases } from "./leases.ts";
import { type ClientOwner, never, type ObservedClients } from "./observed-clients.ts";
import type { ProcessContexts } from "./process-contexts.ts";
import type { Scene } from "./scene.ts";
import { COLLECTING_MS } from "./skipping-clock.ts";

/** One process of the application, which `explore` can crash. */
export interface Instance {
  /** A client that ends with the process. A crash can happen before and after each send, acknowledgement and commit. */
  readonly client: PulsarClient;
  /** Options for such a client that the application creates itself, also with `compat`. */
  readonly clientOptions: TestClientOptions;
  /**
   * Returns a view of something that outlives the process, such as a database. A crash can happen before and after each
   * call of its methods and those of its parts, and `failed-call` makes these calls fail. The calls of a crashed process
   * have no effect, and resolve only in a function of `onExit`.
   * @param name Stands for the object in reports. Default: `store`.
   */
  durable<T extends object>(target: T, name?: string): T;
  /**
   * Adds a function that releases what the operating system would: timers, ports, and connections with their open
   * transactions. It runs after a crash, before the next start, and at the end of the run. The last one runs first.
   *
   * @example
   * onExit(() => database.exec("ROLLBACK"));
   */
  onExit(cleanUp: () => unknown): void;
}

/** An application that `launch` has started. */
export interface Launched<T> {
  /** What the start of the current process has returned. */
  readonly current: T;
}

/** The longest time that the start of an application may skip, in ms. */
const START_MS = 5000;

const ACKNOWLEDGE_LAST =
  "A process can end between any two steps, and an acknowledged message does not come again. Acknowledge last.";

const ROLL_BACK =
  "The process had begun an SQL transaction. A real crash rolls it back, so do the same here with onExit of launch.";
/** Finds the statements that begin and end an SQL transaction in the text of a step. */
const SQL_TRANSACTION = /\(["']\s*(?:(begin|start transaction)|commit|end|rollback(?! to))\b[^(]*\)$/i;

export interface ApplicationParts {
  readonly scene: Scene;
  readonly serviceUrl: string;
  readonly runtime: ServerRuntime;
  readonly clients: ObservedClients;
  /** What runs at the end of the run. */
  readonly cleanUps: CleanUps;
  readonly contexts: ProcessContexts;
  /** The platform's clock. */
  readonly real: Clock;
  /** Counts as work of the application until a promise has settled. */
  track(restarting: Promise<unknown>): void;
  /** Called if the application cannot start again. */
  onFailed(error: unknown): void;
}

/** Starts an application, and starts it again after each crash. */
export function launch<T>(
  parts: ApplicationParts,
  start: (instance: Instance) => T | Promise<T>,
): Promise<Launched<T>> {
  if (typeof start !== "function") throw new TypeError(`launch needs a function that starts the application`);
  const first = Promise.withResolvers<Launched<T>>();
  const launched: { current?: T } = {};
  let process: ApplicationProcess;
  let isOver = false;
  const begin = async (): Promise<void> => {
    const own = new ApplicationProcess(parts, restart);
    process = own;
    try {
      const current = await parts.contexts.start(own.runtime, () => Promise.race([start(own.instance), own.ended]));
      if (own.isDead) return;
      launched.current = current;
      first.resolve(launched as Launched<T>);
    } catch (error) {
      // A process whose start fails exits, and its supervisor starts it again.
      if (failedCallOf(error) !== undefined) own.crash();
      // Synchronous code runs on after a crash, without real results.
      else if (!own.isDead) throw error;
    }
  };
  const restart = (): void => {
    const started = parts.scene.options.expect(START_MS);
    const restarting = process.exit().then(() => (isOver ? undefined : begin()));
    parts.track(restarting.catch(parts.onFailed).finally(started));
  };
  begin().catch(first.reject);
  const end = (): Promise<void> => {
    isOver = true;
    return process.exit();
  };
  parts.cleanUps.addGroup(end);
  return first.promise;
}

class ApplicationProcess implements Stepping, ClientOwner {
  readonly instance: Instance;
  readonly runtime: ServerRuntime;
  readonly leases: Leases;
  readonly #scene: Scene;
  readonly #contexts: ProcessContexts;
  readonly #gate = new NodeGate("application");
  readonly #onCrashed: () => void;
  readonly #cleanUps: CleanUps;
  readonly #end = Promise.withResolvers<never>();
  readonly #unsettled = new Set<() => readonly UnsettledMessage[]>();
  #isDead = false;
  /** Whether a caller has been stopped, so that waiting for its work would be in vain. */
  #isCrashing = false;
  #hasAcknowledged = false;
  #isInSqlTransaction = false;

  constructor(parts: ApplicationParts, onCrashed: () => void) {
    this.#scene = parts.scene;
    this.leases = new Leases(parts.real);
    this.#onCrashed = onCrashed;
    this.#cleanUps = parts.cleanUps.another();
    this.runtime = this.#runtimeOn(parts);
    this.#contexts = parts.contexts;
    this.#end.promise.catch(() => undefined);
    const clientOptions = { serviceUrl: parts.serviceUrl, runtime: this.runtime };
    let client: PulsarClient | undefined;
    const views = new DurableViews(this);
    this.instance = {
      get client() {
        client ??= new PulsarClient(clientOptions);
        return client;
      },
      clientOptions,
      durable: (target, name = "store") => {
        if (Object(target) !== target) throw new TypeError(`durable needs an object, not ${String(target)}`);
        return views.of(target, name);
      },
      onExit: (cleanUp) => this.#cleanUps.add("onExit", cleanUp),
    };
  }

  get isDead(): boolean {
    return this.#isDead;
  }

  get isInCleanUp(): boolean {
    return this.#contexts.current === "clean-up";
  }

  get hasCrashed(): boolean {
    return this.#gate.dead;
  }

  get ended(): Promise<never> {
    return this.#end.promise;
  }

  get #isAlive(): boolean {
    return !this.#isDead && !this.#isCrashing;
  }

  /** Ends the process, and releases what it holds. */
  exit(): Promise<void> {
    this.#die();
    return this.leases.exit(this.#contexts.run("clean-up", () => this.#cleanUps.run()));
  }

  crash(): void {
    if (this.#isDead) return;
    this.#die();
    this.#gate.kill();
    // The broker has to notice first, or it rejects an exclusive consumer of the next process.
    this.#scene.after(1, this.#onCrashed);
  }

  #die(): void {
    this.#isDead = true;
    this.#end.reject(new Error(ENDED));
  }

  /** Returns a runtime whose timers and connections end silently with a crash. */
  #runtimeOn({ runtime, clients, contexts, real }: ApplicationParts): ServerRuntime {
    const gate = this.#gate;
    const connect: ServerRuntime["network"]["connect"] = async (...args) => {
      if (gate.dead) return never();
      const channel = await runtime.network.connect(...args);
      gate.own({ [Symbol.dispose]: () => channel.destroy() });
      if (gate.dead) channel.destroy();
      return passedThrough(channel, (event) => gate.pass(() => contexts.run(this.runtime, event)));
    };
    return {
      ...runtime,
      clock: contexts.clockOf(this.#clockOn(runtime.clock, real), () => this.runtime),
      network: {
        ...runtime.network,
        connect,
        fetch: (...args) => (gate.dead ? never() : runtime.network.fetch(...args)),
      },
      observeWork: (consumers) => {
        const living = { [Symbol.iterator]: () => (this.#isAlive ? consumers : [])[Symbol.iterator]() };
        return runtime.observeWork?.(living) ?? (() => undefined);
      },
      observeUnsettled: (list, subscription) => {
        this.#unsettled.add(list);
        const end = runtime.observeUnsettled?.(() => (this.#isAlive ? list() : []), subscription);
        return () => {
          this.#unsettled.delete(list);
          end?.();
        };
      },
      ...clients.hooksOf(this),
    };
  }

  /**
   * Returns a clock that stops with a crash. A clean-up such as `app.close()` of NestJS then waits for handlers that never
   * end, so its time limits expire at once.
   */
  #clockOn(clock: Clock, real: Clock): Clock {
    const gated = gatedClock(clock, this.#gate);
    let skippedMs = 0;
    return {
      ...gated,
      monotonicMs: () => clock.monotonicMs() + skippedMs,
      setTimer: (delayMs, callback, options) => {
        if (!this.hasCrashed || this.leases.hasExited || !options?.keepAlive)
          return gated.setTimer(delayMs, callback, options);
        return real.setTimer(0, () => {
          skippedMs += delayMs;
          callback();
        });
      },
    };
  }

  durableStep(text: string, call: () => unknown): unknown {
    const { decisions } = this.#scene;
    const fails = (point: Point | undefined, how: string): boolean => {
      if (point === undefined || !decisions.isPlanned(point)) return false;
      decisions.occurrences.push({ point, describe: () => `${text} failed ${how}.` });
      return true;
    };
    const error = (): Error => new FailedCallError(text, this.#contexts.current === this.runtime);
    return this.step(text, () => {
      // Only the call itself shows whether it rejects or throws, so each way has a point of its own.
      const rejection = this.#pointOf("failed-call", "before", text);
      const exception = this.#pointOf("failed-call", "at once", text);
      if (fails(rejection, "without an effect")) return Promise.reject(error());
      if (fails(exception, "without an effect")) throw error();
      const result = call();
      const before = isPromise(result) ? rejection : exception;
      if (before !== undefined) decisions.points.push(before);
      if (!isPromise(result)) return result;
      return result.then((value) => {
        const after = this.#pointOf("failed-call", "after", text);
        if (after !== undefined) decisions.points.push(after);
        if (fails(after, "after it had taken effect")) throw error();
        return value;
      });
    });
  }

  step(text: string, call: () => unknown): unknown {
    if (this.#isDead) return this.isInCleanUp ? Promise.resolve() : never();
    const { decisions } = this.#scene;
    const crashes = (point: Point | undefined, when: string): boolean => {
      if (point === undefined || !decisions.isPlanned(point)) return false;
      const describe = (): string => `The application crashed just ${when} ${text}, and started again.`;
      decisions.occurrences.push({ point, describe, remedy: this.#remedy() });
      return true;
    };
    const before = this.#pointOf("crash", "before", text);
    if (crashes(before, "before")) return this.#crashAfterSending();
    const result = call();
    const isAcknowledgement = text.startsWith("acknowledge");
    this.#hasAcknowledged ||= isAcknowledgement;
    const statement = SQL_TRANSACTION.exec(text);
    if (statement !== null) this.#isInSqlTransaction = statement[1] !== undefined;
    const crashesAfter = (): boolean => {
      const after = this.#pointOf("crash", "after", text);
      if (after !== undefined) decisions.points.push(after);
      return crashes(after, "after");
    };
    if (!isPromise(result)) {
      if (crashesAfter()) this.crash();
      return result;
    }
    // Only a caller that waits for the result can be stopped before the call.
    if (before !== undefined) decisions.points.push(before);
    return result.then(
      (value) => {
        if (!crashesAfter()) return this.#isDead ? never() : value;
        if (isAcknowledgement) return this.#crashAfterSending();
        this.crash();
        return never();
      },
      (error: unknown) => (this.#isDead ? never() : Promise.reject(error)),
    );
  }

  /** Returns the advice for a crash at this moment, if there is a more fitting one than the usual. */
  #remedy(): string | undefined {
    if (this.#isInSqlTransaction && this.#cleanUps.isEmpty) return ROLL_BACK;
    const hasMessages = [...this.#unsettled].some((list) => list().length > 0);
    return this.#hasAcknowledged && !hasMessages ? ACKNOWLEDGE_LAST : undefined;
  }

  #pointOf(behaviour: Behaviour, when: string, text: string): Point | undefined {
    if (this.#isDead) return undefined;
    const label = { fingerprint: murmur3Hash(when + text), text };
    return this.#scene.decisions.pointOf(behaviour, { topic: "", label });
  }

  /** Stops the caller, and crashes once the client has sent what it has collected. */
  #crashAfterSending(): Promise<never> {
    this.#isCrashing = true;
    this.#scene.after(COLLECTING_MS, () => this.crash());
    return never();
  }
}

function passedThrough(channel: Channel, pass: (event: () => void) => void): Channel {
  const setSink = channel.setSink.bind(channel);
  channel.setSink = (sink) =>
    setSink({
      onData: (chunk) => pass(() => sink.onData(chunk)),
      onDrain: () => pass(() => sink.onDrain()),
      onClose: (error) => pass(() => sink.onClose(error)),
    });
  return channel;
}
