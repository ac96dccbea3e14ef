import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll } from "vitest";

/** Returns an Avro record. */
export function record(name: string, fields: readonly object[], more: object = {}): object {
  return { type: "record", name, ...more, fields };
}

/** A folder that is deleted after the tests of a file. Code in it can import the client. */
export interface Scratch {
  path(name: string): string;
  /** Writes a file, an object as JSON. Returns its path. */
  write(name: string, content: string | Uint8Array | object): string;
}

export function useScratch(): Scratch {
  const parent = join(import.meta.dirname, "../../../.cache");
  mkdirSync(parent, { recursive: true });
  const folder = mkdtempSync(join(parent, "schema-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  const path = (name: string): string => join(folder, name);
  return {
    path,
    write(name, content) {
      mkdirSync(dirname(path(name)), { recursive: true });
      const isRaw = typeof content === "string" || content instanceof Uint8Array;
      writeFileSync(path(name), isRaw ? content : JSON.stringify(content, undefined, 2));
      return path(name);
    },
  };
}
