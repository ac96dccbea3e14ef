import type { Clock, Timer } from "@pulsewire/runtime";
import { MetadataError, type MetadataStore } from "../../metadata/metadata-store.ts";
import type { BrokerUrls } from "../addresses/broker-urls.ts";
import { paths } from "../resources/names.ts";
import type { Bundle } from "./bundle.ts";
import { decodeListeners, encodeListeners, type StoredListeners } from "./stored-listeners.ts";

/** The owner of a bundle. */
export interface BundleOwner extends BrokerUrls {
  /** Whether the owner is releasing the bundle. Clients then have to look up their topics again. */
  readonly disabled: boolean;
}

interface StoredOwner {
  nativeUrl: string;
  nativeUrlTls: string | null;
  httpUrl: string;
  httpUrlTls: string | null;
  disabled: boolean;
  brokerId: string;
  advertisedListeners?: StoredListeners;
}

/** Delay between a failed request and the correction of the bundle's key, in ms. */
const SETTLE_AFTER_MS = 1_000;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/**
 * The bundles that this broker owns. The owner of a bundle stores the ephemeral key `/namespace/<bundle>`. A broker can
 * only create this key if it does not exist, so a bundle has at most one owner. When the owner's session expires, the
 * store deletes the key, and the bundle is free again.
 */
export class BundleOwnership {
  readonly #store: MetadataStore;
  readonly #urls: BrokerUrls;
  readonly #clock: Clock;
  readonly #owned = new Map<string, Bundle>();
  /** Bundles that are being released. */
  readonly #leaving = new Set<string>();
  readonly #acquiring = new Map<string, Promise<BundleOwner>>();
  /** Bundles whose key may be wrong because a request failed. The timer corrects the key. */
  readonly #unsettled = new Map<string, Timer>();
  #closed = false;
  /** Incremented when a session expires, so that pending requests notice. */
  #epoch = 0;

  constructor(store: MetadataStore, urls: BrokerUrls, clock: Clock) {
    this.#store = store;
    this.#urls = urls;
    this.#clock = clock;
  }

  get owned(): ReadonlyMap<string, Bundle> {
    return this.#owned;
  }

  /** Changes when the session expires. All bundles are then forgotten, and can be acquired again. */
  get epoch(): number {
    return this.#epoch;
  }

  owns(bundle: Bundle): boolean {
    return this.#owned.has(bundle.name);
  }

  /**
   * Returns the owner that the metadata store has recorded. This can be this broker even if it does not know that it
   * owns the bundle: see `acquire`.
   */
  async ownerOf(bundle: Bundle): Promise<BundleOwner | undefined> {
    if (this.owns(bundle)) return { ...this.#urls, disabled: false };
    const found = await this.#store.get(paths.bundle(bundle.name));
    return found === undefined ? undefined : this.#owner(bundle, found.value);
  }

  /**
   * Acquires a free bundle and returns its owner. If another broker was faster, returns that broker. If the answer to
   * an earlier attempt was lost, the key may already name this broker. In that case, deletes the key and creates it
   * again.
   */
  acquire(bundle: Bundle): Promise<BundleOwner> {
    return this.#acquiring.getOrInsertComputed(bundle.name, () =>
      this.#acquire(bundle).finally(() => this.#acquiring.delete(bundle.name)),
    );
  }

  async #acquire(bundle: Bundle): Promise<BundleOwner> {
    if (this.owns(bundle)) return { ...this.#urls, disabled: false };
    const epoch = this.#epoch;
    const key = paths.bundle(bundle.name);
    const found = await this.#store.get(key);
    const owner = found && this.#owner(bundle, found.value);
    if (owner !== undefined && (owner.brokerId !== this.#urls.brokerId || owner.disabled)) return owner;
    if (this.#closed) throw new MetadataError("Unavailable", "this broker is closing and does not acquire bundles");
    // The key that was read has expired with the session, and another broker may have created it again.
    this.#checkSession(epoch, key);
    try {
      if (found !== undefined) await this.#store.delete(key, found.stat.version);
      const value = encodeOwner({ ...this.#urls, disabled: false });
      await this.#store.put(key, value, { expectedVersion: -1, ephemeral: true });
    } catch (error) {
      if (!(error instanceof MetadataError) || (error.code !== "BadVersion" && error.code !== "NotFound")) throw error;
      const winner = await this.ownerOf(bundle);
      if (winner === undefined) throw error;
      return winner;
    }
    // Fail if the session expired during the request, because the new key expired with the session.
    this.#checkSession(epoch, key);
    this.#owned.set(bundle.name, bundle);
    return { ...this.#urls, disabled: false };
  }

  #checkSession(epoch: number, key: string): void {
    if (epoch === this.#epoch) return;
    throw new MetadataError("Unavailable", `the session expired while the broker acquired ${key}`);
  }

  /**
   * Marks a bundle as being released, so that clients stop connecting to this broker while the bundle's topics close.
   * If the request fails, this broker keeps the bundle, unless its session has expired.
   */
  async disable(bundle: Bundle): Promise<void> {
    if (!this.#owned.delete(bundle.name)) return;
    this.#leaving.add(bundle.name);
    const epoch = this.#epoch;
    try {
      await this.#write(bundle, true);
    } catch (error) {
      // Do not take the bundle back after the session has expired. It would then have two owners.
      if (epoch !== this.#epoch) throw error;
      this.#leaving.delete(bundle.name);
      this.#owned.set(bundle.name, bundle);
      this.#settleLater(bundle, error);
      throw error;
    }
  }

  /**
   * Releases a bundle whose topics have closed. If the first request fails, rejects and keeps retrying in the
   * background.
   */
  async release(bundle: Bundle): Promise<void> {
    this.#owned.delete(bundle.name);
    this.#leaving.add(bundle.name);
    try {
      await this.#remove(bundle);
    } catch (error) {
      this.#settleLater(bundle, error);
      throw error;
    }
  }

  /** Forgets all bundles. Called when the session has expired, because other brokers can then acquire them. */
  forgetAll(): void {
    this.#epoch++;
    this.#owned.clear();
    this.#leaving.clear();
    this.#settleNothing();
  }

  /** Stops acquiring bundles. */
  close(): void {
    this.#closed = true;
    this.#settleNothing();
  }

  #owner(bundle: Bundle, value: Uint8Array): BundleOwner {
    const owner = decodeOwner(value);
    if (owner.brokerId !== this.#urls.brokerId) return owner;
    return { ...owner, disabled: this.#leaving.has(bundle.name) };
  }

  async #write(bundle: Bundle, disabled: boolean): Promise<void> {
    await this.#store.put(paths.bundle(bundle.name), encodeOwner({ ...this.#urls, disabled }), { ephemeral: true });
  }

  async #remove(bundle: Bundle): Promise<void> {
    const key = paths.bundle(bundle.name);
    const epoch = this.#epoch;
    const found = await this.#store.get(key);
    // Keep the key if the session has expired since it was read, because it may now be that of another broker.
    if (epoch !== this.#epoch) return;
    if (found !== undefined && decodeOwner(found.value).brokerId === this.#urls.brokerId) await this.#store.delete(key);
    this.#leaving.delete(bundle.name);
  }

  // Corrects the key of a bundle later. The store may have executed the failed request, so the key may be wrong.
  #settleLater(bundle: Bundle, error: unknown): void {
    // Any other error means that the session has expired and its keys are deleted, so there is nothing to correct.
    if (!(error instanceof MetadataError) || error.code !== "Unavailable") return;
    if (this.#closed || this.#unsettled.has(bundle.name)) return;
    const timer = this.#clock.setTimer(SETTLE_AFTER_MS, () => {
      this.#unsettled.delete(bundle.name);
      this.#settle(bundle).catch((again: unknown) => this.#settleLater(bundle, again));
    });
    this.#unsettled.set(bundle.name, timer);
  }

  async #settle(bundle: Bundle): Promise<void> {
    if (this.owns(bundle)) await this.#write(bundle, false);
    else if (this.#leaving.has(bundle.name)) await this.#remove(bundle);
  }

  #settleNothing(): void {
    for (const timer of this.#unsettled.values()) timer.cancel();
    this.#unsettled.clear();
  }
}

function encodeOwner(owner: BundleOwner): Uint8Array {
  const stored: StoredOwner = {
    nativeUrl: owner.serviceUrl,
    nativeUrlTls: owner.serviceUrlTls ?? null,
    httpUrl: owner.webServiceUrl,
    httpUrlTls: owner.webServiceUrlTls ?? null,
    disabled: owner.disabled,
    brokerId: owner.brokerId,
    ...(owner.listeners === undefined ? {} : { advertisedListeners: encodeListeners(owner.listeners) }),
  };
  return encoder.encode(JSON.stringify(stored));
}

function decodeOwner(value: Uint8Array): BundleOwner {
  const stored = JSON.parse(decoder.decode(value)) as StoredOwner;
  return {
    brokerId: stored.brokerId,
    serviceUrl: stored.nativeUrl,
    serviceUrlTls: stored.nativeUrlTls ?? undefined,
    webServiceUrl: stored.httpUrl,
    webServiceUrlTls: stored.httpUrlTls ?? undefined,
    disabled: stored.disabled,
    ...decodeListeners(stored.advertisedListeners),
  };
}
