// Keeps Nest's exception filters from hiding the error of a handler.
import { type ArgumentsHost, IntrinsicException, Logger } from "@nestjs/common";
import { ModulesContainer } from "@nestjs/core";
import { BaseRpcExceptionFilter } from "@nestjs/microservices";
import { RpcExceptionsHandler } from "@nestjs/microservices/exceptions/rpc-exceptions-handler.js";
import { catchError, concatWith, from, mergeMap, type Observable, throwError } from "rxjs";
import { InvalidConfigurationError } from "../errors/errors.ts";
import { FinalError } from "../errors/final-error.ts";
import { outageOf } from "../errors/outage.ts";
import { PostponeError } from "../errors/postpone-error.ts";
import { requestIn } from "../errors/postpone-request.ts";
import { ErrorReport } from "../kit/error-report.ts";
import { explained } from "./explained-error.ts";
import { flattened } from "./flattened.ts";
import { CallContext, EventContext, RequestContext } from "./pulsar-context.ts";

/** What Nest's default filter says about every error that is not an `RpcException`. */
export const HIDDEN_ERROR = "Internal server error";

let isWrapped = false;

/** Returns the error for a version of Nest that lacks an internal part which the transport changes. */
export function unsupportedNest(part: string): InvalidConfigurationError {
  return new InvalidConfigurationError(
    `this version of Nest has no ${part}, which the Pulsar transport needs; use Nest 11.1.4 to 12, or update @pulsewire/client`,
  );
}

/**
 * Wraps the one method through which Nest passes the errors of providers, guards, interceptors, pipes and handlers to
 * the filters. Nest has no public way to see them all. Other transports are not affected. Throws
 * `InvalidConfigurationError` if the method is missing, or Nest is too old.
 */
export function keepHandlerErrors(): void {
  // The range of the peers has no lower limit, so npm also installs the client beside a Nest before 11.1.4.
  if (ModulesContainer.prototype.getRpcTargetRegistry === undefined) throw unsupportedNest("getRpcTargetRegistry");
  const handle = RpcExceptionsHandler?.prototype.handle;
  if (typeof handle !== "function") throw unsupportedNest("RpcExceptionsHandler.handle");
  if (isWrapped) return;
  isWrapped = true;
  redirectDefaultLog();
  const reported = new WeakSet<object>();
  RpcExceptionsHandler.prototype.handle = function (this: RpcExceptionsHandler, ...args): Observable<unknown> {
    const [error, host]: [unknown, ArgumentsHost, ...unknown[]] = args;
    const call: unknown = host.getArgByIndex(1);
    if (!(call instanceof CallContext)) return handle.apply(this, args);
    if (call instanceof RequestContext) call.isFiltered = true;
    // The filter starts at once, so that it keeps the asynchronous context of the call.
    const filtered = new Promise((resolve) => resolve(handle.apply(this, args))).catch((thrown: unknown) => {
      if (thrown !== error && !isDecisive(thrown, call) && !reported.has(call.getConsumer())) {
        reported.add(call.getConsumer());
        new Logger("ServerPulsar").warn(
          `${call.getTopic()}: an exception filter has thrown ${new ErrorReport(thrown, call.redaction).summary}. The handler's own error is used instead. A filter for HTTP has to check host.getType()`,
        );
      }
      return call instanceof EventContext ? throwError(() => thrown) : new BaseRpcExceptionFilter().catch(error, host);
    });
    const results = from(filtered).pipe(mergeMap(flattened));
    return call instanceof EventContext ? failureAfter(results, error, call) : results;
  };
}

/** Makes Nest's default filter, and those that extend it, log through the transport with its limits and redaction. */
function redirectDefaultLog(): void {
  const { prototype } = BaseRpcExceptionFilter;
  const original = prototype.catch;
  prototype.catch = function (this: BaseRpcExceptionFilter, ...args): Observable<unknown> {
    const call: unknown = args[1]?.getArgByIndex?.(1);
    if (!(call instanceof CallContext) || this.handleUnknownError !== prototype.handleUnknownError)
      return original.apply(this, args);
    const value = (error: unknown, status: string): Observable<never> => {
      // Nest does not log errors of this class.
      if (!(error instanceof IntrinsicException)) call.logFailure?.(error);
      return throwError(() => ({ status, message: HIDDEN_ERROR }));
    };
    return original.apply(Object.create(this, { handleUnknownError: { value } }), args);
  };
}

/** Waits for a filter, and fails with the handler's error. The filter can only classify an ordinary error. */
function failureAfter(results: Observable<unknown>, error: unknown, call: EventContext): Observable<unknown> {
  const isOrdinary = !isDecisive(error, call, call.hasBreaker);
  return results.pipe(
    catchError((chosen: unknown) => throwError(() => (isOrdinary && isDecisive(chosen, call) ? chosen : error))),
    concatWith(throwError(() => error)),
  );
}

/** Returns whether an error tells the consumer what to do with the event. */
function isDecisive(thrown: unknown, call: CallContext, withSends = false): boolean {
  const error = explained(thrown);
  if (call instanceof EventContext && call.isJob && requestIn(error) instanceof PostponeError) return true;
  return error instanceof FinalError || outageOf(error, withSends) !== undefined;
}
