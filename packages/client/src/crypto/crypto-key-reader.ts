import { InvalidConfigurationError } from "../errors/errors.ts";
import { describeSecret, knownFunctions, optionalFunction } from "../options/check-options.ts";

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
