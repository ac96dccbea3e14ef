import { isThenable } from "@pulsewire/runtime";
import { InvalidConfigurationError } from "../errors/errors.ts";
import { checkObject, describe, knownFunctions } from "../options/check-options.ts";
import type { ClientLogger } from "./client-logger.ts";
import { ErrorReport } from "./error-report.ts";

/**
 * The interceptors of one producer or consumer. Except in `passOrThrow`, the error of an interceptor is logged and the next
 * interceptor is called.
 */
export class InterceptorChain<I extends object> {
  readonly #interceptors: readonly I[];
  readonly #logger: ClientLogger;

  constructor(interceptors: readonly I[], logger: ClientLogger) {
    this.#interceptors = interceptors;
    this.#logger = logger;
  }

  /** Calls each interceptor. */
  notify(hook: string, call: (interceptor: I) => unknown): void {
    for (const interceptor of this.#interceptors) this.#guarded(hook, () => call(interceptor));
  }

  /** Passes a value through all interceptors. An interceptor that throws or returns nothing leaves it unchanged. */
  pass<V>(hook: string, value: V, call: (interceptor: I, value: V) => V | undefined): V {
    let current = value;
    for (const interceptor of this.#interceptors) {
      current = this.#guarded(hook, () => call(interceptor, current)) ?? current;
    }
    return current;
  }

  /** Same as `pass`, but stops at the first interceptor that throws, and throws its error. */
  passOrThrow<V>(hook: string, value: V, call: (interceptor: I, value: V) => V | undefined): V {
    return this.#interceptors.reduce((current, i) => this.#watched(hook, call(i, current)) ?? current, value);
  }

  #watched<R>(hook: string, result: R): R {
    if (isThenable(result)) result.then(undefined, (error: unknown) => this.#failed(hook, error));
    return result;
  }

  #guarded<R>(hook: string, call: () => R): R | undefined {
    try {
      return this.#watched(hook, call());
    } catch (error) {
      this.#failed(hook, error);
      return undefined;
    }
  }

  #failed(hook: string, error: unknown): void {
    this.#logger.error(`an interceptor threw in ${hook}: ${new ErrorReport(error, this.#logger.redaction)}`);
  }
}

/** Returns the chain, or `undefined` if there are no interceptors. */
export function chainOf<I extends object>(
  interceptors: readonly I[],
  logger: ClientLogger,
): InterceptorChain<I> | undefined {
  return interceptors.length === 0 ? undefined : new InterceptorChain(interceptors, logger);
}

/** Throws `InvalidConfigurationError` for an invalid interceptor. The keys of `hooks` are the names of all methods. */
export function checkInterceptors<I extends object>(
  value: readonly I[] | undefined,
  hooks: Readonly<Record<keyof I, true>>,
): readonly I[] {
  if (value === undefined) return [];
  if (!Array.isArray(value)) {
    throw new InvalidConfigurationError(`interceptors must be an array of interceptors, not ${describe(value)}`);
  }
  for (const interceptor of value as readonly unknown[]) {
    checkObject(interceptor, "interceptors must contain interceptors");
    knownFunctions("an interceptor", interceptor, hooks);
    for (const hook of Object.keys(hooks)) {
      const given = (interceptor as Record<string, unknown>)[hook];
      if (given === undefined || typeof given === "function") continue;
      throw new InvalidConfigurationError(`${hook} of an interceptor must be a function, not ${describe(given)}`);
    }
  }
  return value;
}
