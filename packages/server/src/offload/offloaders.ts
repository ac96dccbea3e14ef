import type { Random } from "@pulsewire/runtime";
import type { LedgerOffloader } from "./ledger-offloader.ts";
import {
  locationOf,
  type OffloadCredentials,
  type OffloadLocation,
  type OffloadTarget,
  serviceOf,
} from "./offload-target.ts";

export interface OffloadersOptions {
  random: Random;
  /** Opens a storage. Rejects with an `OffloadError`. */
  open(target: OffloadTarget): Promise<LedgerOffloader>;
  /** Returns the credentials that the broker's settings have for a driver. */
  credentialsFor?: (driver: string) => OffloadCredentials | undefined;
  /** Number of ledgers that are copied at the same time. */
  concurrentMax: number;
}

/** The storages that a broker uses. Each is opened once. */
export class Offloaders {
  readonly random: Random;
  readonly #options: OffloadersOptions;
  readonly #open = new Map<string, Promise<LedgerOffloader>>();
  readonly #waiting: (() => void)[] = [];
  #running = 0;

  constructor(options: OffloadersOptions) {
    this.random = options.random;
    this.#options = options;
  }

  /**
   * Returns how to open the storage of a ledger.
   * @param current The storage that the topic uses now. Its credentials are also used for other buckets at the same
   *   address. Otherwise, those of the broker's settings are used.
   */
  targetOf(location: OffloadLocation, current?: OffloadTarget): OffloadTarget {
    const { credentialsFor } = this.#options;
    const hasSameAddress = current !== undefined && isSameAddress(current, location);
    const credentials = (hasSameAddress ? current.credentials : undefined) ?? credentialsFor?.(location.driver);
    return credentials === undefined ? location : { ...location, credentials };
  }

  /**
   * Returns how to open the storage of a ledger after its topic and namespace are deleted. Contains credentials only if
   * they come from the policies of the topic. Those of the broker's settings must not be in the metadata.
   */
  targetToStore(location: OffloadLocation, current?: OffloadTarget): OffloadTarget {
    const target = this.targetOf(location, current);
    const ofBroker = this.#options.credentialsFor?.(location.driver);
    return areEqual(target.credentials, ofBroker) ? locationOf(target) : target;
  }

  /** Opens the storage of a ledger. Rejects with an `OffloadError`. */
  open(location: OffloadLocation, current?: OffloadTarget): Promise<LedgerOffloader> {
    const target = this.targetOf(location, current);
    const { driver, bucket, region, endpoint, folder, credentials } = target;
    const key = JSON.stringify([driver, bucket, region, endpoint, folder, credentials]);
    let opening = this.#open.get(key);
    if (opening === undefined) {
      opening = this.#options.open(target);
      this.#open.set(key, opening);
      opening.catch(() => this.#open.delete(key));
    }
    return opening;
  }

  /** Runs `work` as soon as fewer than `concurrentMax` others are running. */
  async inTurn<T>(work: () => Promise<T>): Promise<T> {
    if (this.#running >= this.#options.concurrentMax) {
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    } else this.#running++;
    try {
      return await work();
    } finally {
      // Pass the place to the next one, so that a new caller cannot take it first.
      const next = this.#waiting.shift();
      if (next === undefined) this.#running--;
      else next();
    }
  }

  async close(): Promise<void> {
    for (const opened of await Promise.allSettled(this.#open.values())) {
      if (opened.status === "fulfilled") opened.value.close();
    }
    this.#open.clear();
  }
}

/** Compares two storages. Different names of a driver can mean the same one. */
function isSameAddress(a: OffloadLocation, b: OffloadLocation): boolean {
  return a.endpoint === b.endpoint && serviceOf(a.driver) === serviceOf(b.driver);
}

function areEqual(a: OffloadCredentials | undefined, b: OffloadCredentials | undefined): boolean {
  return a?.accessKeyId === b?.accessKeyId && a?.secretAccessKey === b?.secretAccessKey && a?.keyFile === b?.keyFile;
}
