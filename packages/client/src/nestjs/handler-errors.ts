// Keeps Nest's exception filters from hiding the error of a handler.
import { type ArgumentsHost, Logger } from "@nestjs/common";
import { BaseRpcExceptionFilter } from "@nestjs/microservices";
import { RpcExceptionsHandler } from "@nestjs/microservices/exceptions/rpc-exceptions-handler.js";
import { catchError, concatWith, EMPTY, from, mergeMap, type Observable, throwError } from "rxjs";
import { InvalidConfigurationError } from "../errors/errors.ts";
import { FinalError } from "../errors/final-error.ts";
import { troubleOf } from "../errors/trouble.ts";
import { ErrorReport } from "../kit/error-report.ts";
import { explained } from "./explained-error.ts";
import { flattened } from "./flattened.ts";
import { EventContext, RequestContext } from "./pulsar-context.ts";

/** Keeps Nest's default filter from logging each failure again, without the consumer's limits and redaction. */
const SILENT: PropertyDescriptorMap = { handleUnknownError: { value: () => EMPTY } };

let isWrapped = false;

/** Returns the error for a version of Nest that lacks an internal part which the transport changes. */
export function unsupportedNest(part: string): InvalidConfigurationError {
  return new InvalidConfigurationError(
    `this version of Nest has no ${part}, which the Pulsar transport needs; use Nest 10, 11 or 12, or update @pulsewire/client`,
  );
}

/**
 * Wraps the one method through which Nest passes the errors of providers, guards, interceptors, pipes and handlers to
 * the filters. Nest has no public way to see them all. Other transports are not affected. Throws
 * `InvalidConfigurationError` if the method is missing.
 */
export function keepHandlerErrors(): void {
  const handle = RpcExceptionsHandler?.prototype.handle;
  if (typeof handle !== "function") throw unsupportedNest("RpcExceptionsHandler.handle");
  if (isWrapped) return;
  isWrapped = true;
  const reported = new WeakSet<object>();
  RpcExceptionsHandler.prototype.handle = function (this: RpcExceptionsHandler, ...args): Observable<unknown> {
    const [error, host]: [unknown, ArgumentsHost, ...unknown[]] = args;
    const call: unknown = host.getArgByIndex(1);
    if (!(call instanceof EventContext || call instanceof RequestContext)) return handle.apply(this, args);
    const filters: unknown = call instanceof EventContext && call.isFailureLogged ? Object.create(this, SILENT) : this;
    // The filter starts at once, so that it keeps the asynchronous context of the call.
    const filtered = new Promise((resolve) => resolve(handle.apply(filters, args))).catch((thrown: unknown) => {
      if (thrown !== error && !isVerdict(thrown) && !reported.has(call.getConsumer())) {
        reported.add(call.getConsumer());
        new Logger("ServerPulsar").warn(
          `${call.getTopic()}: an exception filter has thrown ${new ErrorReport(thrown).summary}. The handler's own error is used instead. A filter for HTTP has to check host.getType()`,
        );
      }
      return call instanceof EventContext ? throwError(() => thrown) : new BaseRpcExceptionFilter().catch(error, host);
    });
    const results = from(filtered).pipe(mergeMap(flattened));
    return call instanceof EventContext ? failureAfter(results, error) : results;
  };
}

/** Waits for a filter, and fails with the handler's error. The filter can only classify an ordinary error. */
function failureAfter(results: Observable<unknown>, error: unknown): Observable<unknown> {
  return results.pipe(
    catchError((chosen: unknown) => throwError(() => (isVerdict(chosen) && !isVerdict(error) ? chosen : error))),
    concatWith(throwError(() => error)),
  );
}

/** Returns whether an error tells the consumer what to do with the event. */
function isVerdict(thrown: unknown): boolean {
  const error = explained(thrown);
  return error instanceof FinalError || troubleOf(error) !== undefined;
}
