import { BaseRpcContext } from "@nestjs/microservices";
import { shareIdentity } from "@pulsewire/runtime";
import type { Consumer } from "../consuming/options/consumer.ts";
import type { HandlerContext, TransactionContext } from "../consuming/options/run-options.ts";
import { InvalidConfigurationError } from "../errors/errors.ts";
import type { Redaction } from "../kit/client-logger.ts";
import type { Message } from "../messages/message.ts";
import type { Transaction } from "../transactions/transaction.ts";

/**
 * What `@Ctx()` gives a handler.
 *
 * @typeParam T - the type of the message's value
 */
export class PulsarContext<T = unknown> extends BaseRpcContext<
  [message: Message<T>, consumer: Consumer<T>, pattern: unknown, attempt: HandlerContext & Partial<TransactionContext>]
> {
  static {
    shareIdentity(PulsarContext, "PulsarContext");
  }

  /** Returns the message, with its key, properties and id. */
  getMessage(): Message<T> {
    return this.args[0];
  }

  /** Returns the consumer that has received the message. */
  getConsumer(): Consumer<T> {
    return this.args[1];
  }

  /** Returns the pattern of the handler, as it was given to the decorator. */
  getPattern(): unknown {
    return this.args[2];
  }

  /** Returns the full name of the message's topic or partition. */
  getTopic(): string {
    return this.args[0].topic;
  }

  /** Returns the properties of the message. */
  getMetadata(): Readonly<Record<string, string>> {
    return this.args[0].properties;
  }

  /** Returns the number of this attempt, from 1. */
  getAttempt(): number {
    return this.args[3].attempt;
  }

  /**
   * Returns the id of the job, which is the `jobId` from `emit` or `client.send` in each attempt. Throws
   * `InvalidConfigurationError` unless the handler's pattern is a queue.
   */
  getJobId(): string {
    const { jobId } = this.args[3];
    if (jobId !== undefined) return jobId;
    throw new InvalidConfigurationError("getJobId needs an event handler whose pattern is the result of defineQueue");
  }

  /** Returns a signal that is aborted when the time of the request, of the handler or of the drain has run out. */
  getSignal(): AbortSignal {
    return this.args[3].signal;
  }

  /**
   * Returns the transaction in which the event is acknowledged. Pass it to `emit` in a `PulsarRecord`. Throws
   * `InvalidConfigurationError` unless the handler has the option `transaction`.
   */
  getTransaction(): Transaction {
    const { transaction } = this.args[3];
    if (transaction !== undefined) return transaction;
    throw new InvalidConfigurationError("getTransaction needs an event handler with the option transaction");
  }
}

/** A context that the transport has created. */
export class CallContext extends PulsarContext {
  /** Logs an error in place of Nest's default filter. `undefined` if the consumer is sure to log it. */
  logFailure: ((error: unknown) => void) | undefined;
  redaction: Redaction | undefined;
}

/** The context of a message for which no caller waits. */
export class EventContext extends CallContext {
  /** Whether the consumer has a circuit breaker. */
  hasBreaker = false;
  /** Whether the consumer is the worker of a queue. */
  isJob = false;
}

/** The context of a message whose caller waits for a reply. */
export class RequestContext extends CallContext {
  /** Whether the call has failed, so that an exception filter makes its further replies. */
  isFiltered = false;
}
