import { generateKeyPairSync } from "node:crypto";
import { writeFile } from "node:fs/promises";

/** Returns the content of a key file, with a new key that belongs to no real account. */
export function serviceAccountKey(name = "offloader"): Record<string, string> {
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  return {
    type: "service_account",
    project_id: "test",
    private_key_id: "0123abcd",
    private_key: privateKey.export({ type: "pkcs8", format: "pem" }) as string,
    client_email: `${name}@test.invalid`,
  };
}

export function writeServiceAccountKey(path: string, name?: string): Promise<void> {
  return writeFile(path, `${JSON.stringify(serviceAccountKey(name), undefined, 2)}\n`);
}
