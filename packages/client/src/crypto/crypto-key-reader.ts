import { isBytes } from "@pulsewire/runtime";
import { InvalidConfigurationError } from "../errors/errors.ts";
import {
  checkSecretOptions,
  describeSecret,
  knownFunctions,
  optionalFunction,
  text,
} from "../options/check-options.ts";

/** A key for end-to-end encryption. */
export interface EncryptionKeyInfo {
  /**
   * A key in PEM format: an RSA key, or an EC key on the curve P-256, P-384 or P-521. Public keys: SPKI or PKCS#1.
   * Private keys: PKCS#8, PKCS#1 or SEC 1.
   */
  readonly key: string | Uint8Array;
  /** Decrypts a private key that is protected by a passphrase. */
  readonly passphrase?: string;
  /**
   * Metadata such as the version of the key. It is sent with each message and passed to the consumer's `getPrivateKey`.
   */
  readonly metadata?: Readonly<Record<string, string>>;
}

/**
 * Returns the keys for end-to-end encryption. Both methods can return a promise. Their errors become the cause of a
 * `PulsarError` with code `CryptoError`.
 */
export interface CryptoKeyReader {
  /** Returns the public key with which a producer encrypts. */
  getPublicKey?(
    keyName: string,
    metadata: Readonly<Record<string, string>>,
  ): EncryptionKeyInfo | Promise<EncryptionKeyInfo>;
  /**
   * Returns the private key with which a consumer decrypts. `metadata` comes from the message. Throw an
   * `UnavailableError` to make the partition wait for the key store, and a `FinalError` if the key does not exist.
   */
  getPrivateKey?(
    keyName: string,
    metadata: Readonly<Record<string, string>>,
  ): EncryptionKeyInfo | Promise<EncryptionKeyInfo>;
}

/** The keys for `fixedKeys`. */
export interface FixedKeys {
  /** Public keys in PEM format by name, for producers. */
  publicKeys?: Readonly<Record<string, string | Uint8Array>>;
  /** Private keys in PEM format by name, for consumers. */
  privateKeys?: Readonly<Record<string, string | Uint8Array>>;
  /** The passphrase of the private keys. Keys without a passphrase ignore it. */
  passphrase?: string;
}

/**
 * Returns a key reader for a fixed set of keys.
 *
 * @example
 * const cryptoKeyReader = fixedKeys({ publicKeys: { orders: publicPem }, privateKeys: { orders: privatePem } });
 */
export function fixedKeys(keys: FixedKeys): CryptoKeyReader {
  checkFixedKeys(keys);
  const find = (kind: "publicKeys" | "privateKeys") => {
    const known = keys[kind];
    return (name: string): EncryptionKeyInfo => {
      const key = known !== undefined && Object.hasOwn(known, name) ? known[name] : undefined;
      if (key === undefined)
        throw new InvalidConfigurationError(`fixedKeys has no key ${JSON.stringify(name)} in ${kind}`);
      return keys.passphrase === undefined ? { key } : { key, passphrase: keys.passphrase };
    };
  };
  return { getPublicKey: find("publicKeys"), getPrivateKey: find("privateKeys") };
}

function checkFixedKeys(keys: FixedKeys): void {
  const kinds = { publicKeys: true, privateKeys: true, passphrase: true } as const;
  checkSecretOptions("fixedKeys", keys ?? null, kinds);
  if (keys.publicKeys === undefined && keys.privateKeys === undefined) {
    throw new InvalidConfigurationError("fixedKeys needs publicKeys, privateKeys or both");
  }
  checkPassphrase("passphrase", keys.passphrase);
  for (const kind of ["publicKeys", "privateKeys"] as const) {
    const known: unknown = keys[kind];
    if (known === undefined) continue;
    if (typeof known !== "object" || known === null) {
      throw new InvalidConfigurationError(
        `${kind} must be an object that maps key names to PEM texts, not ${describeSecret(known)}`,
      );
    }
    for (const [name, key] of Object.entries(known)) checkKeyInfo({ key: key as string }, name);
  }
}

/** Throws `InvalidConfigurationError` if the value is not a key reader. */
export function checkKeyReader(value: unknown): CryptoKeyReader | undefined {
  if (value === undefined) return undefined;
  if (typeof value !== "object" || value === null) {
    throw new InvalidConfigurationError(
      `cryptoKeyReader must be an object with getPublicKey or getPrivateKey, not ${describeSecret(value)}`,
    );
  }
  const reader = value as CryptoKeyReader;
  knownFunctions("cryptoKeyReader", reader, { getPublicKey: true, getPrivateKey: true });
  optionalFunction("cryptoKeyReader.getPublicKey", reader.getPublicKey);
  optionalFunction("cryptoKeyReader.getPrivateKey", reader.getPrivateKey);
  return reader;
}

/** Returns the key. Throws `InvalidConfigurationError` if it is empty or missing. */
export function checkKeyInfo(info: EncryptionKeyInfo | undefined, name: string): EncryptionKeyInfo {
  const key = info?.key;
  if (!(isBytes(key) && key.length > 0)) text(`the key ${JSON.stringify(name)}`, key);
  checkPassphrase(`the passphrase of the key ${JSON.stringify(name)}`, info?.passphrase);
  return info as EncryptionKeyInfo;
}

function checkPassphrase(name: string, value: unknown): void {
  if (value === undefined || (typeof value === "string" && value !== "")) return;
  throw new InvalidConfigurationError(`${name} must be a non-empty string, not ${describeSecret(value)}`);
}
