/** The name of a node, such as a broker or a bookie. */
export type NodeId = string;

/**
 * Sends messages between the nodes of a cluster. A message can be delayed, reordered, lost or delivered twice, so
 * requests need an id and a timeout. Within a process, messages are not copied, so they must not be modified after they
 * have been sent.
 */
export interface Messenger {
  /** Calls `receive` for each message to a node, until the result is disposed. Each node can have only one handler. */
  attach(node: NodeId, receive: (from: NodeId, message: unknown) => void): Disposable;
  /** Sends a message to a node. It can be lost. */
  send(from: NodeId, to: NodeId, message: unknown): void;
}
