import { decodeText } from "./decode-text.ts";

/** Returns a certificate or key as text. It can also be the content of a file, as `readFileSync` returns it. */
export function pemText(pem: string | Uint8Array): string {
  return typeof pem === "string" ? pem : decodeText(pem);
}
