import { pemText } from "../kit/pem-text.ts";

/** The content of a PEM file. */
export interface Pem {
  readonly label: string;
  readonly der: Uint8Array;
  /** Whether the key is encrypted with a passphrase in OpenSSL's own format, not in PKCS#8. */
  readonly legacyEncryption: boolean;
}

/** Reads the first key of a PEM file. Throws an `Error` with the reason if the file contains no key. */
export function decodePem(pem: string | Uint8Array): Pem {
  const text = pemText(pem);
  const blocks = [...text.matchAll(/-----BEGIN ([A-Z0-9 ]+)-----([\s\S]+?)-----END \1-----/g)];
  // OpenSSL writes the curve of an EC key before the key. The key contains it too.
  const [, label = "", body = ""] = blocks.find(([, name]) => name !== "EC PARAMETERS") ?? [];
  if (label === "") throw new Error("the key is not in PEM format: it has no BEGIN and END lines");
  const legacyEncryption = /^(Proc-Type|DEK-Info):/m.test(body);
  try {
    return {
      label,
      der: Uint8Array.fromBase64(body.replace(/^[\w-]+:.*$/gm, "").replace(/\s+/g, "")),
      legacyEncryption,
    };
  } catch (error) {
    throw new Error("the key is not in PEM format: its content is not base64", { cause: error });
  }
}

/** Reports a private key that needs a passphrase. */
export const NO_PASSPHRASE = "the private key is protected by a passphrase; set passphrase";

/** Returns whether a private key is encrypted with a passphrase. */
export function isEncrypted({ label, legacyEncryption }: Pem): boolean {
  return legacyEncryption || label === "ENCRYPTED PRIVATE KEY";
}
