import type { Consumer } from "../consuming/options/consumer.ts";
import type { HandlerContext } from "../consuming/options/run-options.ts";
import { AlreadyClosedError } from "../errors/errors.ts";
import { ErrorReport } from "../kit/error-report.ts";
import type { Message } from "../messages/message.ts";
import { Dispatcher, type DispatcherParts } from "./dispatcher.ts";
import { requestOf } from "./request.ts";
import type { Route } from "./routes.ts";
import type { TransportLog } from "./transport-log.ts";

/** A running handler. */
interface Call {
  /** Resolves when the handler has ended. Never rejects. */
  readonly ended: Promise<unknown>;
  /** Lets the consumer acknowledge a request, while its handler continues. */
  readonly detach?: () => void;
  readonly controller?: AbortController;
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

  /** Calls the handlers until the consumer is closed. */
  run(): Promise<void> {
    return this.#consumer.run(this.handle, this.route.run);
  }

  /** Resolves if the message can be acknowledged. */
  readonly handle = (message: Message<unknown>, attempt: HandlerContext): Promise<void> => {
    if (this.route.sharesRequests && requestOf(message) !== undefined) return this.#handleDetachable(message, attempt);
    const handled = this.#dispatcher.handle(message, attempt);
    this.#track(handled, {});
    return handled;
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
    for (const { controller } of this.#calls) controller?.abort(new AlreadyClosedError("the server is closed"));
  }

  #handleDetachable(message: Message<unknown>, { attempt, isLastAttempt, signal }: HandlerContext): Promise<void> {
    return new Promise((resolve, reject) => {
      const controller = new AbortController();
      const abort = (): void => controller.abort(signal.reason);
      signal.addEventListener("abort", abort);
      let onFailed: (error: unknown) => unknown = reject;
      const detach = (): void => {
        if (signal.aborted) return;
        signal.removeEventListener("abort", abort);
        onFailed = () => this.#passOn(message);
        resolve();
      };
      const handled = this.#dispatcher
        .handle(message, { attempt, isLastAttempt, signal: controller.signal })
        .then(resolve, (error: unknown) => onFailed(error));
      this.#track(handled, { detach, controller });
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

  #track(handled: Promise<unknown>, controls: Omit<Call, "ended">): void {
    const forget = (): boolean => this.#calls.delete(call);
    const call: Call = { ended: handled.then(forget, forget), ...controls };
    this.#calls.add(call);
  }
}
