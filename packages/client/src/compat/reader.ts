import { AlreadyClosedError, textOf } from "../errors/errors.ts";
import type { PulsarClient } from "../index.ts";
import type { Message as CoreMessage } from "../messages/message.ts";
import type { Reader as CoreReader } from "../reading/reader.ts";
import { ID_FOR_ALL_PARTITIONS, type ReaderOptions } from "../reading/reader-options.ts";
import { innerOf, setInner } from "./inner.ts";
import type { Listening } from "./listeners.ts";
import { type Message, wrapReceived } from "./message.ts";
import { coreId, type MessageId } from "./message-id.ts";
import { done, failure, settled } from "./result.ts";
import type { Session, Wrapped } from "./session.ts";
import { timeArgument, wholeArgument } from "./values.ts";

/** Called with each message of a reader. */
export type ReaderListener = (message: Message, reader: Reader) => void;

interface State extends Wrapped<CoreReader> {
  listening: Listening | undefined;
  /** Whether the broker had more messages at the last check. The reader checks whenever its queue is empty. */
  position: "behind" | "at the end";
  isClosed: boolean;
}

/** The official client's `Reader`. Create one with `client.createReader`. */
export class Reader {
  /**
   * Resolves with the next message. `timeout` is in ms. If it is above 0 and no message arrives in time, rejects with
   * `Failed to receive message: TimeOut`.
   */
  readNext(timeout?: number): Promise<Message> {
    const state = stateOf(this);
    const { core, session } = state;
    const reading = read(state, wholeArgument(timeout));
    return settled(session.hold, "Failed to receive message", reading, (message) => wrapReceived(message, core));
  }

  /**
   * Returns whether the receiver queue contains a message, or the broker had more messages when the queue was last
   * empty.
   */
  hasNext(): boolean {
    const { core, position, isClosed } = stateOf(this);
    if (isClosed) {
      throw failure("Failed to check if next message is available", new AlreadyClosedError("the reader is closed"));
    }
    return core.queuedMessages > 0 || position === "behind";
  }

  /** Returns whether every partition is connected to its broker. */
  isConnected(): boolean {
    return stateOf(this).core.isConnected;
  }

  /** Moves the reader to a message. */
  seek(messageId: MessageId): Promise<null> {
    const state = stateOf(this);
    return done(state.session.hold, "Failed to seek message by id", seek(state, coreId(messageId)));
  }

  /** Moves the reader to the first message published at or after a time in ms since 1970. */
  seekTimestamp(timestamp: number): Promise<null> {
    const state = stateOf(this);
    const { hold, edition } = state.session;
    return done(hold, "Failed to seek message by timestamp", seek(state, timeArgument(timestamp, edition)));
  }

  /** Closes the reader. */
  close(): Promise<null> {
    const state = stateOf(this);
    state.isClosed = true;
    state.listening?.stop();
    return done(state.session.hold, "Failed to close reader", state.core.close());
  }
}

function stateOf(reader: Reader): State {
  return innerOf(reader) as State;
}

/** Asks the broker ahead of time whether the topic has more messages, because `hasNext` is synchronous. */
async function check(state: State): Promise<void> {
  state.position = (await state.core.hasMessageAvailable()) ? "behind" : "at the end";
}

async function read(state: State, timeoutMs: number): Promise<CoreMessage> {
  const { core } = state;
  const message = await (timeoutMs > 0 ? core.readNext({ timeoutMs }) : core.readNext());
  if (core.queuedMessages === 0) await checkAfterRead(state);
  return message;
}

/** Never rejects, because a failure does not affect the message that was read. */
function checkAfterRead(state: State): Promise<void> {
  return check(state).catch(() => {
    state.position = "at the end";
  });
}

async function seek(state: State, position: Parameters<CoreReader["seek"]>[0]): Promise<void> {
  await state.core.seek(position);
  await check(state);
}

async function open(core: CoreReader, session: Session, options: ReaderOptions): Promise<State> {
  const state: State = { core, session, listening: undefined, position: "at the end", isClosed: false };
  // A non-persistent topic stores no messages, so the broker rejects the question.
  if (!options.topic.startsWith("non-persistent://")) await check(state);
  return state;
}

async function listen(reader: Reader, listener: ReaderListener, name: string): Promise<void> {
  const state = stateOf(reader);
  const { core, session } = state;
  const listening = session.listeners.add(name);
  state.listening = listening;
  listening.start();
  try {
    for await (const message of core) {
      // A listener that has caught up gets new messages without a request to the broker.
      if (state.position === "behind" && core.queuedMessages === 0) await checkAfterRead(state);
      await listening.call({ message, run: () => listener(wrapReceived(message, core), reader) });
    }
  } catch (error) {
    session.logger.error(`the reader ended: ${textOf(error)}`);
  } finally {
    listening.stop();
  }
}

export function createReader(
  client: Wrapped<PulsarClient>,
  options: ReaderOptions,
  listener: ReaderListener | undefined,
): Promise<Reader> {
  const { session } = client;
  const opening = client.core
    .createReader(Object.assign({ [ID_FOR_ALL_PARTITIONS]: true }, options))
    .then((core) => open(core, session, options));
  return settled(session.hold, "Failed to create reader", opening, (state) => {
    const reader = new Reader();
    setInner(reader, state);
    if (listener !== undefined) void listen(reader, listener, `[${options.topic}] Reader`);
    return reader;
  });
}
