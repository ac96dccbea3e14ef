import type { Clock, NodeId } from "@pulsewire/runtime";
import type { MetadataStore } from "../../metadata/metadata-store.ts";
import { AVAILABLE_BOOKIES_KEY, READONLY_BOOKIES_KEY, READONLY_NAME } from "../wire/bookie-registration.ts";
import type { EntryRange } from "../wire/entry-ranges.ts";
import type { LedgerCopy } from "../wire/ledger-copy.ts";
import { EntryDigest } from "../wire/ledger-entry.ts";
import type { BookieResponse } from "../wire/messages.ts";
import { BookieLink, type BookieLinkOptions, type BookKeeperClientStatistics } from "./bookie-link.ts";
import { BookKeeperError } from "./bookkeeper-error.ts";
import type { PlacementInput, PlacementPolicy, Places } from "./placement.ts";

/** Learns whether a client can create ledgers and write to them. */
export interface LedgerObserver {
  /** Called when the client has found the bookies for a new ledger. */
  onEnsemble(size: number): void;
  onShortage(size: number, error: BookKeeperError): void;
  onWriterFailed(error: BookKeeperError): void;
}

export interface BookiePoolOptions extends Omit<BookieLinkOptions, "statistics"> {
  metadata: MetadataStore;
  placement: PlacementPolicy;
  observer?: LedgerObserver | undefined;
  /** Maximum milliseconds that an entry waits for its ack quorum. -1 means no limit. */
  addQuorumTimeoutMs: number;
}

/** The bookies of a cluster and one client's links to them. */
export class BookiePool {
  readonly clock: Clock;
  readonly addQuorumTimeoutMs: number;
  /** Computes the digests for all writers of the client. */
  readonly digest: EntryDigest = new EntryDigest();
  readonly statistics: BookKeeperClientStatistics = { speculativeReads: 0, speculativeWrites: 0, repairedEntries: 0 };
  /** How often a bookie has registered as writable. */
  arrivals = 0;
  readonly #options: BookiePoolOptions;
  readonly #linkOptions: BookieLinkOptions;
  readonly #links = new Map<NodeId, BookieLink>();
  readonly #attachment: Disposable;
  readonly #watch: Disposable;
  /** Bookies that have become read-only. They are no longer in the list of writable bookies, but still run. */
  readonly #readOnly = new Set<NodeId>();
  readonly #lostListeners = new Set<(bookie: NodeId) => void>();
  readonly #allReadOnlyListeners = new Set<() => void>();
  #closed = false;

  constructor(options: BookiePoolOptions) {
    this.#options = options;
    this.clock = options.clock;
    this.addQuorumTimeoutMs = options.addQuorumTimeoutMs;
    this.#linkOptions = { ...options, statistics: this.statistics };
    this.#attachment = options.messenger.attach(options.self, (from, message) => {
      this.#links.get(from)?.receive(message as BookieResponse);
    });
    this.#watch = options.metadata.watch(AVAILABLE_BOOKIES_KEY, ({ type, key }) => this.#registered(type, key));
  }

  /** Calls the listener when a bookie no longer accepts entries, because it stopped or became read-only. */
  onBookieLost(listener: (bookie: NodeId) => void): Disposable {
    this.#lostListeners.add(listener);
    return { [Symbol.dispose]: () => this.#lostListeners.delete(listener) };
  }

  /** Calls the listener when the last writable bookie has become read-only. */
  onAllReadOnly(listener: () => void): Disposable {
    this.#allReadOnlyListeners.add(listener);
    return { [Symbol.dispose]: () => this.#allReadOnlyListeners.delete(listener) };
  }

  get observer(): LedgerObserver | undefined {
    return this.#options.observer;
  }

  link(bookie: NodeId): BookieLink {
    return this.#links.getOrInsertComputed(bookie, () => new BookieLink(bookie, this.#linkOptions));
  }

  /** Returns what a bookie has of a range of entries, or undefined if it cannot tell. */
  async inspect(bookie: NodeId, ledgerId: number, range: EntryRange): Promise<LedgerCopy | undefined> {
    const result = await this.link(bookie).call((requestId) => ({ type: "inspect", requestId, ledgerId, range }));
    return typeof result === "object" && result.type === "inspected" ? result.copy : undefined;
  }

  /** Returns the writable bookies. */
  async available(): Promise<NodeId[]> {
    try {
      const names = await this.#options.metadata.children(AVAILABLE_BOOKIES_KEY);
      return names.filter((name) => name !== READONLY_NAME);
    } catch (error) {
      throw BookKeeperError.from(error);
    }
  }

  /** Returns the running bookies, writable or read-only. */
  async registered(): Promise<Set<NodeId>> {
    try {
      const { metadata } = this.#options;
      // Read the writable bookies twice. A bookie that changes between read-only and writable in the meantime is then
      // in at least one of the three lists.
      const before = await metadata.children(AVAILABLE_BOOKIES_KEY);
      const readOnly = await metadata.children(READONLY_BOOKIES_KEY);
      const after = await metadata.children(AVAILABLE_BOOKIES_KEY);
      return new Set([...before, ...readOnly, ...after].filter((name) => name !== READONLY_NAME));
    } catch (error) {
      throw BookKeeperError.from(error);
    }
  }

  /**
   * Chooses the bookies of a new ensemble. Uses bookies that did not respond recently only if there are too few others.
   * Rejects with `NotEnoughBookies`.
   */
  async newEnsemble(size: number, writeQuorum: number): Promise<NodeId[]> {
    const available = await this.available();
    const places = new Array<undefined>(size).fill(undefined);
    const inputs = [this.#quarantined(available), new Set<NodeId>()].map((excluded) => ({
      available,
      excluded,
      writeQuorum,
    }));
    return this.#fill(places, inputs);
  }

  /** Chooses an ensemble of read-only bookies. Returns undefined if they are too few. */
  async readOnlyEnsemble(size: number, writeQuorum: number): Promise<NodeId[] | undefined> {
    const { metadata, placement } = this.#options;
    try {
      const available = await metadata.children(READONLY_BOOKIES_KEY);
      const places = new Array<undefined>(size).fill(undefined);
      return placement.fill(places, { available, excluded: new Set(), writeQuorum });
    } catch (error) {
      throw BookKeeperError.from(error);
    }
  }

  /**
   * Fills the empty places of an ensemble. Never uses bookies that did not respond recently. Otherwise a writer without
   * a network connection would try these bookies forever instead of failing. Rejects with `NotEnoughBookies`.
   */
  async replacements(places: Places, writeQuorum: number, ruledOut: ReadonlySet<NodeId>): Promise<NodeId[]> {
    const available = await this.available();
    const excluded = new Set([...ruledOut, ...this.#quarantined(available)]);
    return this.#fill(places, [{ available, excluded, writeQuorum }]);
  }

  close(): void {
    this.#closed = true;
    this.#watch[Symbol.dispose]();
    this.#attachment[Symbol.dispose]();
    for (const link of this.#links.values()) link.close();
  }

  #registered(type: string, key: string): void {
    const bookie = key.slice(key.lastIndexOf("/") + 1);
    const readOnly = key.startsWith(`${READONLY_BOOKIES_KEY}/`);
    if (type === "created") {
      if (readOnly) this.#readOnly.add(bookie);
      else this.arrivals++;
      this.#links.get(bookie)?.forgive();
    } else if (type === "deleted") {
      if (readOnly) this.#readOnly.delete(bookie);
      // Fail the requests to a stopped bookie immediately instead of waiting for their timeout.
      else if (!this.#readOnly.has(bookie)) this.#links.get(bookie)?.lost();
      if (!readOnly) for (const listener of [...this.#lostListeners]) listener(bookie);
      if (!readOnly && this.#readOnly.has(bookie)) void this.#reportIfAllReadOnly();
    }
  }

  async #reportIfAllReadOnly(): Promise<void> {
    if (this.#allReadOnlyListeners.size === 0) return;
    // Without the metadata, the listeners could not do anything either.
    const writable = await this.available().catch(() => undefined);
    if (writable?.length === 0) for (const listener of [...this.#allReadOnlyListeners]) listener();
  }

  #quarantined(bookies: readonly NodeId[]): Set<NodeId> {
    return new Set(bookies.filter((bookie) => this.#links.get(bookie)?.quarantined === true));
  }

  /** Fills the places with the first input for which enough bookies are available. */
  async #fill(places: Places, inputs: readonly PlacementInput[]): Promise<NodeId[]> {
    const { placement } = this.#options;
    try {
      await placement.refresh?.();
    } catch (error) {
      throw BookKeeperError.from(error);
    }
    if (this.#closed) throw new BookKeeperError("ClientClosed", "the BookKeeper client is closed");
    for (const input of inputs) {
      const filled = placement.fill(places, input);
      if (filled !== undefined) return filled;
    }
    throw notEnough(placement, places, inputs.at(-1) as PlacementInput);
  }
}

function notEnough(placement: PlacementPolicy, places: Places, input: PlacementInput): BookKeeperError {
  const { available, excluded } = input;
  const needed = places.filter((bookie) => bookie === undefined).length;
  const left = available.filter((bookie) => !excluded.has(bookie) && !places.includes(bookie)).length;
  const more = placement.constraint === undefined ? "" : `; ${placement.constraint(places, input)}`;
  const detail = `${needed} needed, but only ${left} of ${available.length} writable bookies can be used${more}`;
  return new BookKeeperError("NotEnoughBookies", detail);
}
