/** A data key for AES-256-GCM. Encrypted data ends with the 16-byte authentication tag. */
export interface DataKey {
  /** Encrypts bytes. Each call needs a new, unique `iv` of 12 bytes. */
  encrypt(iv: Uint8Array, bytes: Uint8Array): Uint8Array | Promise<Uint8Array>;
  /** Decrypts bytes. Throws or rejects if the key is wrong or the data has been changed. */
  decrypt(iv: Uint8Array, bytes: Uint8Array): Uint8Array | Promise<Uint8Array>;
}

/**
 * Encrypts messages end to end with the functions of the platform. The methods return their result either synchronously
 * or as a promise. If they fail, they throw or reject with an `Error` whose message has the reason.
 */
export interface Encryption {
  /** Loads the code of `wrap` and `unwrap` ahead of their first call. Only browsers have this method. */
  load?(): Promise<void>;
  /** Creates a data key from 32 bytes. */
  dataKey(key: Uint8Array): DataKey;
  /**
   * Encrypts a data key with a public key in PEM format. Uses RSA-OAEP with SHA-1 for RSA keys, and ECIES for EC keys.
   */
  wrap(publicKeyPem: string | Uint8Array, dataKey: Uint8Array): Uint8Array | Promise<Uint8Array>;
  /** Decrypts a data key with a private key in PEM format. `passphrase` decrypts the private key itself. */
  unwrap(
    privateKeyPem: string | Uint8Array,
    wrapped: Uint8Array,
    passphrase?: string,
  ): Uint8Array | Promise<Uint8Array>;
}
