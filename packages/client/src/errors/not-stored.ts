// One error can end several sends, of which only some were written. These functions therefore copy it.
import { asCopyOf } from "./caller-errors.ts";
import { PulsarError } from "./errors.ts";

const CLAIM = "; this message was not stored";

/** Thousands of messages can fail at once, and share one copy. */
const claims = new WeakMap<PulsarError, PulsarError>();

/** Returns the error for a message that was never written to any connection. Returns foreign errors unchanged. */
export function notStored<E>(error: E): E | PulsarError {
  if (!(error instanceof PulsarError) || error.notStored) return error;
  // The text for an invalid call already says that the client has refused it, and often ends with code to write.
  const claim = /^(Invalid(Message|Configuration)|SchemaEncoding)$/.test(error.code) ? "" : CLAIM;
  const copy = claims.getOrInsertComputed(error, () => asCopyOf(error, new Error(error.message + claim, error)));
  return Object.assign(copy, { notStored: true });
}

/** Undoes `notStored`, for an error that also stands for other messages, or for an earlier attempt. */
export function mayBeStored<E>(error: E): E | PulsarError {
  if (!(error instanceof PulsarError && error.notStored)) return error;
  const copy = asCopyOf(error, new Error(error.message.replace(CLAIM, ""), error));
  Reflect.deleteProperty(copy, "notStored");
  return copy;
}
