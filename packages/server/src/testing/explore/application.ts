import { PulsarClient } from "@pulsewire/client";
import { murmur3Hash } from "@pulsewire/protocol";
import type { Channel, ServerRuntime } from "@pulsewire/runtime";
import { FaultLinks } from "../../cluster/faults/fault-links.ts";
import { gatedRuntime } from "../../cluster/faults/gated-runtime.ts";
import { NodeGate } from "../../cluster/faults/node-gate.ts";
import type { TestClientOptions } from "../test-cluster.ts";
import { callText, DurableViews, isPromise, type Stepping } from "./durable.ts";
import type { Scene } from "./scene.ts";
import { COLLECTING_MS } from "./skipping-clock.ts";

/** One process of the application, which `explore` can crash. */
export interface Instance {
  /** A client that ends with the process. A crash can happen before and after each send, acknowledgement and commit. */
  readonly client: PulsarClient;
  /** Options for a client that the application creates itself. It also ends with the process, but has no such steps. */
  readonly clientOptions: TestClientOptions;
  /**
   * Returns a view of something that outlives the process, such as a database. A crash can happen before and after each
   * call of its methods and those of its parts. The calls of a crashed process have no effect and never resolve.
   * @param name Stands for the object in reports. Default: `store`.
   */
  durable<T extends object>(target: T, name?: string): T;
}

/** An application that `launch` has started. */
export interface Launched<T> {
  /** What the start of the current process has returned. */
  readonly current: T;
}

/** The calls of a client's objects that are steps, by the method that creates the object. */
const STEPS = {
  createProducer: ["send"],
  subscribe: ["acknowledge", "acknowledgeCumulative"],
  newTransaction: ["commit"],
} as const;

/** The longest time that the start of an application may skip, in ms. */
const START_MS = 5000;

type Method = (...args: unknown[]) => unknown;

const never = (): Promise<never> => new Promise(() => undefined);

export interface ApplicationParts {
  readonly scene: Scene;
  readonly serviceUrl: string;
  readonly runtime: ServerRuntime;
  /** Called if the application cannot start again. */
  onFailed(error: unknown): void;
}

/** Starts an application, and starts it again after each crash. */
export function launch<T>(
  parts: ApplicationParts,
  start: (instance: Instance) => T | Promise<T>,
): Promise<Launched<T>> {
  if (typeof start !== "function") throw new TypeError(`launch needs a function that starts the application`);
  return new Promise((resolve, reject) => {
    const launched: { current?: T } = {};
    const begin = async (): Promise<void> => {
      const process = new ApplicationProcess(parts, () => {
        const started = parts.scene.options.expect(START_MS);
        void begin().catch(parts.onFailed).finally(started);
      });
      try {
        const current = await start(process.instance);
        if (process.isDead) return;
        launched.current = current;
        resolve(launched as Launched<T>);
      } catch (error) {
        // Synchronous code runs on after a crash, without real results.
        if (!process.isDead) throw error;
      }
    };
    begin().catch(reject);
  });
}

class ApplicationProcess implements Stepping {
  readonly instance: Instance;
  readonly #scene: Scene;
  readonly #gate = new NodeGate("application");
  readonly #onCrashed: () => void;

  constructor({ scene, serviceUrl, runtime }: ApplicationParts, onCrashed: () => void) {
    this.#scene = scene;
    this.#onCrashed = onCrashed;
    const clientOptions = { serviceUrl, runtime: this.#runtimeOn(runtime) };
    let client: PulsarClient | undefined;
    const create = (): PulsarClient => this.#withSteps(new PulsarClient(clientOptions));
    const views = new DurableViews(this);
    this.instance = {
      get client() {
        client ??= create();
        return client;
      },
      clientOptions,
      durable: (target, name = "store") => {
        if (Object(target) !== target) throw new TypeError(`durable needs an object, not ${String(target)}`);
        return views.of(target, name);
      },
    };
  }

  get isDead(): boolean {
    return this.#gate.dead;
  }

  /** Returns a runtime whose timers and connections end silently with the process. */
  #runtimeOn(runtime: ServerRuntime): ServerRuntime {
    const gate = this.#gate;
    const connect: ServerRuntime["network"]["connect"] = async (...args) => {
      if (gate.dead) return never();
      const channel = await runtime.network.connect(...args);
      gate.own({ [Symbol.dispose]: () => channel.destroy() });
      if (gate.dead) channel.destroy();
      return silentWhenDead(channel, gate);
    };
    return {
      ...runtime,
      clock: gatedRuntime(runtime, gate, new FaultLinks()).clock,
      network: {
        ...runtime.network,
        connect,
        fetch: (...args) => (gate.dead ? never() : runtime.network.fetch(...args)),
      },
      observeWork: (isBusy) => runtime.observeWork?.((all) => !gate.dead && isBusy(all)) ?? (() => undefined),
      observeClient: (client) =>
        runtime.observeClient?.({ close: (options) => (gate.dead ? Promise.resolve() : client.close(options)) }),
    };
  }

  #withSteps(client: PulsarClient): PulsarClient {
    for (const [factory, methods] of Object.entries(STEPS)) {
      const create = (Reflect.get(client, factory) as Method).bind(client);
      Reflect.set(client, factory, async (...args: unknown[]) => {
        const made = (await create(...args)) as object;
        for (const method of methods) {
          const call = (Reflect.get(made, method) as Method).bind(made);
          Reflect.set(made, method, (...given: unknown[]) =>
            this.step(callText(method, given[0]), () => call(...given)),
          );
        }
        return made;
      });
    }
    return client;
  }

  step(text: string, call: () => unknown): unknown {
    if (this.#gate.dead) return never();
    const { decisions } = this.#scene;
    const subject = (when: string) => ({ topic: "", label: { fingerprint: murmur3Hash(when + text), text } });
    const describe = (when: string) => () => `The application crashed just ${when} ${text}, and started again.`;
    const before = decisions.pointOf("crash", subject("before"));
    if (before !== undefined && decisions.isPlanned(before)) {
      decisions.occurrences.push({ point: before, describe: describe("before") });
      return this.#crashAfterSending();
    }
    const result = call();
    const crashes = (): boolean => !this.#gate.dead && decisions.occurs("crash", subject("after"), describe("after"));
    if (!isPromise(result)) {
      if (crashes()) this.#crash();
      return result;
    }
    // Only a caller that waits for the result can be stopped before the call.
    if (before !== undefined) decisions.points.push(before);
    return result.then(
      (value) => {
        if (!crashes()) return this.#gate.dead ? never() : value;
        if (text.startsWith("acknowledge")) return this.#crashAfterSending();
        this.#crash();
        return never();
      },
      (error: unknown) => (this.#gate.dead ? never() : Promise.reject(error)),
    );
  }

  /** Stops the caller, and crashes once the client has sent what it has collected. */
  #crashAfterSending(): Promise<never> {
    this.#scene.after(COLLECTING_MS, () => this.#crash());
    return never();
  }

  #crash(): void {
    if (this.#gate.dead) return;
    this.#gate.kill();
    // The broker has to notice first, or it rejects an exclusive consumer of the next process.
    this.#scene.after(1, this.#onCrashed);
  }
}

function silentWhenDead(channel: Channel, gate: NodeGate): Channel {
  const setSink = channel.setSink.bind(channel);
  channel.setSink = (sink) =>
    setSink({
      onData: (chunk) => gate.pass(() => sink.onData(chunk)),
      onDrain: () => gate.pass(() => sink.onDrain()),
      onClose: (error) => gate.pass(() => sink.onClose(error)),
    });
  return channel;
}
