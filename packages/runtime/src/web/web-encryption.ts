import type { DataKey, Encryption } from "../encryption.ts";
import { plain, result } from "./subtle-bytes.ts";

const AES = { name: "AES-GCM" };

/** Loads the code for public and private keys, which most pages do not need. */
const wrapping = () => import("./web-key-wrapping.ts");

function dataKey(subtle: SubtleCrypto, key: Uint8Array): DataKey {
  let imported: Promise<CryptoKey> | undefined;
  const withKey = async (use: (key: CryptoKey) => Promise<ArrayBuffer>, failure: string): Promise<Uint8Array> => {
    imported ??= subtle.importKey("raw", plain(key), AES, false, ["encrypt", "decrypt"]);
    return result(use(await imported), failure);
  };
  return {
    encrypt: (iv, bytes) =>
      withKey((k) => subtle.encrypt({ ...AES, iv: plain(iv) }, k, plain(bytes)), "cannot encrypt the data"),
    decrypt: (iv, bytes) =>
      withKey(
        (k) => subtle.decrypt({ ...AES, iv: plain(iv) }, k, plain(bytes)),
        "cannot decrypt the data: the data key is wrong, or the data has been changed",
      ),
  };
}

/** Creates end-to-end encryption with WebCrypto. Returns `undefined` outside a secure context (https or localhost). */
export function createWebEncryption(
  subtle: SubtleCrypto | undefined = globalThis.crypto?.subtle,
): Encryption | undefined {
  if (subtle === undefined) return undefined;
  return {
    dataKey: (key) => dataKey(subtle, key),
    load: async () => void (await wrapping()),
    wrap: async (publicKeyPem, key) => (await wrapping()).wrap(subtle, publicKeyPem, key),
    unwrap: async (privateKeyPem, wrapped, passphrase) =>
      (await wrapping()).unwrap(subtle, privateKeyPem, wrapped, passphrase),
  };
}
