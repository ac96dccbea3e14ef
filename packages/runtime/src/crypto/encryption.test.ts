import { generateKeyPairSync, webcrypto } from "node:crypto";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { nodeEncryption } from "../node/node-encryption.ts";
import { createWebEncryption } from "../web/web-encryption.ts";

const web = createWebEncryption(webcrypto.subtle as SubtleCrypto);
if (web === undefined) throw new Error("WebCrypto is missing");
const platforms = { node: nodeEncryption, web };

const CURVES = import.meta.env.MODE === "long" ? ["P-256", "P-384", "P-521"] : ["P-256"];

const pair = generateKeyPairSync("rsa", { modulusLength: 1024 });
const other = generateKeyPairSync("rsa", { modulusLength: 1024 });
const publicKeys = ["spki", "pkcs1"].map((type) => pair.publicKey.export({ type: type as "spki", format: "pem" }));
const privateKeys = ["pkcs8", "pkcs1"].map((type) => pair.privateKey.export({ type: type as "pkcs8", format: "pem" }));
const publicPem = (keys): string => keys.publicKey.export({ type: "spki", format: "pem" }).toString();
const key = new Uint8Array(32).map((_, i) => i * 3);
const iv = new Uint8Array(12).fill(5);
const payload = new TextEncoder().encode("for your eyes only");

/** A private key from `openssl ecparam -genkey -param_enc explicit`, as in Pulsar's documentation. */
const EC_PRIVATE_KEY = `-----BEGIN EC PRIVATE KEY-----
MIIBaAIBAQQgB/t5cQCPe5qQC8VRmLXFPEiD6iIMpSMZcc+OKrJryjSggfowgfcC
AQEwLAYHKoZIzj0BAQIhAP////8AAAABAAAAAAAAAAAAAAAA////////////////
MFsEIP////8AAAABAAAAAAAAAAAAAAAA///////////////8BCBaxjXYqjqT57Pr
vVV2mIa8ZR0GsMxTsPY7zjw+J9JgSwMVAMSdNgiG5wSTamZ44ROdJreBn36QBEEE
axfR8uEsQkf4vOblY6RA8ncDfYEt6zOg9KE5RdiYwpZP40Li/hp/m47n60p8D54W
K84zV2sxXs7LtkBoN79R9QIhAP////8AAAAA//////////+85vqtpxeehPO5ysL8
YyVRAgEBoUQDQgAETz3xWTqKF8pG3NnMDR2BLzW+1KAp5oMHOnyAOlXBufwgv2Q8
CgH5/KXUGgOblD12K8yvlyMZuLbtM382ecwkJw==
-----END EC PRIVATE KEY-----`;
/** The encrypted data key, initialization vector and payload of a message from Pulsar's Java client 4.2.4. */
const FROM_JAVA = [
  "BLya03bFxpjDWkdfdGOFNGCJN0Ktq0zVdwoOO5QfT9NF/nbfwgeNYayoxIjjhG3ZJdEjJSpYrlG/XsF5Dv9IPdAWhX/w/PpQP4fVMWWFXf//Zjbk+FKkDilGJ/bC+/CdoWjpOwOpyjg2GaHjuizv+iyH1oSo",
  "Oqc8mAr1jrpoNwnN",
  "uiIo1SKZZOI/oYsPF31OXVLWFgT1f7FKKw==",
];

describe.each(["node", "web"] as const)("encryption for %s", (name) => {
  const encryption = platforms[name];
  const theOther = platforms[name === "node" ? "web" : "node"];

  it("encrypts and decrypts a data key with all supported formats of public and private keys", async () => {
    for (const publicKey of publicKeys) {
      for (const privateKey of privateKeys) {
        const wrapped = await encryption.wrap(publicKey, key);
        expect(wrapped.length).toBe(128);
        expect(new Uint8Array(await theOther.unwrap(new TextEncoder().encode(String(privateKey)), wrapped))).toEqual(
          key,
        );
      }
    }
  });

  it("encrypts data to the same bytes as the other platform, and decrypts them", async () => {
    // The bytes do not start their buffer, as in a message.
    const bytes = (size: number) =>
      fc.uint8Array({ minLength: size + 1, maxLength: size + 1 }).map((b) => b.subarray(1));
    const payloads = fc.constantFrom(0, 1, 15, 16, 17, 32).chain(bytes);
    const property = fc.property(bytes(32), bytes(12), payloads, async (key, iv, payload) => {
      const encrypted = await theOther.dataKey(key).encrypt(iv, payload);
      const own = encryption.dataKey(key);
      const results = [await own.encrypt(iv, payload), await own.decrypt(iv, encrypted)];
      expect(results.map((result) => result.toHex())).toEqual([encrypted.toHex(), payload.toHex()]);
    });
    await fc.assert(property, { seed: 1, numRuns: 15 });
  });

  it("rejects data that was changed, truncated or encrypted with a different key", async () => {
    const encrypted = await encryption.dataKey(key).encrypt(iv, payload);
    const attempt = async (use: Uint8Array, bytes: Uint8Array): Promise<Uint8Array> =>
      encryption.dataKey(use).decrypt(iv, bytes);
    const changed = encrypted.slice();
    changed[3] = (changed[3] as number) ^ 1;
    await expect(attempt(key, changed)).rejects.toThrow();
    await expect(attempt(key, encrypted.subarray(0, 10))).rejects.toThrow();
    await expect(
      attempt(
        key.map((b) => b ^ 1),
        encrypted,
      ),
    ).rejects.toThrow();
  });

  it("reports the reason if a key is invalid", async () => {
    const unsupported = generateKeyPairSync("ec", { namedCurve: "secp256k1" });
    const signing = generateKeyPairSync("ed25519");
    const wrap = async (pem: string): Promise<Uint8Array> => encryption.wrap(pem, key);
    const unwrap = async (pem: string | Buffer): Promise<Uint8Array> =>
      encryption.unwrap(pem, await encryption.wrap(publicKeys[0] as string, key));
    await expect(wrap("nothing")).rejects.toThrow("not in PEM format");
    await expect(wrap("-----BEGIN PUBLIC KEY-----\n!!!!\n-----END PUBLIC KEY-----")).rejects.toThrow(
      "its content is not base64",
    );
    await expect(wrap(String(privateKeys[0]))).rejects.toThrow("expected a public key, not a PRIVATE KEY");
    await expect(unwrap(String(publicKeys[0]))).rejects.toThrow("expected a private key, not a PUBLIC KEY");
    await expect(wrap(publicPem(unsupported))).rejects.toThrow("use P-256, P-384 or P-521");
    await expect(wrap(publicPem(signing))).rejects.toThrow("neither an RSA key nor an EC key");
    await expect(unwrap(other.privateKey.export({ type: "pkcs8", format: "pem" }))).rejects.toThrow();
  });

  it.each(CURVES)("encrypts and decrypts a data key with keys on the curve %s", async (namedCurve) => {
    for (const paramEncoding of ["named", "explicit"] as const) {
      const ec = generateKeyPairSync("ec", { namedCurve, paramEncoding });
      const wrapped = await encryption.wrap(publicPem(ec), key);
      for (const type of ["pkcs8", "sec1"] as const) {
        const privateKey = ec.privateKey.export({ type, format: "pem" });
        expect(new Uint8Array(await theOther.unwrap(privateKey, wrapped))).toEqual(key);
      }
      const wrong = generateKeyPairSync("ec", { namedCurve }).privateKey.export({ type: "pkcs8", format: "pem" });
      const unwrap = async (bytes: Uint8Array): Promise<Uint8Array> => encryption.unwrap(wrong, bytes);
      await expect(unwrap(wrapped)).rejects.toThrow("encrypted for another key");
      await expect(unwrap(wrapped.subarray(0, 40))).rejects.toThrow("too short");
      await expect(unwrap(new Uint8Array(1000))).rejects.toThrow("too long");
    }
  });

  it("decrypts a message that Pulsar's Java client has encrypted with an EC key", async () => {
    const [wrapped, javaIv, encrypted] = FROM_JAVA.map((text) => Uint8Array.from(Buffer.from(text, "base64")));
    const dataKey = encryption.dataKey(await encryption.unwrap(EC_PRIVATE_KEY, wrapped as Uint8Array));
    const decrypted = await dataKey.decrypt(javaIv as Uint8Array, encrypted as Uint8Array);
    expect(new TextDecoder().decode(decrypted)).toBe("from java");
  });

  it("decrypts private keys with a passphrase", async () => {
    const ec = generateKeyPairSync("ec", { namedCurve: "P-256" });
    for (const keys of [pair, ec]) {
      const wrapped = await encryption.wrap(publicPem(keys), key);
      for (const cipher of ["aes-128-cbc", "aes-256-cbc"]) {
        const secret = keys.privateKey.export({ type: "pkcs8", format: "pem", cipher, passphrase: "open sesame" });
        const unwrap = async (passphrase?: string): Promise<Uint8Array> =>
          encryption.unwrap(secret, wrapped, passphrase);
        expect(new Uint8Array(await unwrap("open sesame"))).toEqual(key);
        await expect(unwrap("open barley")).rejects.toThrow("passphrase");
        await expect(unwrap()).rejects.toThrow("set passphrase");
      }
    }
  });
});
