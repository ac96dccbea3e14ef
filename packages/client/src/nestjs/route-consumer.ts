import { resolveCloseOptions } from "../consuming/options/close-options.ts";
import type { Consumer } from "../consuming/options/consumer.ts";
import type { HandlerContext } from "../consuming/options/run-options.ts";
import { AlreadyClosedError } from "../errors/errors.ts";
import { ErrorReport } from "../kit/error-report.ts";
import type { Message } from "../messages/message.ts";
import { Dispatcher, type DispatcherParts } from "./dispatcher.ts";
import { requestOf } from "./request.ts";
import { RequestAttempt } from "./request-attempt.ts";
import type { Route } from "./routes.ts";
import type { TransportLog } from "./transport-log.ts";

/** A running handler. */
interface Call {
  /** Resolves when the handler has ended. Never rejects. */
  readonly ended: Promise<unknown>;
  /** Lets the consumer acknowledge a request, while its handler continues. */
  readonly detach: (() => void) | undefined;
  readonly attempt: RequestAttempt | undefined;
}

/** The consumer of one route, with its running handlers. */
export class RouteConsumer {
  readonly route: Route;
  readonly #consumer: Consumer<unknown>;
  readonly #dispatcher: Dispatcher;
  readonly #log: TransportLog;
  readonly #calls = new Set<Call>();
  #isLeaving = false;

  constructor(parts: DispatcherParts) {
    this.route = parts.route;
    this.#consumer = parts.consumer;
    this.#log = parts.log;
    this.#dispatcher = new Dispatcher(parts);
  }

  /** A promise for the end of each running handler. None of them rejects. */
  get running(): Promise<unknown>[] {
    return Array.from(this.#calls, ({ ended }) => ended);
  }

  /** The time in ms in which the running jobs of a queue end or reach their limit. 0 without such jobs. */
  get drainMs(): number {
    return resolveCloseOptions({ drain: true }, 0, [{ handlers: Reflect.get(this.#consumer, "handlers") }]).timeoutMs;
  }

  /** Calls the handlers until the consumer is closed. */
  run(): Promise<void> {
    return this.#consumer.run(this.handle, this.route.run);
  }

  /** Resolves if the message can be acknowledged. */
  readonly handle = (message: Message<unknown>, attempt: HandlerContext): Promise<void> => {
    const request = this.route.handlers[0].isEventHandler ? undefined : requestOf(message);
    if (request === undefined) return this.#track(this.#dispatcher.handleEvent(message, attempt));
    const own = new RequestAttempt(attempt);
    const handled = this.#dispatcher.handleRequest(message, own, request);
    return this.route.sharesRequests ? this.#trackDetachable(handled, message, own) : this.#track(handled);
  };

  /**
   * Drains the consumer, and waits for the handlers. The broker sends requests to a consumer for as long as it is
   * subscribed, and repeats the unacknowledged ones afterwards. So running requests are acknowledged before their reply.
   */
  async close(timeoutMs: number): Promise<void> {
    this.#isLeaving = true;
    const closing = this.#consumer.close({ drain: true, timeoutMs });
    for (const { detach } of this.#calls) detach?.();
    await Promise.allSettled([closing]);
    await Promise.all(this.running);
  }

  /** Aborts the requests that have outlived the consumer, which passes them on. */
  abort(): void {
    for (const { attempt } of this.#calls) attempt?.abort(new AlreadyClosedError("the server is closed"));
  }

  #trackDetachable(handled: Promise<void>, message: Message<unknown>, attempt: RequestAttempt): Promise<void> {
    return new Promise((resolve, reject) => {
      let onFailed: (error: unknown) => unknown = reject;
      const detach = (): void => {
        if (!attempt.detach()) return;
        onFailed = () => this.#passOn(message);
        resolve();
      };
      const ended = handled.then(resolve, (error: unknown) => onFailed(error));
      void this.#track(ended, detach, attempt);
      if (this.#isLeaving) detach();
    });
  }

  async #passOn(request: Message<unknown>): Promise<void> {
    try {
      await this.#dispatcher.sendAgain(request);
    } catch (error) {
      this.#log.write(
        "error",
        "passing on",
        `${request.topic}: cannot pass the unfinished request ${request.messageId} to another instance`,
        new ErrorReport(error, this.#log.redaction),
      );
    }
  }

  #track<T>(handled: Promise<T>, detach?: () => void, attempt?: RequestAttempt): Promise<T> {
    const forget = (): boolean => this.#calls.delete(call);
    const call: Call = { ended: handled.then(forget, forget), detach, attempt };
    this.#calls.add(call);
    return handled;
  }
}
