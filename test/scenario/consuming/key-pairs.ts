import { generateKeyPairSync } from "node:crypto";
import { fixedKeys } from "@pulsewire/client";

const pair = () =>
  generateKeyPairSync("ec", {
    namedCurve: "P-256",
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });
const PAIRS = { old: pair(), new: pair() };

/** Returns the options of a producer that encrypts with a key. */
export const encryptingWith = (name: keyof typeof PAIRS) => ({
  encryptionKeys: [name],
  cryptoKeyReader: fixedKeys({ publicKeys: { [name]: PAIRS[name].publicKey } }),
});

/** Returns the options of a consumer that has only these private keys. */
export const decryptingWith = (...names: (keyof typeof PAIRS)[]) => ({
  cryptoKeyReader: fixedKeys({ privateKeys: Object.fromEntries(names.map((name) => [name, PAIRS[name].privateKey])) }),
});
