import { ServerError } from "@pulsewire/protocol";

/** An error with the code that the client receives. An `Authenticator` can throw one to choose the code. */
export class BrokerError extends Error {
  /** The error code in the binary protocol. */
  readonly code: ServerError;

  /** Creates an error. `code` is the protocol's number, such as 4 for `AuthorizationError`. */
  constructor(code: ServerError, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "BrokerError";
    this.code = code;
  }

  /** Returns a `BrokerError` unchanged, and wraps any other error in a `BrokerError` with the code `UnknownError`. */
  static from(error: unknown): BrokerError {
    if (error instanceof BrokerError) return error;
    return new BrokerError(ServerError.UnknownError, error instanceof Error ? error.message : String(error), {
      cause: error,
    });
  }
}
