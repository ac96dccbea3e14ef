import { CompressionType, type Decoded, type MessageMetadata } from "@pulsewire/protocol";
import type { CompressionName } from "@pulsewire/runtime";

/** The key that encrypts a message, itself encrypted with a public key. */
export interface EncryptedDataKey {
  /** The encrypted data key. */
  readonly value: Uint8Array;
  /** The metadata of the public key. */
  readonly metadata: Readonly<Record<string, string>>;
}

/** Describes how a message was encrypted. Contains everything needed to decrypt the message elsewhere. */
export interface EncryptionContext {
  /** The encrypted data keys, by the name of the public key. */
  readonly keys: Readonly<Record<string, EncryptedDataKey>>;
  /** The algorithm named by the producer. Empty for the default, AES-256-GCM. */
  readonly algorithm: string;
  /** The initialization vector. */
  readonly param: Uint8Array;
  /** How the payload was compressed before it was encrypted. */
  readonly compressionType: CompressionName;
  /** The size of the payload in bytes before compression and encryption. */
  readonly uncompressedMessageSize: number;
  /** The number of messages in the payload if it is a batch. */
  readonly batchSize: number | undefined;
  /** Whether decryption failed. `message.data` is then the whole encrypted payload, even if it is a batch. */
  readonly isEncrypted: boolean;
}

const COMPRESSION_NAMES: Readonly<Record<number, CompressionName>> = {
  [CompressionType.NONE]: "NONE",
  [CompressionType.LZ4]: "LZ4",
  [CompressionType.ZLIB]: "ZLIB",
  [CompressionType.ZSTD]: "ZSTD",
  [CompressionType.SNAPPY]: "SNAPPY",
};

/** Returns the encryption context of an entry, or `undefined` if the entry is not encrypted. */
export function encryptionContextOf(
  metadata: Decoded<MessageMetadata>,
  isEncrypted: boolean,
): EncryptionContext | undefined {
  if (metadata.encryptionKeys.length === 0) return undefined;
  const keys = metadata.encryptionKeys.map(({ key, value, metadata: pairs = [] }): [string, EncryptedDataKey] => [
    key,
    { value, metadata: Object.fromEntries(pairs.map((p) => [p.key, p.value])) },
  ]);
  return {
    keys: Object.fromEntries(keys),
    algorithm: metadata.encryptionAlgo ?? "",
    param: metadata.encryptionParam ?? new Uint8Array(0),
    compressionType: COMPRESSION_NAMES[metadata.compression ?? 0] ?? "NONE",
    uncompressedMessageSize: metadata.uncompressedSize ?? 0,
    batchSize: metadata.numMessagesInBatch,
    isEncrypted,
  };
}
