import { resolve } from "node:path";

/**
 * Returns the absolute path if a value names a key or certificate file, so that messages show where the file is expected.
 * Returns other values unchanged, because they can be URLs or the key itself.
 */
export function absoluteKeyPath(value: string): string {
  return /^[^:]+\.(key|pem|crt|der|jks|p12|pfx|pub|txt|htpasswd)$/.test(value) ? resolve(value) : value;
}
