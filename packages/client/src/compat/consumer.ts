import type { Consumer as CoreConsumer } from "../consuming/options/consumer.ts";
import type { ConsumerOptions } from "../consuming/options/consumer-options.ts";
import { textOf } from "../errors/errors.ts";
import type { PulsarClient } from "../index.ts";
import type { Message as CoreMessage } from "../messages/message.ts";
import type { MessageId as CoreMessageId } from "../messages/message-id.ts";
import { innerOf, setInner } from "./inner.ts";
import type { Listening } from "./listeners.ts";
import { type Message, targetOf, wrapReceived } from "./message.ts";
import { coreId, type MessageId } from "./message-id.ts";
import { done, settled } from "./result.ts";
import type { Session, Wrapped } from "./session.ts";
import { timeArgument, wholeArgument } from "./values.ts";

interface State extends Wrapped<CoreConsumer> {
  readonly listening: Listening | undefined;
  wrap(message: CoreMessage): Message;
}

/** The official client's `Consumer`. Create one with `client.subscribe`. */
export class Consumer {
  /**
   * Resolves with the next message. `timeout` is in ms. If it is above 0 and no message arrives in time, rejects with
   * `Failed to receive message: TimeOut`.
   */
  receive(timeout?: number): Promise<Message> {
    const { core, session, wrap } = stateOf(this);
    const timeoutMs = wholeArgument(timeout);
    const receiving = timeoutMs > 0 ? core.receive({ timeoutMs }) : core.receive();
    return settled(session.hold, "Failed to receive message", receiving, wrap);
  }

  /** Resolves with several messages at once, limited by `batchReceivePolicy`. */
  batchReceive(): Promise<Message[]> {
    const { core, session, wrap } = stateOf(this);
    return settled(session.hold, "Failed to batch receive message", core.batchReceive(), (all) => all.map(wrap));
  }

  /** Acknowledges a message. */
  acknowledge(message: Message): Promise<null> {
    const { core, session } = stateOf(this);
    return done(session.hold, "Failed to acknowledge", core.acknowledge(targetOf(message, core)));
  }

  /** Acknowledges a message by its id. */
  acknowledgeId(messageId: MessageId): Promise<null> {
    const { core, session } = stateOf(this);
    return done(session.hold, "Failed to acknowledge id", core.acknowledge(coreId(messageId)));
  }

  /** Requests redelivery of a message. */
  negativeAcknowledge(message: Message): void {
    const state = stateOf(this);
    requestRedelivery(state, targetOf(message, state.core));
  }

  /** Requests redelivery of a message by its id. */
  negativeAcknowledgeId(messageId: MessageId): void {
    requestRedelivery(stateOf(this), coreId(messageId));
  }

  /** Acknowledges a message and all earlier ones of its partition. */
  acknowledgeCumulative(message: Message): Promise<null> {
    const { core, session } = stateOf(this);
    const acknowledging = core.acknowledgeCumulative(targetOf(message, core));
    return done(session.hold, "Failed to acknowledge cumulatively", acknowledging);
  }

  /** Acknowledges the message with this id and all earlier ones of its partition. */
  acknowledgeCumulativeId(messageId: MessageId): Promise<null> {
    const { core, session } = stateOf(this);
    const acknowledging = core.acknowledgeCumulative(coreId(messageId));
    return done(session.hold, "Failed to acknowledge cumulatively by id", acknowledging);
  }

  /** Moves the subscription to a message. */
  seek(messageId: MessageId): Promise<null> {
    const { core, session } = stateOf(this);
    return done(session.hold, "Failed to seek message by id", core.seek(coreId(messageId)));
  }

  /** Moves the subscription to the first message published at or after a time in ms since 1970. */
  seekTimestamp(timestamp: number): Promise<null> {
    const { core, session } = stateOf(this);
    const seeking = core.seek(timeArgument(timestamp, session.edition));
    return done(session.hold, "Failed to seek message by timestamp", seeking);
  }

  /** Returns whether every topic and partition is connected to its broker. */
  isConnected(): boolean {
    return stateOf(this).core.isConnected;
  }

  /** Closes the consumer. */
  close(): Promise<null> {
    const { core, session, listening } = stateOf(this);
    listening?.stop();
    return done(session.hold, "Failed to close consumer", core.close());
  }

  /** Deletes the subscription and closes the consumer. */
  unsubscribe(): Promise<null> {
    const { core, session, listening } = stateOf(this);
    listening?.leaveLane();
    // Keep one chain of promises. A branch would hide a listener that awaits this call, which would then wait for itself.
    const unsubscribing = core.unsubscribe().catch((error: unknown) => {
      listening?.rejoinLane();
      throw error;
    });
    return settled(session.hold, "Failed to unsubscribe consumer", unsubscribing, () => {
      listening?.stop();
      return null;
    });
  }
}

function stateOf(consumer: Consumer): State {
  return innerOf(consumer) as State;
}

/** The official client never throws here. Programs often call it in a `catch` block while they shut down. */
function requestRedelivery({ core, session }: State, target: CoreMessage | CoreMessageId): void {
  try {
    core.negativeAcknowledge(target);
  } catch (error) {
    session.logger.warn(`ignoring a negative acknowledgement: ${textOf(error)}`);
  }
}

function wrapConsumer(core: CoreConsumer, session: Session, listening?: Listening): Consumer {
  const consumer = new Consumer();
  setInner<State>(consumer, { core, session, listening, wrap: (message) => wrapReceived(message, core) });
  return consumer;
}

export function subscribe(
  client: Wrapped<PulsarClient>,
  options: ConsumerOptions,
  listener: ((message: Message, consumer: Consumer) => unknown) | undefined,
): Promise<Consumer> {
  const { session } = client;
  const what = "Failed to create consumer";
  if (listener === undefined) {
    return settled(session.hold, what, client.core.subscribe(options), (core) => wrapConsumer(core, session));
  }
  const listening = session.listeners.add(`[${options.subscription}] Message`);
  let consumer: Consumer;
  const opening = client.core.subscribe({
    ...options,
    // A message that waited here for the other partitions could belong to another consumer by then.
    startPaused: true,
    messageListener: (message, core) =>
      listening.call({ message, run: () => listener(wrapReceived(message, core), consumer) }),
  });
  opening.catch(() => listening.stop());
  return settled(session.hold, what, opening, (core) => {
    consumer = wrapConsumer(core, session, listening);
    core.resume();
    listening.start();
    return consumer;
  });
}
