import { AdminError } from "../admin/admin-error.ts";
import { checkNames } from "../check-names.ts";
import type { ClusterFaultControl } from "../cluster/faults/cluster-faults.ts";
import type { ClusterFaults, CommandFault, CommandName, Nodes } from "../cluster/faults/contracts.ts";
import { type FaultName, type FaultStep, type Fields, STEPS_MAX } from "./fault-test.ts";

type Fault = Disposable | AsyncDisposable;

interface FaultType {
  /** The fields of the request. All other fields are rejected. */
  readonly fields: readonly string[];
  /** Starts the fault. Returns `undefined` for an event that ends at once. */
  start(faults: ClusterFaults, fields: Fields): Fault | undefined | Promise<Fault | undefined>;
  /** Returns the node whose process has the fault. The fault ends with that process. */
  nodeOf?(faults: ClusterFaults, fields: Fields): string;
}

/** Returns the fields without the given names. */
const without = (fields: Fields, ...names: string[]): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));

const command = ({ command: name }: Fields): CommandName => name as CommandName;
const FILTER = ["topic", "count"];
const brokerNode = (faults: ClusterFaults, f: Fields): string => faults.broker(f.broker ?? 0).node;
const bookieNode = (faults: ClusterFaults, f: Fields): string => faults.bookie(f.bookie ?? 0).node;

/** All types of faults, with the methods of `cluster.faults` that they call. */
const TYPES: Readonly<Record<FaultName, FaultType>> = {
  failNextSend: { fields: [...FILTER, "error", "message"], start: (faults, f) => faults.failNextSend(f) },
  holdReceipt: { fields: FILTER, start: (faults, f) => faults.holdReceipt(f) },
  drop: {
    fields: ["command", ...FILTER],
    start: (faults, f) => faults.commands.drop(command(f), without(f, "command")),
  },
  delay: {
    fields: ["command", "delayMs", ...FILTER],
    start: (faults, f) => faults.commands.delay(command(f), f.delayMs, without(f, "command", "delayMs")),
  },
  reorder: {
    fields: ["command", ...FILTER],
    start: (faults, f) => faults.commands.reorder(command(f), f.count, without(f, "command", "count")),
  },
  hold: {
    fields: ["command", ...FILTER],
    start: (faults, f) => faults.commands.hold(command(f), without(f, "command")),
  },
  partition: { fields: ["a", "b"], start: (faults, f) => faults.partition(f.a as Nodes, f.b as Nodes) },
  pauseBroker: {
    fields: ["broker"],
    start: (faults, f) => faults.broker(f.broker ?? 0).pause(),
    nodeOf: brokerNode,
  },
  killBroker: { fields: ["broker"], start: (faults, f) => ended(faults.broker(f.broker ?? 0).kill()) },
  restartBroker: { fields: ["broker"], start: (faults, f) => ended(faults.broker(f.broker ?? 0).restart()) },
  disconnectClients: {
    fields: ["broker"],
    start: (faults, f) => ended(faults.broker(f.broker ?? 0).disconnectClients()),
  },
  pauseBookie: {
    fields: ["bookie"],
    start: (faults, f) => faults.bookie(f.bookie ?? 0).pause(),
    nodeOf: bookieNode,
  },
  slowBookie: { fields: ["bookie", "delayMs"], start: (faults, f) => faults.bookie(f.bookie ?? 0).slow(f.delayMs) },
  fillBookie: {
    fields: ["bookie"],
    start: (faults, f) => faults.bookie(f.bookie ?? 0).fill(),
    nodeOf: bookieNode,
  },
  killBookie: { fields: ["bookie"], start: (faults, f) => ended(faults.bookie(f.bookie ?? 0).kill()) },
  restartBookie: {
    fields: ["bookie", "wipe"],
    start: (faults, f) => ended(faults.bookie(f.bookie ?? 0).restart(without(f, "bookie"))),
  },
  slowMetadata: { fields: ["delayMs"], start: (faults, f) => faults.metadata.slow(f.delayMs) },
  metadataUnavailable: { fields: [], start: (faults) => faults.metadata.unavailable() },
  expireSession: { fields: ["node"], start: (faults, f) => ended(faults.metadata.expireSession(f.node)) },
};

async function ended(event: unknown): Promise<undefined> {
  await event;
}

/** A fault in an answer of the control API. */
export interface FaultInfo {
  /** Ends the fault with `DELETE /faults/<id>`. Missing for an event that has ended already. */
  readonly id?: number;
  readonly type: string;
  /** The other fields of the request, such as the node. Missing for an event that has ended already. */
  readonly fields?: Fields;
  /** Number of commands that the fault has affected. Missing for faults of nodes. */
  readonly hits?: number;
}

interface Started {
  readonly type: FaultName;
  readonly fields: Fields;
  readonly fault: Fault;
  readonly process: { readonly dead: boolean } | undefined;
}

interface FaultRecord {
  readonly active: Map<number, Started>;
  readonly steps: FaultStep[];
}

/** The faults that were started over HTTP, by their ids, and the order in which they have started and ended. */
export class NamedFaults {
  readonly #faults: () => ClusterFaultControl;
  /** A restore replaces the key, which ends the faults and frees them. */
  readonly #byCluster = new WeakMap<ClusterFaults, FaultRecord>();
  #lastId = 0;

  /** @param faults Returns the current faults of the cluster, which change when it is restored. */
  constructor(faults: () => ClusterFaultControl) {
    this.#faults = faults;
  }

  /** Leaves out the faults that have ended with their process. Their ids stay valid for `end`. */
  list(): FaultInfo[] {
    return [...this.#record.active].filter(([, { process }]) => !process?.dead).map(([id]) => this.#infoOf(id));
  }

  /** What was done to the cluster since its start or its last restore. */
  get steps(): readonly FaultStep[] {
    return this.#record.steps;
  }

  /** Records a step when it is complete. A step that waits for the end of another fault then follows that end. */
  note(step: FaultStep, { steps }: FaultRecord = this.#record, index: number = steps.length): void {
    if (steps.length < STEPS_MAX) steps.splice(index, 0, step);
  }

  /** Starts a fault. Rejects with a `TypeError` for an unknown type or an invalid field. */
  async start({ type, ...fields }: Record<string, unknown>): Promise<FaultInfo> {
    if (!Object.hasOwn(TYPES, String(type))) {
      throw new TypeError(
        `fault ${JSON.stringify(type)} does not exist; the types are ${Object.keys(TYPES).join(", ")}`,
      );
    }
    const name = String(type) as FaultName;
    checkNames(`the fault ${name}`, fields, TYPES[name].fields);
    const record = this.#record;
    // An event keeps the place of its start. A restart kills at once, which releases a fill that waits for a paused bookie.
    const index = record.steps.length;
    const node = TYPES[name].nodeOf?.(this.#faults(), fields);
    const process = node === undefined ? undefined : this.#faults().processOf(node);
    let fault: Fault | undefined;
    try {
      fault = await TYPES[name].start(this.#faults(), fields);
    } catch (error) {
      // A valid restart has killed its node, even if the node could not start again.
      const isKilled = name.startsWith("restart") && !(error instanceof TypeError);
      if (isKilled) this.note({ type: name === "restartBroker" ? "killBroker" : "killBookie", fields }, record, index);
      throw error;
    }
    if (fault === undefined) {
      this.note({ type: name, fields }, record, index);
      return { type: name };
    }
    const id = ++this.#lastId;
    record.active.set(id, { type: name, fields, fault, process });
    this.note({ type: name, fields, id }, record);
    return this.#infoOf(id);
  }

  /** Ends a fault. Rejects with status 404 if it does not exist. */
  async end(id: number): Promise<void> {
    const { fault } = this.#existing(id);
    const record = this.#record;
    record.active.delete(id);
    if (Symbol.asyncDispose in fault) await fault[Symbol.asyncDispose]();
    else fault[Symbol.dispose]();
    this.note({ type: "end", id }, record);
  }

  async endAll(): Promise<void> {
    await Promise.all([...this.#record.active.keys()].map((id) => this.end(id)));
  }

  /** Returns how many commands a fault has affected. Throws an `AdminError` if it does not exist or counts none. */
  hitsOf(id: unknown): number {
    const { hits } = this.#infoOf(id as number);
    if (hits === undefined) throw new AdminError(400, `Fault ${id} does not count commands`);
    return hits;
  }

  get #record(): FaultRecord {
    return this.#byCluster.getOrInsertComputed(this.#faults(), () => ({ active: new Map(), steps: [] }));
  }

  #infoOf(id: number): FaultInfo {
    const { type, fields, fault } = this.#existing(id);
    const { hits } = fault as Partial<CommandFault>;
    return hits === undefined ? { id, type, fields } : { id, type, fields, hits };
  }

  #existing(id: number): Started {
    const found = this.#record.active.get(id);
    if (found === undefined) throw new AdminError(404, `Fault ${id} does not exist`);
    return found;
  }
}
