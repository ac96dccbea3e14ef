import { generateKeyPairSync, webcrypto } from "node:crypto";
import { expect, it, onTestFinished, vi } from "vitest";
import { decryptPkcs8 } from "./encrypted-pkcs8.ts";

it("reports a wrong passphrase whose result happens to have valid padding", async () => {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const der = privateKey.export({ type: "pkcs8", format: "der", cipher: "aes-128-cbc", passphrase: "right" });
  const decrypt = vi.spyOn(webcrypto.subtle, "decrypt").mockResolvedValue(new Uint8Array(143).fill(7).buffer);
  onTestFinished(() => decrypt.mockRestore());
  await expect(decryptPkcs8(webcrypto.subtle, der, "wrong")).rejects.toThrow(
    "the passphrase of the private key is wrong",
  );
});
