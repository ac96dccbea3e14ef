import { LossError } from "../../bookkeeper/client/ledger-losses.ts";
import { type LedgerObserver, StorageError } from "../../bookkeeper/index.ts";
import type { ServerLog } from "../../log/server-log.ts";
import type { ResolvedOptions } from "../options/resolved-options.ts";

/** The subject of the incident in which brokers cannot reach the metadata store. */
export const METADATA_UNAVAILABLE = "The metadata store is unavailable";

/** Returns the subject of the incident in which ledgers of this ensemble size cannot be created. */
export function shortageOf(ensembleSize: number): string {
  return `Not enough bookies for ledgers that need ${ensembleSize}`;
}

/** Returns callbacks that log, and then call those of the options. */
export function loggedCallbacks(
  log: ServerLog,
  { onError, onRecovered }: ResolvedOptions,
): Pick<ResolvedOptions, "onError" | "onRecovered"> {
  return {
    onError: (error) => {
      logError(log, error);
      onError?.(error);
    },
    onRecovered: (message) => {
      log.write("info", message);
      onRecovered?.(message);
    },
  };
}

function logError(log: ServerLog, error: unknown): void {
  const { name, message, code }: Error & { code?: unknown } = error instanceof Error ? error : new Error(String(error));
  const series = `${name} ${String(code)}`;
  const isExplained = (code === "Unavailable" || code === "MetadataUnavailable") && log.isOpen(METADATA_UNAVAILABLE);
  if (error instanceof StorageError || code === "ReadFailed") log.limited("error", series, message);
  else if (isExplained || isDueToLoss(error)) log.write("debug", `A background task failed: ${message}`);
  else log.limited("warn", series, `A background task failed: ${message}`);
}

/** A damaged topic is an incident of its own, and periodic tasks meet it again and again. */
function isDueToLoss(error: unknown): boolean {
  return error instanceof LossError || (error instanceof Error && isDueToLoss(error.cause));
}

/** Logs why a broker cannot create ledgers or write to them. */
export function ledgerObserverOf(log: ServerLog, nodeId: string): LedgerObserver {
  return {
    onEnsemble: (size) => log.end(shortageOf(size)),
    onShortage: (size, { message }) => log.begin([shortageOf(size), message]),
    onWriterFailed: ({ code, message }) => {
      if (code === "LedgerFenced" || code === "AddQuorumTimeout")
        log.limited("warn", code, `Broker ${nodeId}: ${message}`);
    },
  };
}
