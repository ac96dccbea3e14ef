import { shareIdentity } from "../kit/identity.ts";

/** The codes are those of the client's errors. */
type ReachErrorCode = "AuthenticationError" | "InvalidConfiguration" | "ProtocolViolation" | "TooManyLookupRedirects";

/** Thrown instead of sending a request that would be unsafe or cannot reach the cluster. */
export class ReachError extends Error {
  static {
    shareIdentity(ReachError, "ReachError");
  }

  readonly code: ReachErrorCode;

  constructor(code: ReachErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}
