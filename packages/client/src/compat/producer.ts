import type { PulsarClient } from "../index.ts";
import type { Producer as CoreProducer } from "../producing/options/producer.ts";
import type { ProducerOptions } from "../producing/options/producer-options.ts";
import { innerOf, setInner } from "./inner.ts";
import { ignoredOptions } from "./log.ts";
import { type MessageId, wrapId } from "./message-id.ts";
import { coreMessage, type ProducerMessage } from "./producer-message.ts";
import { done, failure, settled } from "./result.ts";
import type { Wrapped } from "./session.ts";
import type { OnIgnored } from "./values.ts";

interface State extends Wrapped<CoreProducer> {
  readonly onIgnored: OnIgnored;
}

/** The official client's `Producer`. Create one with `client.createProducer`. */
export class Producer {
  /**
   * Sends a message and resolves with its id once the broker has stored it. Rejects with `Failed to send message: ...`.
   */
  send(message: ProducerMessage): Promise<MessageId> {
    try {
      const { core, session, onIgnored } = stateOf(this);
      // Let the producer reject a missing message, so that a loop of such calls yields like any other.
      const isMissing = message === undefined || message === null;
      const sending = core.send(isMissing ? message : coreMessage(message, session.edition, onIgnored));
      return settled(session.hold, "Failed to send message", sending, wrapId);
    } catch (error) {
      return Promise.reject(failure("Failed to send message", error));
    }
  }

  /** Sends open batches and resolves once all earlier messages are stored. */
  flush(): Promise<null> {
    const { core, session } = stateOf(this);
    return done(session.hold, "Failed to flush producer", core.flush());
  }

  /** Waits for pending messages and closes the producer. */
  close(): Promise<null> {
    const { core, session } = stateOf(this);
    return done(session.hold, "Failed to close producer", core.close());
  }

  /** Returns the name of the producer. */
  getProducerName(): string {
    return stateOf(this).core.producerName;
  }

  /** Returns the full name of the topic. */
  getTopic(): string {
    return stateOf(this).core.topic;
  }

  /** Returns whether every partition is connected to its broker. */
  isConnected(): boolean {
    return stateOf(this).core.isConnected;
  }
}

function stateOf(producer: Producer): State {
  return innerOf(producer) as State;
}

export function createProducer(client: Wrapped<PulsarClient>, options: ProducerOptions): Promise<Producer> {
  const { session } = client;
  return settled(session.hold, "Failed to create producer", client.core.createProducer(options), (core) => {
    const producer = new Producer();
    setInner<State>(producer, { core, session, onIgnored: ignoredOptions(session.logger, "a message") });
    return producer;
  });
}
