import { OffloadError } from "../offload-error.ts";

/**
 * Loads an optional package. Its name is not in the import itself, so that bundlers do not require it. Rejects with
 * `InvalidConfiguration` if it is not installed.
 */
export async function loadSdk<Sdk>(driver: string, name: string): Promise<Sdk> {
  try {
    return await import(/* webpackIgnore: true */ /* @vite-ignore */ name);
  } catch (cause) {
    const detail = `the offload driver ${driver} needs a package that is not installed. Run "npm install ${name}"`;
    throw new OffloadError("InvalidConfiguration", detail, { cause });
  }
}
