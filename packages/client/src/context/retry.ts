import { TimeLimit } from "@pulsewire/runtime";
import { CredentialsError } from "../auth/authentication.ts";
import { type PulsarError, toPulsarError } from "../errors/errors.ts";
import type { SchemaInfo } from "../schema/schema-info.ts";
import type { ClientContext } from "./client-context.ts";
import { RetryTimer } from "./retry-timer.ts";

/** Time in ms for which a call retries a function that throws instead of returning credentials. It may never work. */
const CREDENTIALS_RETRY_MS = 3500;

/**
 * Retries an operation with increasing delays while it fails with a retryable error. Stops after `operationTimeoutMs`
 * or when the client is closed. `isForSends` tells whether messages can be waiting for it, and `onFailed` gets each error.
 */
export async function retrying<T>(
  context: Pick<ClientContext, "runtime" | "operationTimeoutMs" | "waits" | "pool">,
  operation: () => Promise<T>,
  isForSends = false,
  onFailed?: (error: PulsarError) => void,
): Promise<T> {
  const { runtime, operationTimeoutMs, waits } = context;
  const timer = new RetryTimer(context, isForSends);
  const limit = new TimeLimit(runtime.clock, operationTimeoutMs).start();
  try {
    for (;;) {
      try {
        return await operation();
      } catch (error) {
        const failure: PulsarError = toPulsarError(error);
        onFailed?.(failure);
        const waitMs = timer.nextMs(true, failure, limit.remainingMs);
        const unusedMs =
          failure instanceof CredentialsError ? Math.max(0, operationTimeoutMs - CREDENTIALS_RETRY_MS) : 0;
        if (!failure.retryable || waitMs >= limit.remainingMs - unusedMs) throw failure;
        await waits.pause(waitMs, timer);
      }
    }
  } finally {
    limit.cancel();
  }
}

/** Resolves with a version of a topic's schema, or with the latest one. Retries as `retrying` does. */
export function fetchSchema(
  context: ClientContext,
  topic: string,
  version?: Uint8Array,
  migratedToUrl?: string,
  onFailed?: (error: PulsarError) => void,
): Promise<SchemaInfo | undefined> {
  // Producers ask for the latest version before they open.
  const isForSends = version === undefined;
  return retrying(
    context,
    () => context.lookup.getSchema(topic, version, undefined, migratedToUrl),
    isForSends,
    onFailed,
  );
}
