import type { Decoded, MessageMetadata } from "@pulsewire/protocol";
import { BoundedMap, type Clock, type DataKey, type Encryption, isThenable } from "@pulsewire/runtime";
import { PulsarError, reasonOf, TimeoutError } from "../errors/errors.ts";
import type { Waits } from "../kit/waits.ts";
import { type CryptoKeyReader, checkKeyInfo, type EncryptionKeyInfo } from "./crypto-key-reader.ts";
import { type KeyStoreFailure, KeyStoreFailures, soundsLikeOutage } from "./key-store-failure.ts";

/**
 * Maximum number of cached data keys. Without the cache, decrypting each entry would need a call of the key reader and
 * RSA.
 */
const DATA_KEYS_MAX = 100;

/** The number of tries after which an entry without encryption may pass one whose key reader keeps failing unclearly. */
const TRIES_BEFORE_PLAIN = 5;

type Metadata = Decoded<MessageMetadata>;

export interface EntryDecryptorOptions {
  readonly topic: string;
  readonly keyReader: CryptoKeyReader;
  /** Undefined if the platform does not support encryption. */
  readonly encryption: Encryption | undefined;
  readonly clock: Clock;
  readonly waits: Waits;
  /** Whether the subscription promises the order of each key. */
  readonly keepsKeyOrder?: boolean;
  /** Time limit for the key reader to return one key. */
  readonly timeoutMs: number;
}

/** Decrypts the entries of one partition. */
export class EntryDecryptor {
  readonly #options: EntryDecryptorOptions;
  readonly #store: KeyStoreFailures;
  /** Data keys by their encrypted form, from the least to the most recently used. */
  readonly #dataKeys = new BoundedMap<DataKey>(DATA_KEYS_MAX);
  /** What the key reader's errors have said about its store. */
  readonly #failures = new WeakMap<object, KeyStoreFailure>();
  /** The errors whose words have suggested an outage. */
  readonly #doubtful = new WeakSet<object>();
  /** The private keys for which the key reader has failed although its store worked. */
  readonly #missing = new Set<string>();
  /** The latest entry whose private key the key reader has returned. */
  #served: Pick<Metadata, "encryptionKeys"> | undefined;

  constructor(options: EntryDecryptorOptions) {
    this.#options = options;
    this.#store = new KeyStoreFailures(options.clock);
  }

  /**
   * Returns the decrypted payload, synchronously if the data key is cached and the platform allows it. Throws or
   * rejects with code `CryptoError`.
   */
  decrypt(metadata: Decoded<MessageMetadata>, payload: Uint8Array): Uint8Array | Promise<Uint8Array> {
    const key = this.dataKeyOf(metadata);
    return isThenable(key) ? key.then((k) => this.open(k, metadata, payload)) : this.open(key, metadata, payload);
  }

  /** Returns the key that an entry is encrypted with. Throws or rejects with code `CryptoError`. */
  dataKeyOf(metadata: Decoded<MessageMetadata>): DataKey | Promise<DataKey> {
    const { encryption, topic } = this.#options;
    if (encryption === undefined) throw new PulsarError("CryptoError", `${topic}: this platform cannot decrypt`);
    for (const { value } of metadata.encryptionKeys) {
      const name = keyOf(value);
      const known = this.#dataKeys.get(name);
      if (known === undefined) continue;
      this.#dataKeys.renew(name, known);
      return known;
    }
    return this.#fetch(metadata);
  }

  /** Returns whether an error of `dataKeyOf` says that the key store cannot be reached. */
  isUnavailable(error: unknown): boolean {
    return this.#failures.get(error as object) === "unavailable";
  }

  /** Returns whether an error of `dataKeyOf` can mean an outage, even if the wait for the store has ended. */
  isDoubtful(error: unknown): boolean {
    return this.#doubtful.has(error as object);
  }

  /**
   * Resolves with whether an entry's key can still come, after `dataKeyOf` has failed `tries` times. After an unclear
   * error, the key counts as missing if the store returns another key, and then fails for this one again.
   */
  async mayRecover(error: unknown, metadata: Metadata, tries: number, later: readonly Metadata[]): Promise<boolean> {
    if (this.#failures.get(error as object) !== "unclear") return this.isUnavailable(error);
    const names = namesOf(metadata);
    if (this.#missing.has(names)) return false;
    if (tries < 2) return true;
    const others = new Map([this.#served ?? metadata, ...later].map((other) => [namesOf(other), other]));
    others.delete(names);
    const hasPlain = others.delete(namesOf({ encryptionKeys: [] }));
    let isWorking = hasPlain && tries >= TRIES_BEFORE_PLAIN;
    for (const other of [...others.values()].slice(0, DATA_KEYS_MAX)) {
      isWorking ||= await this.#fetch(other).then(Boolean, () => false);
    }
    if (this.#missing.size >= DATA_KEYS_MAX) this.#missing.clear();
    if (isWorking) this.#missing.add(names);
    return true;
  }

  open(key: DataKey, metadata: Decoded<MessageMetadata>, payload: Uint8Array): Uint8Array | Promise<Uint8Array> {
    const failed = (error: unknown): never => {
      throw new PulsarError("CryptoError", `${this.#options.topic}: ${reasonOf(error)}`, { cause: error });
    };
    try {
      const opened = key.decrypt(metadata.encryptionParam ?? new Uint8Array(0), payload);
      return isThenable(opened) ? opened.catch(failed) : opened;
    } catch (error) {
      return failed(error);
    }
  }

  /** Tries the encrypted data keys of the message in turn until one can be decrypted. */
  async #fetch(metadata: Pick<Metadata, "encryptionKeys">): Promise<DataKey> {
    const { keyReader } = this.#options;
    const encryption = this.#options.encryption as Encryption;
    const failures: unknown[] = [];
    const kinds = new Set<KeyStoreFailure>();
    let isDoubtful = false;
    for (const { key: name, value, metadata: pairs = [] } of metadata.encryptionKeys) {
      const id = JSON.stringify([name, pairs]);
      let step: "other" | "calling" | "awaiting" = "other";
      try {
        if (keyReader.getPrivateKey === undefined)
          throw new Error("the cryptoKeyReader lacks the method getPrivateKey");
        const keyMetadata = Object.fromEntries(pairs.map((p) => [p.key, p.value]));
        step = "calling";
        const answer = keyReader.getPrivateKey(name, keyMetadata);
        step = "awaiting";
        const info = checkKeyInfo(await this.#ask(answer), name);
        step = "other";
        this.#store.onSuccess(id);
        this.#served = metadata;
        this.#missing.delete(namesOf(metadata));
        const dataKey = encryption.dataKey(await encryption.unwrap(info.key, value, info.passphrase));
        this.#dataKeys.renew(keyOf(value), dataKey);
        return dataKey;
      } catch (error) {
        failures.push(error);
        const kind = step === "other" ? "missing" : this.#store.onFailure(id, name, error);
        isDoubtful ||= step !== "other" && soundsLikeOutage(error, name);
        // A reader that throws at once has asked no other machine.
        if (kind !== "unclear" || step === "awaiting" || this.#options.keepsKeyOrder) kinds.add(kind);
      }
    }
    const names = metadata.encryptionKeys.map((k) => JSON.stringify(k.key)).join(", ");
    const detail = `${this.#options.topic}: cannot use any of the private keys ${names}: ${failures.map(reasonOf).join("; ")}`;
    const failure = new PulsarError("CryptoError", detail, { cause: failures[0] });
    this.#failures.set(failure, (["unavailable", "unclear"] as const).find((kind) => kinds.has(kind)) ?? "missing");
    if (isDoubtful) this.#doubtful.add(failure);
    throw failure;
  }

  async #ask(answer: EncryptionKeyInfo | Promise<EncryptionKeyInfo>): Promise<EncryptionKeyInfo> {
    const { waits, timeoutMs } = this.#options;
    if (!isThenable(answer)) return answer;
    return waits.bounded(
      answer,
      timeoutMs,
      () => new TimeoutError(`the cryptoKeyReader returned no key within ${timeoutMs} ms`),
    );
  }
}

/** Returns a text for the private keys that can open an entry. */
function namesOf({ encryptionKeys }: Pick<Metadata, "encryptionKeys">): string {
  return JSON.stringify(encryptionKeys.map(({ key, metadata }) => [key, metadata]));
}

function keyOf(value: Uint8Array): string {
  let text = "";
  for (const byte of value) text += String.fromCharCode(byte);
  return text;
}
