// The peer encrypts and decrypts payloads itself. The server only converts their description.

import type { EncryptionContext } from "@pulsewire/client";
import { CompressionType, type MessageMetadata } from "@pulsewire/protocol";
import { fromAnyBase64 } from "@pulsewire/runtime";
import { type QueryOptions, UpgradeError } from "./json-request.ts";

export type DataKeys = NonNullable<MessageMetadata["encryptionKeys"]>;

interface EncryptionJson {
  keys?: Readonly<Record<string, { keyValue?: string; metadata?: Readonly<Record<string, string>> | null }>>;
  param?: string;
  algorithm?: string | undefined;
  compressionType?: number | string | null;
  uncompressedMessageSize?: number | null;
  batchSize?: number | null | undefined;
}

/** Describes how a payload is encrypted, so that the peer can decrypt it. */
export function encryptionJson(context: EncryptionContext): EncryptionJson {
  const keys = Object.entries(context.keys).map(([name, { value, metadata }]) => [
    name,
    { keyValue: value.toBase64(), metadata },
  ]);
  return {
    keys: Object.fromEntries(keys),
    param: context.param.toBase64(),
    algorithm: context.algorithm || undefined,
    compressionType: CompressionType[context.compressionType],
    uncompressedMessageSize: context.uncompressedMessageSize,
    batchSize: context.batchSize,
  };
}

/** Returns the keys of all messages of a producer, if it has any. Throws an `UpgradeError` for invalid keys. */
export function dataKeysOf(query: QueryOptions): DataKeys | undefined {
  const text = query.text("encryptionKeys");
  if (!text) return undefined;
  try {
    return keysOf(JSON.parse(new TextDecoder().decode(fromAnyBase64(text))));
  } catch (cause) {
    const rule = "encryptionKeys must be JSON in base64 with the encrypted data keys; the server does not encrypt";
    throw new UpgradeError(400, `Invalid query params: ${rule}`, { cause });
  }
}

/** Returns the metadata of an encrypted message, or undefined for a plain one. Throws for an invalid field. */
export function encryptionOf(
  message: Readonly<Record<string, unknown>>,
  producerKeys: DataKeys | undefined,
): Partial<MessageMetadata> | undefined {
  const { encryptionContext: context, encryptionParam: param } = message;
  if (typeof context === "object" && context !== null)
    return metadataOf(context, keysOf((context as EncryptionJson).keys));
  if (producerKeys === undefined) return undefined;
  return metadataOf({ ...message, param: String(param ?? "") }, producerKeys);
}

function keysOf(keys: EncryptionJson["keys"] = {}): DataKeys {
  return Object.entries(keys).map(([key, { keyValue = "", metadata }]) => ({
    key,
    value: fromAnyBase64(keyValue),
    metadata: Object.entries(metadata ?? {}).map(([name, value]) => ({ key: name, value })),
  }));
}

function metadataOf(json: EncryptionJson, encryptionKeys: DataKeys): Partial<MessageMetadata> {
  const type = json.compressionType ?? "NONE";
  const compression = Object.entries(CompressionType).find(([name, code]) => type === name || type === code)?.[1];
  if (compression === undefined) throw new TypeError(`Invalid compressionType ${type}`);
  return {
    encryptionKeys,
    encryptionParam: fromAnyBase64(json.param ?? ""),
    encryptionAlgo: json.algorithm,
    compression,
    ...(json.uncompressedMessageSize && { uncompressedSize: json.uncompressedMessageSize }),
    numMessagesInBatch: json.batchSize ?? undefined,
  };
}
