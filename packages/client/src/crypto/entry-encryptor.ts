import type { EncryptionKeys, MessageMetadata } from "@pulsewire/protocol";
import type { Logger } from "@pulsewire/runtime";
import { type Clock, type DataKey, type Encryption, isThenable } from "@pulsewire/runtime";
import type { ClientContext } from "../context/client-context.ts";
import { AlreadyClosedError, PulsarError, reasonOf, TimeoutError } from "../errors/errors.ts";
import { asOutage } from "../errors/outage.ts";
import { loadEncryption } from "../kit/loaded.ts";
import type { Waits } from "../kit/waits.ts";
import { type CryptoKeyReader, checkKeyInfo } from "./crypto-key-reader.ts";
import { KeyStoreFailures } from "./key-store-failure.ts";

/** Time in ms after which a data key is replaced, as in Pulsar's own clients. */
const DATA_KEY_AGE_MS_MAX = 4 * 60 * 60 * 1000;
/**
 * Time in ms before the next attempt to replace a data key. Without this delay, the client would call an unavailable
 * key store for every message.
 */
const RENEW_AGAIN_MS = 60_000;
const DATA_KEY_BYTES = 32;
const IV_BYTES = 12;

/** Kept for each client, because a failure ends its producer. */
const failuresOfClient = new WeakMap<Waits, KeyStoreFailures>();

/** The metadata of an entry's encryption. */
export interface Seal {
  readonly keys: readonly EncryptionKeys[];
  readonly param: Uint8Array;
}

/** An encrypted payload, and the metadata of its encryption. */
export interface Sealed {
  readonly bytes: Uint8Array;
  readonly seal: Seal;
}

/** Encrypts payloads. */
export interface Sealer {
  /** The largest metadata that encryption adds to an entry. */
  readonly largestSeal: Seal;
  /** Describes a payload that is more than the data of one message. Such a payload cannot be split into chunks. */
  readonly content?: Partial<MessageMetadata>;
  /** Encrypts each piece separately. Returns synchronously if the platform allows it. */
  seal(pieces: readonly Uint8Array[]): Sealed[] | Promise<Sealed[]>;
}

interface CurrentKey {
  readonly dataKey: DataKey;
  /** The data key, encrypted with each of the public keys. */
  readonly keys: readonly EncryptionKeys[];
  readonly madeMs: number;
}

export interface EntryEncryptorOptions {
  readonly topic: string;
  readonly keyNames: readonly string[];
  readonly keyReader: CryptoKeyReader;
  readonly encryption: Encryption;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly waits: Waits;
  /** Time limit for the key reader to return all keys. */
  readonly timeoutMs: number;
  randomBytes(length: number): Uint8Array;
}

/**
 * Encrypts the payloads of one producer with a data key, which is replaced every four hours. Every entry contains the
 * data key, encrypted with each of the public keys.
 */
export class EntryEncryptor implements Sealer {
  readonly #options: EntryEncryptorOptions;
  #current: CurrentKey;
  #renewing = false;
  #renewAtMs: number;

  private constructor(options: EntryEncryptorOptions, current: CurrentKey) {
    this.#options = options;
    this.#current = current;
    this.#renewAtMs = current.madeMs + DATA_KEY_AGE_MS_MAX;
  }

  /**
   * Fetches the public keys and creates the encryptor. Rejects with code `CryptoError` if a key is missing or invalid,
   * and with `Timeout` if the key reader does not answer.
   */
  static async open(options: EntryEncryptorOptions): Promise<EntryEncryptor> {
    return new EntryEncryptor(options, await keyInTime(options));
  }

  get largestSeal(): Seal {
    return { keys: this.#current.keys, param: new Uint8Array(IV_BYTES) };
  }

  seal(pieces: readonly Uint8Array[]): Sealed[] | Promise<Sealed[]> {
    const { clock } = this.#options;
    const current = this.#current;
    if (clock.monotonicMs() >= this.#renewAtMs && !this.#renewing) void this.#renew();
    return sealerOf(current, this.#options.randomBytes).seal(pieces);
  }

  /**
   * Replaces the data key. Sends continue with the old key in the meantime, so that they do not wait for the key store.
   */
  async #renew(): Promise<void> {
    const { clock } = this.#options;
    this.#renewing = true;
    try {
      this.#current = await keyInTime(this.#options);
      this.#renewAtMs = this.#current.madeMs + DATA_KEY_AGE_MS_MAX;
    } catch (error) {
      this.#renewAtMs = clock.monotonicMs() + RENEW_AGAIN_MS;
      if (error instanceof AlreadyClosedError) return;
      this.#options.logger.warn(
        `${this.#options.topic}: cannot replace the data key, still using the old one: ${String(error)}`,
      );
    } finally {
      this.#renewing = false;
    }
  }
}

/** Returns a sealer that uses one data key, with a new initialization vector for each piece. */
export function sealerOf(
  { dataKey, keys }: Pick<CurrentKey, "dataKey" | "keys">,
  randomBytes: (length: number) => Uint8Array,
): Sealer {
  return {
    largestSeal: { keys, param: new Uint8Array(IV_BYTES) },
    seal(pieces) {
      const sealed: Sealed[] = [];
      const later: Promise<Sealed>[] = [];
      for (const piece of pieces) {
        const seal: Seal = { keys, param: randomBytes(IV_BYTES) };
        const bytes = dataKey.encrypt(seal.param, piece);
        if (isThenable(bytes)) later.push(bytes.then((done) => ({ bytes: done, seal })));
        else sealed.push({ bytes, seal });
      }
      return later.length > 0 ? Promise.all(later) : sealed;
    },
  };
}

/** Fetches the public keys, and rejects with a `TimeoutError` if the application's key reader takes too long. */
function keyInTime(options: EntryEncryptorOptions): Promise<CurrentKey> {
  const { topic, keyNames, waits, timeoutMs } = options;
  return waits.bounded(makeKey(options), timeoutMs, () => {
    const keys = keyNames.map((name) => JSON.stringify(name)).join(", ");
    return asOutage(
      new TimeoutError(`${topic}: the cryptoKeyReader returned no key for ${keys} within ${timeoutMs} ms`),
    );
  });
}

async function makeKey(options: EntryEncryptorOptions): Promise<CurrentKey> {
  const { encryption, keyNames, clock } = options;
  const key = options.randomBytes(DATA_KEY_BYTES);
  const keys: EncryptionKeys[] = [];
  for (const name of keyNames) keys.push(await wrapFor(options, name, key));
  return { dataKey: encryption.dataKey(key), keys, madeMs: clock.monotonicMs() };
}

async function wrapFor(options: EntryEncryptorOptions, name: string, dataKey: Uint8Array): Promise<EncryptionKeys> {
  const { topic, keyReader, encryption, waits, clock } = options;
  const store = failuresOfClient.getOrInsertComputed(waits, () => new KeyStoreFailures(clock));
  const id = `${topic} ${name}`;
  try {
    if (keyReader.getPublicKey === undefined) throw new Error("the cryptoKeyReader lacks the method getPublicKey");
    const info = checkKeyInfo(await keyReader.getPublicKey(name, {}), name);
    store.onSuccess(id);
    const value = await encryption.wrap(info.key, dataKey);
    const metadata = Object.entries(info.metadata ?? {}).map(([key, text]) => ({ key, value: text }));
    return { key: name, value, metadata };
  } catch (error) {
    const detail = `${topic}: cannot use the public key ${JSON.stringify(name)}: ${reasonOf(error)}`;
    const failure = new PulsarError("CryptoError", detail, { cause: error });
    throw store.onFailure(id, name, error) === "unavailable" ? asOutage(failure) : failure;
  }
}

/** The options of a producer that determine its encryption. */
export interface EncryptionSettings {
  readonly encryptionKeys: readonly string[];
  readonly cryptoKeyReader: CryptoKeyReader | undefined;
  readonly cryptoFailureAction: "FAIL" | "SEND";
}

/**
 * Returns the encryptor for a producer's options, if any. Rejects with code `CryptoError`, unless the producer may send
 * unencrypted messages.
 */
export async function openEncryptor(
  context: ClientContext,
  options: EncryptionSettings,
  topic: string,
): Promise<EntryEncryptor | undefined> {
  const { encryptionKeys: keyNames, cryptoKeyReader: keyReader, cryptoFailureAction } = options;
  if (keyNames.length === 0 || keyReader === undefined) return undefined;
  const { runtime, logger, waits, operationTimeoutMs: timeoutMs } = context;
  const { encryption } = runtime.codec;
  await loadEncryption(runtime);
  try {
    if (encryption === undefined) {
      throw new PulsarError(
        "CryptoError",
        `${topic}: this platform cannot encrypt; a page needs a secure context (https)`,
      );
    }
    const randomBytes = (length: number): Uint8Array => runtime.random.bytes(length);
    const { clock } = runtime;
    const own = { topic, keyNames, keyReader, encryption, clock, logger, waits, timeoutMs, randomBytes };
    return await EntryEncryptor.open(own);
  } catch (error) {
    if (cryptoFailureAction === "FAIL" || error instanceof AlreadyClosedError) throw error;
    logger.warn(`${topic}: sending messages unencrypted: ${String(error)}`);
    return undefined;
  }
}
