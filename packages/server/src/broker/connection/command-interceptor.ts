import type { Command, TopicName } from "@pulsewire/protocol";

/** The producers or consumers of a connection, by the id that the client gave them. */
interface Attachments {
  get(id: number): { readonly topic: { readonly name: TopicName } } | undefined;
}

/** A client's connection as an interceptor sees it. */
export interface InterceptedConnection {
  readonly producers: Attachments;
  readonly consumers: Attachments;
  send(command: Command): void;
  /** Closes a producer, and ignores its messages until the client has registered it again. */
  dropProducer(producerId: number): void;
}

/** Intercepts commands between clients and a broker. Used to inject faults. */
export interface CommandInterceptor {
  /** Whether the interceptor may intercept a command. Read for each command, so this must be cheap. */
  readonly active: boolean;
  /**
   * Called for each received command. If it returns true, the broker does not serve the command until `serve` is
   * called.
   */
  incoming(connection: InterceptedConnection, command: Command, serve: () => void): boolean;
  /**
   * Called for each command to be sent. If it returns true, the broker does not send the command until `send` is
   * called.
   */
  outgoing(connection: InterceptedConnection, command: Command, send: () => void): boolean;
}
