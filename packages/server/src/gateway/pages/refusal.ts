import { ServerError } from "@pulsewire/protocol";

/** Why the gateway refuses one command. The page gets it as an error, and stays connected. */
export class Refusal extends Error {
  readonly code: ServerError;

  constructor(message: string, code: ServerError = ServerError.NotAllowedError) {
    super(message);
    this.code = code;
  }
}

export function forbidden(what: string, code?: ServerError): Refusal {
  return new Refusal(`the public gateway does not allow ${what}`, code);
}

export function exceeded(limit: string, code?: ServerError): Refusal {
  return new Refusal(`the public gateway allows ${limit}`, code);
}
