import { ProtocolError, SERVER_ERRORS, serverErrorName } from "@pulsewire/protocol";
import { NetworkError, ReachError, shareIdentity } from "@pulsewire/runtime";
import type { ClientErrorCode, ServerErrorName } from "./error-codes.ts";
import { asOutage } from "./outage.ts";

/** Brokers do not say which cursor fills a quota, and the statistics of subscriptions leave this one out. */
const QUOTA_HINT = "; the cursor of deduplication (pulsar.dedup) also counts toward the quota, and can lag for minutes";

/** Every code of a `PulsarError`: the client's own codes, and the names of the broker's errors. */
export type PulsarErrorCode = ClientErrorCode | ServerErrorName;

/** Options of a `PulsarError`. */
export interface PulsarErrorOptions extends ErrorOptions {
  /** Whether the same call can succeed later. Default false. */
  retryable?: boolean;
  /** The name of the broker's error, if the broker reported it. */
  serverError?: ServerErrorName;
}

/**
 * The base class of all errors that the client reports. The message starts with the code.
 *
 * @example
 * try {
 *   await producer.send("hello");
 * } catch (error) {
 *   if (error instanceof PulsarError && error.retryable) retryLater();
 *   else throw error;
 * }
 */
export class PulsarError extends Error {
  static {
    shareIdentity(PulsarError, "PulsarError");
  }

  /** Identifies the kind of error. Stable across versions. */
  readonly code: PulsarErrorCode;
  /** The name of the broker's error, if the broker reported it. */
  readonly serverError: ServerErrorName | undefined;
  /** Whether the same call can succeed later. */
  readonly retryable: boolean;
  /**
   * True if `send` has rejected a message that the client never wrote to any connection, so sending it again cannot store it
   * twice. Missing in all other errors: a message that was written can be stored although its send has failed.
   */
  declare readonly notStored?: true;

  /** Creates an error with a code and a description. */
  constructor(code: PulsarErrorCode, detail: string, options: PulsarErrorOptions = {}) {
    super(`${code}: ${detail}`, options.cause === undefined ? undefined : { cause: options.cause });
    this.name = new.target.name;
    this.code = code;
    this.serverError = options.serverError;
    this.retryable = options.retryable ?? false;
  }
}

/** Thrown for an invalid option or argument. */
export class InvalidConfigurationError extends PulsarError {
  static {
    shareIdentity(InvalidConfigurationError, "InvalidConfigurationError");
  }

  /** Creates an error with code `InvalidConfiguration`. */
  constructor(detail: string, options?: ErrorOptions) {
    super("InvalidConfiguration", detail, options);
  }
}

/** Thrown when a connection could not be opened or has ended. */
export class ConnectionError extends PulsarError {
  static {
    shareIdentity(ConnectionError, "ConnectionError");
  }
}

/** Thrown when an operation exceeds its time limit. */
export class TimeoutError extends PulsarError {
  static {
    shareIdentity(TimeoutError, "TimeoutError");
  }

  /** Creates an error with code `Timeout`. */
  constructor(detail: string, options?: ErrorOptions) {
    super("Timeout", detail, { ...options, retryable: true });
  }
}

/**
 * Thrown when a value does not match its schema. The code is `SchemaEncoding` for a value to send, `SchemaDecoding` for
 * a received payload, and `SchemaUnavailable` if the schema could not be loaded.
 */
export class SchemaError extends PulsarError {
  static {
    shareIdentity(SchemaError, "SchemaError");
  }
}

/** Thrown when an operation is called on a closed client, producer, consumer or reader. */
export class AlreadyClosedError extends PulsarError {
  static {
    shareIdentity(AlreadyClosedError, "AlreadyClosedError");
  }

  /** Creates an error with code `AlreadyClosed`. */
  constructor(detail: string) {
    super("AlreadyClosed", detail);
  }
}

/** Thrown when the broker rejects a request. `code` and `serverError` contain the name of the broker's error. */
export class ServerResponseError extends PulsarError {
  static {
    shareIdentity(ServerResponseError, "ServerResponseError");
  }

  readonly #error: number;
  readonly #detail: string;

  /** Creates an error from the number and the text of the broker's error. */
  constructor(error: number, detail: string) {
    const info = SERVER_ERRORS.get(error);
    const code = info?.name ?? "UnknownError";
    // Include the name of the error in the text if the client has no code for it.
    const text = info === undefined ? `${serverErrorName(error)}: ${detail}` : detail;
    const hint = code.startsWith("ProducerBlockedQuota") ? QUOTA_HINT : "";
    super(code, text + hint, { serverError: code, retryable: info?.retryable ?? false });
    this.#error = error;
    this.#detail = detail;
  }

  /**
   * @internal Returns the same error with a description of the request, because the broker's text often omits the
   * topic.
   */
  about(what: string): ServerResponseError {
    return new ServerResponseError(this.#error, this.#detail === "" ? what : `${what}: ${this.#detail}`);
  }
}

/** Returns a `PulsarError` unchanged, and wraps any other error in one. */
export function toPulsarError(error: unknown): PulsarError {
  if (error instanceof PulsarError) return error;
  if (error instanceof NetworkError) return fromNetworkError(error);
  if (error instanceof ReachError) return new PulsarError(error.code, error.message);
  if (error instanceof ProtocolError) return fromProtocolError(error);
  const detail = error instanceof Error ? error.message : String(error);
  return new PulsarError("UnknownError", detail, { cause: error });
}

function fromNetworkError(error: NetworkError): PulsarError {
  const detail = error.message.replace(`${error.code}: `, "");
  if (error.code === "ConnectTimeout" || error.code === "ConnectFailed") {
    return new ConnectionError(error.code, detail, { cause: error, retryable: true });
  }
  if (error.code === "TlsFailed" || error.code === "Aborted" || error.code === "Unsupported") {
    return new ConnectionError(error.code, detail, { cause: error });
  }
  return new ConnectionError("ConnectFailed", detail, { cause: error });
}

function fromProtocolError(error: ProtocolError): PulsarError {
  // Remove the old code from the text, because the new error adds its own.
  const detail = error.message.replace(`${error.code}: `, "");
  if (error.code === "InvalidName") return new PulsarError("InvalidTopicName", detail, { cause: error });
  if (error.code === "InvalidMessageId") return new InvalidConfigurationError(detail, { cause: error });
  return new PulsarError("ProtocolViolation", detail, { cause: error });
}

/** Returns the text of anything that the application has thrown. Never throws. */
export function textOf(error: unknown): string {
  try {
    return String(error);
  } catch {
    // An object without a prototype cannot be converted.
    return "a value without a text";
  }
}

/** Returns the text of an error of a key reader or of the platform. */
/** Returns the message of an error without the name of its class, or any other thrown value as text. */
export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Returns the error for an operation that has lost its connection and can be retried on a new one. */
export function connectionLost(detail: string): ConnectionError {
  return new ConnectionError("ConnectionClosed", detail, { retryable: true });
}

/** Returns the error for a call of a closed consumer, which `name` describes by its topic or its subscription. */
export function consumerClosed(name: string): AlreadyClosedError {
  return new AlreadyClosedError(`the consumer of ${name} is closed`);
}

/** Returns the error for a transaction, or a message in one, that belongs to the cluster that the client has left. */
export function switchedError(): PulsarError {
  return asOutage(
    new PulsarError(
      "InvalidTxnStatus",
      "the client has switched to another cluster, which has its own transactions and message ids",
    ),
  );
}

/** Returns whether a broker has accepted the connection, and has answered the request with an error. */
export function isRefusal(error: PulsarError): boolean {
  return !(error instanceof ConnectionError) && error.code !== "Timeout" && error.code !== "AuthenticationError";
}

/** Returns whether a topic or partition does not exist. Only its text tells Pulsar's error for a partition from a limit. */
export function isMissingTopic({ code, message }: PulsarError): boolean {
  const texts = /Partition metadata not found|Found partitioned metadata|Illegal topic partition name/;
  return code === "TopicNotFound" || (code === "NotAllowedError" && texts.test(message));
}

/** Returns whether a broker has refused a subscription because its name does not start with the client's role. */
export function needsRolePrefix(error: unknown): error is ServerResponseError {
  return error instanceof ServerResponseError && / (prefixed by|start with) the /.test(error.message);
}
