// Java's format JKS. All numbers are big-endian, and a text has its length in two bytes:
//   magic u32, version u32, number of entries u32, entries, SHA-1 checksum
//   entry: kind u32, alias, time u64, then one certificate, or a key (length u32, bytes) and a counted list of them
//   certificate: type (only in version 2), length u32, bytes
import { createHash, createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { type KeyStoreContent, WrongPassword } from "./key-store-content.ts";

const KEY_ENTRY = 1;
const DIGEST_BYTES = 20;
/** Part of the checksum, by the format's definition. */
const CHECKSUM_TEXT = Buffer.from("Mighty Aphrodite");

/** Throws `WrongPassword`, or another error if the file is damaged. As in Java, certificates need no password. */
export function readJks(file: Buffer, password: string | undefined): KeyStoreContent {
  const secret = Buffer.from(password ?? "", "utf16le").swap16();
  const content = file.subarray(0, -DIGEST_BYTES);
  let at = 4;
  const bytes = (length: number): Buffer => {
    if (at + length > content.length) throw new Error("it ends too early");
    at += length;
    return content.subarray(at - length, at);
  };
  const u32 = (): number => bytes(4).readUInt32BE();
  const skipText = (): void => void bytes(bytes(2).readUInt16BE());
  const version = u32();
  const certificate = (): X509Certificate => {
    if (version === 2) skipText();
    return new X509Certificate(bytes(u32()));
  };
  const identities: { key: KeyObject; chain: X509Certificate[] }[] = [];
  const trusted: X509Certificate[] = [];
  let lockedKeys = 0;
  for (let entries = u32(); entries > 0; entries--) {
    const kind = u32();
    skipText();
    bytes(8);
    if (kind !== KEY_ENTRY) {
      trusted.push(certificate());
      continue;
    }
    const key = decryptedKey(bytes(u32()), secret);
    const chain: X509Certificate[] = [];
    for (let count = u32(); count > 0; count--) chain.push(certificate());
    trusted.push(...chain.slice(0, 1));
    if (key === undefined) lockedKeys++;
    else identities.push({ key, chain });
  }
  const isIntact = password === undefined || sha1(secret, CHECKSUM_TEXT, content).equals(file.subarray(-DIGEST_BYTES));
  if (!isIntact) throw new WrongPassword();
  return { identities, lockedKeys, trusted };
}

/**
 * Returns undefined if the key has another password. Its data is a salt, the key combined with a chain of hashes that
 * starts at the salt, and a hash of the key.
 */
function decryptedKey(entry: Buffer, secret: Buffer): KeyObject | undefined {
  // The entry is a sequence in DER: the algorithm, and then the data.
  const { value: sequence } = firstElement(entry);
  const { value: data } = firstElement(firstElement(sequence).rest);
  const key = Buffer.from(data.subarray(DIGEST_BYTES, -DIGEST_BYTES));
  let hash = data.subarray(0, DIGEST_BYTES);
  for (let i = 0; i < key.length; i++) {
    if (i % DIGEST_BYTES === 0) hash = sha1(secret, hash);
    key[i] = (key[i] as number) ^ (hash[i % DIGEST_BYTES] as number);
  }
  if (!sha1(secret, key).equals(data.subarray(-DIGEST_BYTES))) return undefined;
  return createPrivateKey({ key, format: "der", type: "pkcs8" });
}

function firstElement(der: Buffer): { value: Buffer; rest: Buffer } {
  const first = der.readUInt8(1);
  const lengthBytes = first < 0x80 ? 0 : first - 0x80;
  const start = 2 + lengthBytes;
  const end = start + (lengthBytes === 0 ? first : der.readUIntBE(2, lengthBytes));
  return { value: der.subarray(start, end), rest: der.subarray(end) };
}

function sha1(...parts: Uint8Array[]): Buffer {
  return createHash("sha1").update(Buffer.concat(parts)).digest();
}
