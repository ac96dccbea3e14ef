import { generateKeyPairSync, type KeyObject, sign, X509Certificate } from "node:crypto";

/** Encodes a DER value of less than 256 bytes. */
function der(tag: number, ...parts: (string | number[] | Uint8Array)[]): Buffer {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([Buffer.from(body.length < 128 ? [tag, body.length] : [tag, 0x81, body.length]), body]);
}

/** Returns a certificate that has signed itself, and its key. Node has no function for that, and `openssl` starts slowly. */
export function certify(
  commonName: string,
  { publicKey, privateKey }: Record<"publicKey" | "privateKey", KeyObject> = generateKeyPairSync("ed25519"),
): { cert: string; key: string } {
  const ed25519 = der(0x30, der(6, [43, 101, 112]));
  const name = der(0x30, der(0x31, der(0x30, der(6, [85, 4, 3]), der(12, commonName))));
  const validity = der(0x30, der(23, "200101000000Z"), der(23, "490101000000Z"));
  const spki = publicKey.export({ type: "spki", format: "der" });
  const content = der(0x30, der(2, [1]), ed25519, name, validity, name, spki);
  const certificate = new X509Certificate(der(0x30, content, ed25519, der(3, [0], sign(null, content, privateKey))));
  return { cert: certificate.toString(), key: privateKey.export({ type: "pkcs8", format: "pem" }).toString() };
}
