import type { ClientRuntime } from "@pulsewire/runtime";
import { PulsarError, reasonOf } from "../errors/errors.ts";

/** Resolves with a module that is loaded on demand. */
export function loaded<T>(runtime: Pick<ClientRuntime, "load">, loading: Promise<T>): Promise<T> {
  return runtime.load?.(loading) ?? loading;
}

/** Returns the error of a page that cannot download a part of the client. */
export function codeMissing(cause: unknown): PulsarError {
  return new PulsarError("Unsupported", `${reasonOf(cause)}; if a deployment has removed the file, reload the page`, {
    cause,
  });
}

/**
 * Loads the platform's code for keys. Producers and consumers call it before they use a key, so that a failed download
 * does not count as an unusable key, for which `cryptoFailureAction` can discard messages or send them unencrypted.
 */
export async function loadEncryption(runtime: ClientRuntime): Promise<void> {
  const loading = runtime.codec.encryption?.load?.();
  if (loading !== undefined) await loaded(runtime, loading);
}
