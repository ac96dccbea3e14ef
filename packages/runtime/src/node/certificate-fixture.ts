import { generateKeyPairSync, type KeyObject, sign, X509Certificate } from "node:crypto";

/** Encodes a DER value of less than 65,536 bytes. */
function der(tag: number, ...parts: (string | number[] | Uint8Array)[]): Buffer {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  const size = body.length < 256 ? [body.length] : [body.length >> 8, body.length & 0xff];
  return Buffer.concat([Buffer.from(body.length < 128 ? [tag, ...size] : [tag, 0x80 + size.length, ...size]), body]);
}

/** Returns a certificate that has signed itself, and its key. Node has no function for that, and `openssl` starts slowly. */
export function certify(
  commonName: string,
  { publicKey, privateKey }: Record<"publicKey" | "privateKey", KeyObject> = generateKeyPairSync("ed25519"),
  addresses: number[][] = [],
): { cert: string; key: string } {
  const ed25519 = der(0x30, der(6, [43, 101, 112]));
  const name = der(0x30, der(0x31, der(0x30, der(6, [85, 4, 3]), der(12, commonName))));
  const validity = der(0x30, der(23, "200101000000Z"), der(23, "490101000000Z"));
  const spki = publicKey.export({ type: "spki", format: "der" });
  const names = der(0x30, der(6, [85, 29, 17]), der(4, der(0x30, ...addresses.map((bytes) => der(0x87, bytes)))));
  const fields = [der(2, [1]), ed25519, name, validity, name, spki];
  const content =
    addresses.length === 0
      ? der(0x30, ...fields)
      : der(0x30, der(0xa0, der(2, [2])), ...fields, der(0xa3, der(0x30, names)));
  const certificate = new X509Certificate(der(0x30, content, ed25519, der(3, [0], sign(null, content, privateKey))));
  return { cert: certificate.toString(), key: privateKey.export({ type: "pkcs8", format: "pem" }).toString() };
}
