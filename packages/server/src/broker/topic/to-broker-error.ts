import { ServerError } from "@pulsewire/protocol";
import { ManagedLedgerError, type ManagedLedgerErrorCode } from "../../managed-ledger/index.ts";
import { MetadataError } from "../../metadata/metadata-store.ts";
import { isArchived } from "../../offload/offload-error.ts";
import { BrokerError } from "../broker-error.ts";
import { ResourceError } from "../resources/resource-error.ts";

const CODES: Readonly<Partial<Record<ManagedLedgerErrorCode, ServerError>>> = {
  Fenced: ServerError.ServiceNotReady,
  Closed: ServerError.ServiceNotReady,
  Terminated: ServerError.TopicTerminatedError,
  ReadOnly: ServerError.NotAllowedError,
  MetadataUnavailable: ServerError.MetadataError,
  BadVersion: ServerError.MetadataError,
  CursorNotFound: ServerError.SubscriptionNotFound,
};

/** Converts an error from storage, metadata or resources to a `BrokerError`, which the client receives. */
export function toBrokerError(error: unknown): BrokerError {
  if (error instanceof ManagedLedgerError) {
    return new BrokerError(CODES[error.code] ?? ServerError.PersistenceError, error.message, { cause: error });
  }
  if (error instanceof MetadataError || (error instanceof ResourceError && error.code === "Unavailable")) {
    return new BrokerError(ServerError.MetadataError, error.message, { cause: error });
  }
  if (error instanceof ResourceError && error.code === "NotFound") {
    return new BrokerError(ServerError.TopicNotFound, error.message, { cause: error });
  }
  return BrokerError.from(error);
}

/** Throws the error of a search by time. Clients retry after a `PersistenceError`, but a restore takes too long for that. */
export function rejectSearch(error: unknown): never {
  throw isArchived(error)
    ? new BrokerError(ServerError.UnknownError, (error as Error).message, { cause: error })
    : error;
}
