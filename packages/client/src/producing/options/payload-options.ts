import type { CompressionName } from "@pulsewire/runtime";
import { type CryptoKeyReader, checkKeyReader } from "../../crypto/crypto-key-reader.ts";
import { InvalidConfigurationError } from "../../errors/errors.ts";
import { describe, oneOf, trueOrFalse, wholeNumber } from "../../options/check-options.ts";

/** What happens to messages that cannot be encrypted: `FAIL` rejects them, `SEND` sends them unencrypted. */
export type ProducerCryptoFailureAction = "FAIL" | "SEND";

/** Options of producers for compression, chunking and encryption. */
export interface ProducerPayloadOptions {
  /**
   * How entries are compressed. Unencrypted ones below 1 KiB are sent as they are. To send with ZSTD, a browser page
   * downloads 190 KB. It loads the code for each type at its first use. A consumer accepts messages of up to
   * 256 MiB after decompression. Default `NONE`.
   */
  compressionType?: CompressionName;
  /**
   * Splits messages that are larger than the broker's limit into chunks, which consumers reassemble. Disables batching.
   * Acknowledging, redelivering and seeking apply to the whole message, also with an id from `id.toBytes()` and
   * `MessageId.fromBytes`. Default false.
   */
  chunkingEnabled?: boolean;
  /** Maximum payload size of a chunk in bytes. 0 uses the broker's limit. Default 0. */
  chunkMaxMessageSize?: number;
  /**
   * The names of the public keys to encrypt messages with. The owner of any of them can read the messages. Needs
   * `cryptoKeyReader`. Each producer creates an AES-256-GCM key, and replaces it every four hours. Each message carries
   * that key, encrypted with each public key, as in the official clients. Default: no encryption.
   */
  encryptionKeys?: readonly string[];
  /** Returns the public keys named by `encryptionKeys`. See `fixedKeys`. */
  cryptoKeyReader?: CryptoKeyReader;
  /** What happens to messages that cannot be encrypted. Default `FAIL`. */
  cryptoFailureAction?: ProducerCryptoFailureAction;
}

export interface ResolvedProducerPayloadOptions {
  readonly compressionType: CompressionName;
  readonly chunkingEnabled: boolean;
  readonly chunkMaxMessageSize: number;
  readonly encryptionKeys: readonly string[];
  readonly cryptoKeyReader: CryptoKeyReader | undefined;
  readonly cryptoFailureAction: ProducerCryptoFailureAction;
}

export const COMPRESSIONS: readonly CompressionName[] = ["NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"];
const FAILURE_ACTIONS = ["FAIL", "SEND"] as const;

/** Throws `InvalidConfigurationError` for an invalid option. */
export function resolvePayloadOptions(
  o: ProducerPayloadOptions & { batchingEnabled?: boolean },
  compressions: ReadonlySet<CompressionName>,
): ResolvedProducerPayloadOptions {
  const compressionType = oneOf("compressionType", o.compressionType, COMPRESSIONS, "NONE");
  if (!compressions.has(compressionType)) {
    const able = [...compressions].join(", ");
    throw new InvalidConfigurationError(
      `compressionType ${compressionType} is not supported on this platform; use one of ${able}`,
    );
  }
  const chunkingEnabled = trueOrFalse("chunkingEnabled", o.chunkingEnabled, false);
  if (chunkingEnabled && o.batchingEnabled === true) {
    throw new InvalidConfigurationError(
      "chunkingEnabled and batchingEnabled cannot both be true, because a batch cannot be split",
    );
  }
  return {
    compressionType,
    chunkingEnabled,
    chunkMaxMessageSize: wholeNumber("chunkMaxMessageSize", o.chunkMaxMessageSize, 0),
    ...resolveEncryption(o),
  };
}

type Encryption = "encryptionKeys" | "cryptoKeyReader" | "cryptoFailureAction";

function resolveEncryption(o: ProducerPayloadOptions): Pick<ResolvedProducerPayloadOptions, Encryption> {
  const encryptionKeys = o.encryptionKeys ?? [];
  if (!Array.isArray(encryptionKeys) || encryptionKeys.some((name) => typeof name !== "string" || name === "")) {
    throw new InvalidConfigurationError(
      `encryptionKeys must be an array of non-empty strings, not ${describe(encryptionKeys)}`,
    );
  }
  const cryptoKeyReader = checkKeyReader(o.cryptoKeyReader);
  // Reject one option without the other. Messages would be sent unencrypted by mistake.
  if (encryptionKeys.length > 0 !== (cryptoKeyReader !== undefined)) {
    throw new InvalidConfigurationError("encryptionKeys and cryptoKeyReader must be set together");
  }
  return {
    encryptionKeys: [...new Set(encryptionKeys)],
    cryptoKeyReader,
    cryptoFailureAction: oneOf("cryptoFailureAction", o.cryptoFailureAction, FAILURE_ACTIONS, "FAIL"),
  };
}
