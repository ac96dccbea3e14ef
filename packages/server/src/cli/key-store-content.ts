import type { KeyObject, X509Certificate } from "node:crypto";

/** The entries of a key store or trust store, in any format. */
export interface KeyStoreContent {
  /** The keys that the password opens, each with its certificate and then those of its issuers. */
  readonly identities: readonly { key: KeyObject; chain: readonly X509Certificate[] }[];
  /** The number of keys that have another password. */
  readonly lockedKeys: number;
  /** What Java trusts: the certificates that are entries of their own, and the first one of each key. */
  readonly trusted: readonly X509Certificate[];
}

/** Thrown if the checksum of a store does not match. */
export class WrongPassword extends Error {}
