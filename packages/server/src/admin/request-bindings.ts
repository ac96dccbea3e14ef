import type { ClientRoles } from "../broker/auth/authorizer.ts";
import { AdminError } from "./admin-error.ts";

/** What the listener knows about the client of a request. */
export interface RequestBindings {
  Bindings: ClientRoles & {
    /** Whether the client runs on the server's machine. */
    isLocal?: boolean;
    /** Whether the role is that of clients without credentials (`anonymousUserRole`). */
    isAnonymous?: boolean;
    /** The broker that received the request. */
    brokerId?: string;
    /** Whether the client can follow a redirect to another broker. */
    reachesOtherBrokers?: boolean;
  };
}

/**
 * Throws an `AdminError` with status 403 if a client without an authenticated role runs on another machine.
 * @param what What the client wants to use, for the error message.
 */
export function requireLocalOrRole({ role, isLocal, isAnonymous }: RequestBindings["Bindings"], what: string): void {
  if ((role !== undefined && !isAnonymous) || isLocal) return;
  throw new AdminError(403, `Without authentication, ${what} can only be used on the server's own machine`);
}
