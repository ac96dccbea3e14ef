import type { Clock, Random } from "@pulsewire/runtime";
import { checkNames } from "../check-names.ts";
import { undoing } from "../cluster/faults/fault-links.ts";

/** Properties of the network between two regions. */
export interface LinkOptions {
  /** Time that data needs in each direction, in ms. Default: 0. */
  latencyMs?: number;
  /** Share of lost packets, from 0 to below 1. TCP sends a lost packet again, so a loss delays the data after it. Default: 0. */
  loss?: number;
  /** Maximum number of bytes per second in each direction. Default: no limit. */
  bytesPerSecond?: number;
}

/**
 * The network between two regions. It carries the replicated messages, but not the connections of clients.
 *
 * @example
 * using _cut = regions.link("east", "west").cut();
 */
export interface RegionLink {
  /** Closes all connections between the regions and rejects new ones, until the result is disposed. */
  cut(): Disposable;
  /** Changes the properties of the link until the result is disposed. Missing ones keep their values. */
  change(options: LinkOptions): Disposable;
}

/** Time after which a lost packet is sent again, in ms: the minimum that TCP waits on Linux. */
const RESEND_MS = 200;
/** Size of a packet in bytes. */
const PACKET_BYTES = 1460;

/** One direction of a link, which all its connections share. */
export interface Lane {
  /** The time at which all earlier data has been sent. */
  freeMs: number;
}

/** The state of a link. The connections that use the link ask it when their data arrives. */
export class Link implements RegionLink {
  readonly clock: Clock;
  readonly #random: Random;
  readonly #changes = new Set<LinkOptions>();
  readonly #cutListeners = new Set<() => void>();
  readonly #changeListeners = new Set<() => void>();
  readonly #lanes = new Map<string, Lane>();
  #cuts = 0;

  constructor(clock: Clock, random: Random, options: LinkOptions = {}) {
    this.clock = clock;
    this.#random = random;
    this.#changes.add(checkLink(options));
  }

  get isCut(): boolean {
    return this.#cuts > 0;
  }

  get latencyMs(): number {
    return this.#current("latencyMs") ?? 0;
  }

  cut(): Disposable {
    this.#cuts++;
    for (const lane of this.#lanes.values()) lane.freeMs = 0;
    for (const listener of [...this.#cutListeners]) listener();
    return undoing(() => this.#cuts--);
  }

  change(options: LinkOptions): Disposable {
    const change = { ...checkLink(options) };
    this.#changes.add(change);
    this.#changed();
    return undoing(() => {
      this.#changes.delete(change);
      this.#changed();
    });
  }

  /** Calls a listener when the properties change. Data that is still on the link then needs another time. */
  onChange(listener: () => void): Disposable {
    this.#changeListeners.add(listener);
    return undoing(() => this.#changeListeners.delete(listener));
  }

  #changed(): void {
    for (const lane of this.#lanes.values()) lane.freeMs = 0;
    for (const listener of [...this.#changeListeners]) listener();
  }

  /** Calls a listener when the link is cut. */
  onCut(listener: () => void): Disposable {
    this.#cutListeners.add(listener);
    return undoing(() => this.#cutListeners.delete(listener));
  }

  /** Returns the direction in which a region sends its data. */
  laneFrom(region: string): Lane {
    return this.#lanes.getOrInsertComputed(region, () => ({ freeMs: 0 }));
  }

  /** Returns the time to put data on the link, in ms. */
  sendingMs(bytes: number): number {
    const rate = this.#current("bytesPerSecond");
    return rate === undefined ? 0 : (bytes / rate) * 1000;
  }

  /** Returns the time until sent data arrives, in ms. */
  arrivalMs(bytes: number): number {
    const loss = this.#current("loss") ?? 0;
    let delayMs = this.latencyMs;
    // All lost packets are sent again together, and some of them can be lost again.
    let packets = loss > 0 ? Math.ceil(bytes / PACKET_BYTES) : 0;
    while (packets > 0) {
      let lost = 0;
      for (let i = 0; i < packets; i++) if (this.#random.float() < loss) lost++;
      if (lost > 0) delayMs += RESEND_MS;
      packets = lost;
    }
    return delayMs;
  }

  /** Returns the value of the latest change that sets a property. */
  #current(property: keyof LinkOptions): number | undefined {
    return [...this.#changes].findLast((change) => change[property] !== undefined)?.[property];
  }
}

/** Returns the options. Throws a `TypeError` for an invalid one. */
function checkLink(options: LinkOptions): LinkOptions {
  checkNames("A link between regions", options, ["latencyMs", "loss", "bytesPerSecond"]);
  const { latencyMs = 0, loss = 0, bytesPerSecond = 1 } = options;
  for (const [name, value] of Object.entries({ latencyMs, loss, bytesPerSecond })) {
    if (typeof value !== "number") throw new TypeError(`${name} must be a number, not ${JSON.stringify(value)}`);
  }
  if (!(latencyMs >= 0)) throw new TypeError(`latencyMs must be at least 0, not ${latencyMs}`);
  if (!(loss >= 0 && loss < 1)) throw new TypeError(`loss must be from 0 to below 1, not ${loss}`);
  if (!(bytesPerSecond > 0)) throw new TypeError(`bytesPerSecond must be above 0, not ${bytesPerSecond}`);
  return options;
}
