import { ServerError } from "./messages.ts";

/** Describes a server error for clients. */
export interface ServerErrorInfo {
  name: keyof typeof ServerError;
  /** Whether the same request can succeed later, on this or another connection. */
  retryable: boolean;
}

const RETRYABLE: ReadonlySet<number> = new Set([
  ServerError.MetadataError,
  ServerError.PersistenceError,
  ServerError.ServiceNotReady,
  ServerError.TooManyRequests,
  ServerError.ChecksumError,
]);

/** Server errors by number. */
export const SERVER_ERRORS: ReadonlyMap<number, ServerErrorInfo> = new Map(
  Object.entries(ServerError).map(([name, code]) => [
    code,
    { name: name as keyof typeof ServerError, retryable: RETRYABLE.has(code) },
  ]),
);

/** Returns the name of a server error, or `ServerError <number>` if it is unknown. */
export function serverErrorName(code: number): string {
  return SERVER_ERRORS.get(code)?.name ?? `ServerError ${code}`;
}
