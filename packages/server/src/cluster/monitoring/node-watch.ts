import { BOOKIE_RACKS_KEY, decodeRackGroups, UnderReplication } from "../../bookkeeper/index.ts";
import { AVAILABLE_BOOKIES_KEY, READONLY_BOOKIES_KEY } from "../../bookkeeper/wire/bookie-registration.ts";
import { paths } from "../../broker/resources/names.ts";
import type { BrokerSettings } from "../../broker/settings/broker-settings.ts";
import type { Incident, ServerLog } from "../../log/server-log.ts";
import type { MetadataStore } from "../../metadata/index.ts";
import { readOnlyReason } from "../nodes/bookie-health.ts";
import type { BrokerNode } from "../nodes/broker-node.ts";
import type { BookieNode } from "../nodes/storage-nodes.ts";
import { shortageOf } from "./reported-errors.ts";

const UNDER_REPLICATED = "Ledgers are under-replicated";

export interface NodeWatchOptions {
  log: ServerLog;
  /** The cluster's own metadata session. */
  session: MetadataStore;
  settings: BrokerSettings;
  brokers: readonly BrokerNode[];
  bookies: readonly BookieNode[];
}

/** Logs what the metadata store shows: lost nodes and zones, read-only bookies, and ledgers that lack copies. */
export class NodeWatch {
  readonly #options: NodeWatchOptions;
  /** The subjects of the nodes that have not registered since their session expired, by node id. */
  readonly #lost = new Map<string, string>();
  #writable = 0;

  constructor(options: NodeWatchOptions) {
    this.#options = options;
  }

  /** Calls back when `look` may find something new. */
  watch(onChange: () => void): Disposable[] {
    const { session, brokers } = this.#options;
    const registrations = [AVAILABLE_BOOKIES_KEY, paths.brokers].map((prefix) =>
      session.watch(prefix, ({ type, key }) => {
        const broker = brokers.find((node) => paths.broker(node.broker.urls.brokerId) === key);
        if (type === "created") this.#endLoss(broker?.nodeId ?? key.slice(key.lastIndexOf("/") + 1));
        onChange();
      }),
    );
    return [...registrations, new UnderReplication(session).watchMarks(() => this.#marked())];
  }

  isLost(nodeId: string): boolean {
    return this.#lost.has(nodeId);
  }

  sessionExpired(nodeId: string): void {
    const { log, brokers } = this.#options;
    const isBroker = brokers.some((node) => node.nodeId === nodeId);
    const subject = `${isBroker ? "Broker" : "Bookie"} ${nodeId} is lost`;
    const effect = isBroker ? "The next owners of its topics fence their ledgers" : "New ledgers do not use it";
    this.#lost.set(nodeId, subject);
    log.begin([subject, `Its metadata session expired. ${effect}`]);
  }

  /** Rejects with a `MetadataError`. */
  async look(): Promise<void> {
    const { log, session, brokers, bookies } = this.#options;
    const [available, readOnly, racks, marked] = await Promise.all([
      session.children(AVAILABLE_BOOKIES_KEY),
      session.children(READONLY_BOOKIES_KEY),
      session.get(BOOKIE_RACKS_KEY),
      new UnderReplication(session).list(),
    ]);
    // A decommissioned bookie never registers again.
    const members = new Set([...brokers.map(({ nodeId }) => nodeId), ...bookies.map(({ id }) => id)]);
    for (const id of this.#lost.keys()) if (!members.has(id)) this.#endLoss(id);
    log.update(
      "read-only bookies",
      bookies
        .filter(({ id }) => readOnly.includes(id))
        .map((node) => [`Bookie ${node.id} is read-only`, `The cause: ${readOnlyReason(node)}`]),
    );
    log.update("lost zones", racks === undefined ? [] : this.#lostZones(racks.value, members));
    this.#countWritable(available.filter((id) => members.has(id)).length);
    if (marked.length > 0) this.#marked();
    else log.end(UNDER_REPLICATED);
  }

  #marked(): void {
    this.#options.log.begin([
      UNDER_REPLICATED,
      "Auto-recovery copies their entries once it has an intact copy and a bookie for them",
    ]);
  }

  #endLoss(nodeId: string): void {
    const subject = this.#lost.get(nodeId);
    if (subject !== undefined) this.#options.log.end(subject);
    this.#lost.delete(nodeId);
  }

  #countWritable(writable: number): void {
    const { log, settings, bookies } = this.#options;
    const needed = settings.managedLedgerDefaultEnsembleSize;
    for (let size = this.#writable + 1; size <= writable; size++) log.end(shortageOf(size));
    this.#writable = writable;
    if (writable < needed) log.begin([shortageOf(needed), `Writable bookies: ${writable} of ${bookies.length}`]);
  }

  *#lostZones(racks: Uint8Array, members: ReadonlySet<string>): Iterable<Incident> {
    const placed = Object.values(decodeRackGroups(racks)).flatMap((group) => Object.entries(group));
    for (const zone of new Set(placed.map(([, { rack }]) => rack))) {
      const ids = placed.filter(([id, { rack }]) => rack === zone && members.has(id)).map(([id]) => id);
      if (ids.length > 0 && ids.every((id) => this.isLost(id)))
        yield [`Zone ${zone} is lost`, `Its bookies: ${ids.join(", ")}`];
    }
  }
}
