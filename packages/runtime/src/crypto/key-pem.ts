import { contentAt, type DerElement, element, elementsIn } from "./der.ts";
import type { Pem } from "./pem.ts";

/** The curves that WebCrypto supports. */
export type Curve = "P-256" | "P-384" | "P-521";

/** A public key: an RSA key as SubjectPublicKeyInfo, or a point on a curve. */
export type PublicKey =
  | { readonly kind: "RSA"; readonly spki: Uint8Array }
  | { readonly kind: "EC"; readonly curve: Curve; readonly point: Uint8Array };

/** A private key as PKCS#8. */
export type PrivateKey =
  | { readonly kind: "RSA"; readonly pkcs8: Uint8Array }
  | { readonly kind: "EC"; readonly curve: Curve; readonly pkcs8: Uint8Array };

const [INTEGER, BIT_STRING, OCTET_STRING, OBJECT_ID, SEQUENCE] = [0x02, 0x03, 0x04, 0x06, 0x30] as const;
const RSA_ID = "2a864886f70d010101";
const EC_ID = "2a8648ce3d0201";
const RSA_ALGORITHM = element(SEQUENCE, [...element(OBJECT_ID, Uint8Array.fromHex(RSA_ID)), 0x05, 0]);
const VERSION_0 = [INTEGER, 1, 0];

/** The curves by their object id, and by their order for keys that contain the parameters of the curve. */
const CURVES: Readonly<Record<string, Curve>> = {
  "2a8648ce3d030107": "P-256",
  "2b81040022": "P-384",
  "2b81040023": "P-521",
  "00ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551": "P-256",
  "00ffffffffffffffffffffffffffffffffffffffffffffffffc7634d81f4372ddf581a0db248b0a77aecec196accc52973": "P-384",
  "01fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffa51868783bf2f966b7fcc0148f709a5d03bb5c9b8899c47aebb6fb71e91386409":
    "P-521",
};

/** Reads a public key. Throws an `Error` with the reason if it is not supported. */
export function publicKeyOf({ label, der }: Pem): PublicKey {
  if (label === "RSA PUBLIC KEY") {
    const spki = element(SEQUENCE, [...RSA_ALGORITHM, ...element(BIT_STRING, [0, ...der])]);
    return { kind: "RSA", spki: Uint8Array.from(spki) };
  }
  if (label !== "PUBLIC KEY") throw new Error(`expected a public key, not a ${label}`);
  const parts = elementsIn(contentAt(elementsIn(der), 0, SEQUENCE));
  const { kind, parameters } = algorithmOf(contentAt(parts, 0, SEQUENCE));
  if (kind === "RSA") return { kind, spki: der };
  return { kind, curve: curveOf(parameters), point: contentAt(parts, 1, BIT_STRING).subarray(1) };
}

/** Reads a private key that is not encrypted. Throws an `Error` with the reason if it is not supported. */
export function privateKeyOf({ label, der }: Pick<Pem, "label" | "der">): PrivateKey {
  if (label === "RSA PRIVATE KEY") {
    const pkcs8 = element(SEQUENCE, [...VERSION_0, ...RSA_ALGORITHM, ...element(OCTET_STRING, [...der])]);
    return { kind: "RSA", pkcs8: Uint8Array.from(pkcs8) };
  }
  if (label === "EC PRIVATE KEY") return ecPrivateKey(der, undefined);
  if (label !== "PRIVATE KEY") throw new Error(`expected a private key, not a ${label}`);
  const parts = elementsIn(contentAt(elementsIn(der), 0, SEQUENCE));
  const { kind, parameters } = algorithmOf(contentAt(parts, 1, SEQUENCE));
  if (kind === "RSA") return { kind, pkcs8: der };
  return ecPrivateKey(contentAt(parts, 2, OCTET_STRING), parameters);
}

/** Writes the private key with the name of its curve, because WebCrypto does not accept the curve's parameters. */
function ecPrivateKey(der: Uint8Array, given: DerElement | undefined): PrivateKey {
  const parts = elementsIn(contentAt(elementsIn(der), 0, SEQUENCE));
  const inner = parts.find(({ tag }) => tag === 0xa0);
  const curve = curveOf(given ?? (inner === undefined ? undefined : elementsIn(inner.content)[0]));
  const own = parts.filter(({ tag }) => tag !== 0xa0).flatMap(({ tag, content }) => element(tag, [...content]));
  const name = Object.entries(CURVES).find(([, known]) => known === curve)?.[0] ?? "";
  const ids = [...element(OBJECT_ID, Uint8Array.fromHex(EC_ID)), ...element(OBJECT_ID, Uint8Array.fromHex(name))];
  const key = element(OCTET_STRING, element(SEQUENCE, own));
  const pkcs8 = element(SEQUENCE, [...VERSION_0, ...element(SEQUENCE, ids), ...key]);
  return { kind: "EC", curve, pkcs8: Uint8Array.from(pkcs8) };
}

function algorithmOf(content: Uint8Array): { kind: "RSA" | "EC"; parameters: DerElement | undefined } {
  const parts = elementsIn(content);
  const id = contentAt(parts, 0, OBJECT_ID).toHex();
  if (id !== RSA_ID && id !== EC_ID) throw new Error("the key is neither an RSA key nor an EC key");
  return { kind: id === RSA_ID ? "RSA" : "EC", parameters: parts[1] };
}

function curveOf(parameters: DerElement | undefined): Curve {
  if (parameters === undefined) throw new Error("the EC key does not name its curve");
  const { tag, content } = parameters;
  const name = (tag === SEQUENCE ? contentAt(elementsIn(content), 4, INTEGER) : content).toHex();
  const curve = CURVES[name];
  if (curve === undefined) throw new Error("the curve of the EC key is not supported; use P-256, P-384 or P-521");
  return curve;
}
