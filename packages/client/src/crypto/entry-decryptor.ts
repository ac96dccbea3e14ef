import type { Decoded, MessageMetadata } from "@pulsewire/protocol";
import { type DataKey, type Encryption, isThenable } from "@pulsewire/runtime";
import { PulsarError, reasonOf, TimeoutError } from "../errors/errors.ts";
import type { Waits } from "../kit/waits.ts";
import { type CryptoKeyReader, checkKeyInfo, type EncryptionKeyInfo } from "./crypto-key-reader.ts";

/**
 * Maximum number of cached data keys. Without the cache, decrypting each entry would need a call of the key reader and
 * RSA.
 */
const DATA_KEYS_MAX = 100;

export interface EntryDecryptorOptions {
  readonly topic: string;
  readonly keyReader: CryptoKeyReader;
  /** Undefined if the platform does not support encryption. */
  readonly encryption: Encryption | undefined;
  readonly waits: Waits;
  /** Time limit for the key reader to return one key. */
  readonly timeoutMs: number;
}

/** Decrypts the entries of one partition. */
export class EntryDecryptor {
  readonly #options: EntryDecryptorOptions;
  /** Data keys by their encrypted form, from the least to the most recently used. */
  readonly #dataKeys = new Map<string, DataKey>();

  constructor(options: EntryDecryptorOptions) {
    this.#options = options;
  }

  /**
   * Returns the decrypted payload, synchronously if the data key is cached and the platform allows it. Throws or
   * rejects with code `CryptoError`.
   */
  decrypt(metadata: Decoded<MessageMetadata>, payload: Uint8Array): Uint8Array | Promise<Uint8Array> {
    const key = this.dataKeyOf(metadata);
    return isThenable(key) ? key.then((k) => this.#open(k, metadata, payload)) : this.#open(key, metadata, payload);
  }

  /** Returns the key that an entry is encrypted with. Throws or rejects with code `CryptoError`. */
  dataKeyOf(metadata: Decoded<MessageMetadata>): DataKey | Promise<DataKey> {
    const { encryption, keyReader, topic } = this.#options;
    if (encryption === undefined) throw new PulsarError("CryptoError", `${topic}: this platform cannot decrypt`);
    for (const { value } of metadata.encryptionKeys) {
      const name = keyOf(value);
      const known = this.#dataKeys.get(name);
      if (known === undefined) continue;
      this.#remember(name, known);
      return known;
    }
    return this.#fetch(metadata, encryption, keyReader);
  }

  #open(key: DataKey, metadata: Decoded<MessageMetadata>, payload: Uint8Array): Uint8Array | Promise<Uint8Array> {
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
  async #fetch(
    metadata: Decoded<MessageMetadata>,
    encryption: Encryption,
    keyReader: CryptoKeyReader,
  ): Promise<DataKey> {
    const failures: unknown[] = [];
    for (const { key: name, value, metadata: pairs = [] } of metadata.encryptionKeys) {
      try {
        if (keyReader.getPrivateKey === undefined)
          throw new Error("the cryptoKeyReader lacks the method getPrivateKey");
        const keyMetadata = Object.fromEntries(pairs.map((p) => [p.key, p.value]));
        const info = checkKeyInfo(await this.#ask(keyReader.getPrivateKey(name, keyMetadata)), name);
        const dataKey = encryption.dataKey(await encryption.unwrap(info.key, value, info.passphrase));
        this.#remember(keyOf(value), dataKey);
        return dataKey;
      } catch (error) {
        failures.push(error);
      }
    }
    const names = metadata.encryptionKeys.map((k) => JSON.stringify(k.key)).join(", ");
    const detail = `${this.#options.topic}: cannot use any of the private keys ${names}: ${failures.map(reasonOf).join("; ")}`;
    throw new PulsarError("CryptoError", detail, { cause: failures[0] });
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

  #remember(name: string, key: DataKey): void {
    this.#dataKeys.delete(name);
    this.#dataKeys.set(name, key);
    if (this.#dataKeys.size <= DATA_KEYS_MAX) return;
    const [oldest] = this.#dataKeys.keys();
    if (oldest !== undefined) this.#dataKeys.delete(oldest);
  }
}

function keyOf(value: Uint8Array): string {
  let text = "";
  for (const byte of value) text += String.fromCharCode(byte);
  return text;
}
