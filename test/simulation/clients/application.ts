import {
  autoClusterFailover,
  type ConnectionChange,
  type Gap,
  PulsarClient,
  PulsarError,
  type ServiceUrlControl,
  type ServiceUrlProvider,
} from "@pulsewire/client";
import type { Channel, ClientRuntime, Random } from "@pulsewire/runtime";
import { standingStill } from "../faults.ts";
import { sleep } from "../producing.ts";
import { NEVER } from "../workers/worker-history.ts";
import { type ApplicationRecord, type Call, type Observation, shortName } from "./client-history.ts";
import {
  type ApplicationPlan,
  CONNECTION_TIMEOUT_MS,
  FLOOD_LIMIT_BYTES,
  PREFIX,
  PROBE_EVERY_MS,
} from "./client-plan.ts";
import type { ClientWorld } from "./client-world.ts";
import type { Site } from "./site.ts";

/** The `operationTimeoutMs` of leaders, which their waits often exceed. */
const STANDBY_TIMEOUT_MS = 4_500;

/** What an application does with its client. Its state survives a crash. */
export interface Role {
  /** Opens something, and uses it. Called again if it rejects, and after a restart. */
  run(): Promise<void>;
  /** Called before a crash. */
  save?(): void;
  /** Called before the checkers look at the final state. */
  onSettling?(): void;
  onLog?(level: string, text: string): void;
}

/** A process with one client. It records its calls and what it receives. */
export class Application {
  readonly name: string;
  readonly world: ClientWorld;
  readonly random: Random;
  readonly record: ApplicationRecord;
  readonly role: Role;
  client!: PulsarClient;
  site: Site;
  /** Time for which the event loop is blocked right after the next call. */
  blockMs = 0;
  readonly #sites: readonly Site[];
  #control: ServiceUrlControl | undefined;
  readonly #finalErrors = new Set<string | undefined>();
  /** The partitions on which another producer has the name of this one. */
  readonly #heldNames = new Set<string>();
  readonly #sockets = new Set<Channel & { closed?: boolean }>();

  constructor(world: ClientWorld, sites: readonly Site[], plan: ApplicationPlan, roleOf: (own: Application) => Role) {
    this.name = plan.name;
    this.world = world;
    this.random = world.simulation.random.fork(plan.name);
    this.record = {
      plan,
      observations: [],
      calls: [],
      receipts: [],
      rejections: [],
      stays: [],
      connects: [],
      socketBytesMax: 0,
    };
    this.#sites = sites;
    this.site = sites[0] as Site;
    this.role = roleOf(this);
  }

  get isRunning(): boolean {
    return this.world.simulation.stateOf(this.name) === "running";
  }

  start(site: Site): void {
    const { plan, issuer, simulation } = this.world;
    const own = this.record.plan;
    const log = (level: string) => (text: string) => {
      this.note(`# ${text}`);
      this.role.onLog?.(level, text);
    };
    this.#use(site);
    this.client = new PulsarClient({
      ...(this.#sites.length > 1 ? { serviceUrlProvider: this.#provider() } : { serviceUrl: site.cluster.serviceUrl }),
      ...issuer.clientOptions(plan),
      ...(own.role === "sender" && own.way === "flood" ? { memoryLimitBytes: FLOOD_LIMIT_BYTES } : {}),
      runtime: this.#watchedRuntime(),
      logger: {
        debug: (text) => simulation.trace.note(this.name, `# ${text}`),
        info: log("info"),
        warn: log("warn"),
        error: log("error"),
      },
      onConnectionChange: (change) => this.#onConnectionChange(change),
      operationTimeoutMs: own.role === "leader" ? STANDBY_TIMEOUT_MS : plan.operationTimeoutMs,
      connectionTimeoutMs: CONNECTION_TIMEOUT_MS,
      producerIdleTimeoutMs: 2_000,
      // On one connection, the requests of two leaders would reach all partitions in the same order.
      connectionsPerBroker: own.role === "leader" ? 2 : 1,
    });
    void this.#run();
  }

  /** Kills the process, and starts it again after a time. */
  async restart(site: Site, afterMs: number): Promise<void> {
    const { simulation } = this.world;
    this.world.note(`crashes, and restarts on ${site.name}`, "none", { application: this.name }, afterMs);
    this.role.save?.();
    simulation.crash(this.name);
    for (const call of this.record.calls) this.#end(call, "abandoned");
    await sleep(simulation.clock, afterMs);
    simulation.restart(this.name);
    this.start(site);
  }

  freeze(what: string, durationMs: number): Promise<void> {
    this.world.note(what, "freeze", { application: this.name }, durationMs);
    return standingStill(this.world, this.name, durationMs);
  }

  switchTo(site: Site): void {
    this.world.note(`switches to ${site.name}`, "blip", { application: this.name });
    this.#use(site);
    this.#control?.switchTo({ serviceUrl: site.cluster.serviceUrl });
  }

  /** Calls `client.reconnect()`, and waits until the client no longer tries to connect. */
  reconnect(): Promise<void> {
    return this.call("reconnect", "", async () => {
      this.client.reconnect();
      while (this.world.isActive && this.client.health().disconnected.some(({ error }) => !this.#isFinal(error)))
        await this.sleep(500);
    });
  }

  /** Makes a call of the client, and records its duration and its outcome. */
  async call<T>(
    what: Call["what"],
    detail: string,
    work: (call: Call) => Promise<T>,
    limitMs: number = NEVER,
  ): Promise<T> {
    const call = { what, detail, limitMs, fromMs: this.world.nowMs, untilMs: NEVER, outcome: "pending" };
    this.record.calls.push(call);
    if (what !== "ask") this.note(`calls ${what} ${detail}`);
    try {
      const working = work(call);
      this.#afterCall();
      const result = await working;
      this.#end(call, "ok");
      if (what !== "ask") this.note(`${what} ${detail} succeeds`);
      return result;
    } catch (error) {
      this.#end(call, error instanceof PulsarError ? error.code : String(error));
      this.note(`${what} ${detail} fails: ${String(error)}`);
      throw error;
    }
  }

  /** Records the error with which an open reader or consumer ends. */
  async watch<T>(opening: Call, receiving: Promise<T>): Promise<T> {
    try {
      return await receiving;
    } catch (error) {
      this.observe({ kind: "failure", error: String(error), sinceMs: opening.fromMs });
      throw error;
    }
  }

  /** Rejects when the client's health shows a final failure. Listeners and table views have no call that could reject. */
  async failure(): Promise<never> {
    for (;;) {
      await this.sleep(2_000);
      const failed = this.client.health().disconnected.find(({ error }) => this.#isFinal(error));
      if (failed !== undefined) throw failed.error;
    }
  }

  readonly onGap = ({ topic, reason }: Gap): void => this.observe({ kind: "gap", partition: shortName(topic), reason });

  onRejected(label: string, { code, notStored }: PulsarError): void {
    this.record.rejections.push({ label, code, notStored: notStored === true, atMs: this.world.nowMs });
  }

  observe(seen: Observation): void {
    this.record.observations.push({ atMs: this.world.nowMs, ...seen });
    if (seen.kind === "message") this.note(`gets ${seen.label} at ${seen.place} of ${seen.partition}`);
    else if (seen.kind === "gap") this.note(`learns of a gap in ${seen.partition}: ${seen.reason}`);
    else if (seen.kind === "failure") this.note(`ends with ${seen.error}`);
  }

  note(line: string): void {
    const { history, simulation, nowMs } = this.world;
    const text = line.replaceAll(PREFIX, "");
    history.notes.push({ atMs: nowMs, application: this.name, text });
    simulation.trace.note(this.name, text);
  }

  sleep(ms: number): Promise<void> {
    return sleep(this.world.simulation.runtimeFor(this.name).clock, ms);
  }

  pause(averageMs: number): Promise<void> {
    return this.sleep(this.world.pauseMs(this.random, averageMs));
  }

  /** Takes the time for a message. */
  async work(msMax: number): Promise<void> {
    if (msMax > 0 && this.world.isActive) await this.sleep(this.random.float() * msMax);
  }

  async #run(): Promise<void> {
    // Leaders start together, because they then compete for each partition.
    if (this.record.plan.role !== "leader") await this.sleep(this.random.float() ** 3 * 4_000);
    for (;;) {
      try {
        return await this.role.run();
      } catch (error) {
        if (!(error instanceof PulsarError)) throw error;
        await this.pause(700);
      }
    }
  }

  #onConnectionChange(change: ConnectionChange): void {
    if (change.state === "failed") this.#finalErrors.add(change.error.message);
    if (change.state === "connected") this.#heldNames.delete(change.topic);
    if (change.state !== "retrying" || change.error.code !== "ProducerBusy" || this.#heldNames.has(change.topic))
      return;
    // The holder can be the producer's own dead connection, so it keeps its name for as long as the manual says.
    const waitMs = this.world.plan.pulsarVersion === "2.10" ? 90_000 : 10_000;
    this.#heldNames.add(change.topic);
    const wait = this.world.note("finds its producer's name taken", "outage", { application: this.name }, waitMs);
    wait.allowance = "takenProducerName";
  }

  #isFinal(error: PulsarError | undefined): boolean {
    return this.#finalErrors.has(error?.message);
  }

  #afterCall(): void {
    for (const socket of this.#sockets) if (socket.closed) this.#sockets.delete(socket);
    const bytes = [...this.#sockets].reduce((sum, { queuedBytes }) => sum + queuedBytes, 0);
    this.record.socketBytesMax = Math.max(this.record.socketBytesMax, bytes);
    if (this.blockMs > 0 && this.isRunning && this.world.phase === "faults")
      void this.freeze("blocks its event loop", this.blockMs);
    this.blockMs = 0;
  }

  #end(call: Call, outcome: string): void {
    if (call.outcome !== "pending") return;
    call.outcome = outcome;
    call.untilMs = this.world.nowMs;
  }

  #use(site: Site): void {
    const last = this.record.stays.at(-1);
    if (last?.cluster === site.name) return;
    if (last !== undefined) last.untilMs = this.world.nowMs;
    this.record.stays.push({ cluster: site.name, fromMs: this.world.nowMs, untilMs: NEVER });
    this.site = site;
  }

  #provider(): ServiceUrlProvider {
    const urls = this.#sites.map(({ cluster }) => cluster.serviceUrl);
    const primary = this.site.cluster.serviceUrl;
    const secondaries = urls.filter((url) => url !== primary);
    const delays = { checkIntervalMs: PROBE_EVERY_MS, failoverDelayMs: 0, switchBackDelayMs: 2_000 };
    const automatic =
      this.world.plan.failover === "automatic" ? autoClusterFailover({ primary, secondaries, ...delays }) : undefined;
    return {
      initial: { serviceUrl: primary },
      start: (control) => {
        this.#control = control;
        automatic?.start({
          runtime: control.runtime,
          logger: control.logger,
          probe: (choice) => control.probe(choice),
          switchTo: ({ serviceUrl }) => this.switchTo(this.#sites[urls.indexOf(serviceUrl)] as Site),
        });
      },
      close: () => automatic?.close(),
    };
  }

  #watchedRuntime(): ClientRuntime {
    const runtime = this.world.simulation.runtimeFor(this.name);
    const connect = runtime.network.connect.bind(runtime.network);
    runtime.network.connect = async (address, options) => {
      this.record.connects.push({ atMs: this.world.nowMs, address: JSON.stringify(address) });
      const socket = await connect(address, options);
      this.#sockets.add(socket);
      return socket;
    };
    return runtime;
  }
}
