import { decryptWithEc, encryptWithEc } from "../crypto/ecies.ts";
import { decryptPkcs8 } from "../crypto/encrypted-pkcs8.ts";
import { type PrivateKey, privateKeyOf, publicKeyOf } from "../crypto/key-pem.ts";
import { decodePem, isEncrypted, NO_PASSPHRASE } from "../crypto/pem.ts";
import { plain, result } from "./subtle-bytes.ts";

const OAEP = { name: "RSA-OAEP", hash: "SHA-1" };

/** See `Encryption.wrap`. */
export async function wrap(
  subtle: SubtleCrypto,
  publicKeyPem: string | Uint8Array,
  key: Uint8Array,
): Promise<Uint8Array> {
  const publicKey = publicKeyOf(decodePem(publicKeyPem));
  if (publicKey.kind === "EC") return encryptWithEc(subtle, publicKey, key);
  const spki = await subtle.importKey("spki", plain(publicKey.spki), OAEP, false, ["encrypt"]);
  return result(subtle.encrypt(OAEP, spki, plain(key)), "cannot encrypt the data key with the public key");
}

/** See `Encryption.unwrap`. */
export async function unwrap(
  subtle: SubtleCrypto,
  privateKeyPem: string | Uint8Array,
  wrapped: Uint8Array,
  passphrase: string | undefined,
): Promise<Uint8Array> {
  const privateKey = await readPrivateKey(subtle, privateKeyPem, passphrase);
  if (privateKey.kind === "EC") return decryptWithEc(subtle, privateKey, wrapped);
  const pkcs8 = await subtle.importKey("pkcs8", plain(privateKey.pkcs8), OAEP, false, ["decrypt"]);
  return result(subtle.decrypt(OAEP, pkcs8, plain(wrapped)), "cannot decrypt the data key with this private key");
}

async function readPrivateKey(
  subtle: SubtleCrypto,
  pem: string | Uint8Array,
  passphrase: string | undefined,
): Promise<PrivateKey> {
  const decoded = decodePem(pem);
  if (!isEncrypted(decoded)) return privateKeyOf(decoded);
  if (passphrase === undefined) throw new Error(NO_PASSPHRASE);
  if (decoded.legacyEncryption) {
    throw new Error("this platform cannot decrypt the private key; convert it with openssl pkcs8 -topk8");
  }
  return privateKeyOf({ label: "PRIVATE KEY", der: await decryptPkcs8(subtle, decoded.der, passphrase) });
}
