import { contentAt, elementsIn } from "./der.ts";

const [INTEGER, OCTET_STRING, OBJECT_ID, SEQUENCE] = [0x02, 0x04, 0x06, 0x30] as const;
const PBES2 = "2a864886f70d01050d";
/** The hash functions of PBKDF2 by their object id. */
const HASHES: Readonly<Record<string, string>> = {
  "2a864886f70d0207": "SHA-1",
  "2a864886f70d0209": "SHA-256",
  "2a864886f70d020a": "SHA-384",
  "2a864886f70d020b": "SHA-512",
};
/** The key sizes of AES-CBC in bits by its object id. */
const AES_BITS: Readonly<Record<string, number>> = {
  "608648016503040102": 128,
  "608648016503040116": 192,
  "60864801650304012a": 256,
};
const UNSUPPORTED = "the encryption of the private key is not supported; use PBES2 with AES, as openssl pkcs8 does";

/** Decrypts a private key in PKCS#8 format with WebCrypto. Rejects with an `Error` that has the reason. */
export async function decryptPkcs8(subtle: SubtleCrypto, der: Uint8Array, passphrase: string): Promise<Uint8Array> {
  const parts = elementsIn(contentAt(elementsIn(der), 0, SEQUENCE));
  const scheme = elementsIn(contentAt(parts, 0, SEQUENCE));
  if (contentAt(scheme, 0, OBJECT_ID).toHex() !== PBES2) throw new Error(UNSUPPORTED);
  const [derivation, encryption] = elementsIn(contentAt(scheme, 1, SEQUENCE)).map(({ content }) => elementsIn(content));
  const options = elementsIn(contentAt(derivation ?? [], 1, SEQUENCE));
  const prf = options.find(({ tag }) => tag === SEQUENCE);
  const hash = prf === undefined ? "SHA-1" : HASHES[contentAt(elementsIn(prf.content), 0, OBJECT_ID).toHex()];
  const length = AES_BITS[contentAt(encryption ?? [], 0, OBJECT_ID).toHex()];
  if (hash === undefined || length === undefined) throw new Error(UNSUPPORTED);
  const salt = Uint8Array.from(contentAt(options, 0, OCTET_STRING));
  const iterations = Number.parseInt(contentAt(options, 1, INTEGER).toHex(), 16);
  const iv = Uint8Array.from(contentAt(encryption ?? [], 1, OCTET_STRING));
  const secret = await subtle.importKey("raw", new TextEncoder().encode(passphrase), "PBKDF2", false, ["deriveKey"]);
  const aes = { name: "AES-CBC", length };
  const key = await subtle.deriveKey({ name: "PBKDF2", hash, salt, iterations }, secret, aes, false, ["decrypt"]);
  try {
    const encrypted = Uint8Array.from(contentAt(parts, 1, OCTET_STRING));
    const decrypted = new Uint8Array(await subtle.decrypt({ name: "AES-CBC", iv }, key, encrypted));
    // One in 256 wrong passphrases gives valid padding, so also check that a key begins here.
    contentAt(elementsIn(contentAt(elementsIn(decrypted), 0, SEQUENCE)), 0, INTEGER);
    return decrypted;
  } catch (error) {
    throw new Error("the passphrase of the private key is wrong", { cause: error });
  }
}
