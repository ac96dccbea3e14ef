import type { Writable } from "node:stream";
import type { TailedMessage } from "./partition-reader.ts";

export interface MessageOutputOptions {
  readonly stream: Writable;
  /** Returns the line of a message, or undefined to skip it. */
  lineOf(message: TailedMessage): string | undefined;
  /** The number of lines after which the output ends. */
  readonly count: number;
}

/** Number of characters that are written at once. */
const CHUNK_LENGTH = 60 * 1024;

/** Writes the lines of messages to a stream, no faster than it takes them. */
export class MessageOutput {
  /** The number of lines so far. */
  lines = 0;
  /** The number of messages that `lineOf` has skipped. */
  skipped = 0;
  isEnded = false;
  /** Whether a write has failed, or the reader of the stream has gone. */
  isClosed = false;
  /** Called with messages whose lines the stream has taken. Set it before the first message. */
  onWritten: ((messages: readonly TailedMessage[]) => void) | undefined;
  readonly #options: MessageOutputOptions;
  readonly #ended = Promise.withResolvers<void>();
  readonly #closed = Promise.withResolvers<void>();
  #text = "";
  #messages: TailedMessage[] = [];
  #writing: Promise<void> | undefined;
  #isScheduled = false;

  constructor(options: MessageOutputOptions) {
    this.#options = options;
  }

  /** Resolves when the output takes no more messages. */
  get ended(): Promise<void> {
    return this.#ended.promise;
  }

  /** Adds a message. If the result is a promise, await it before the next one. */
  add(message: TailedMessage): Promise<void> | undefined {
    if (this.isEnded) return undefined;
    const line = this.#options.lineOf(message);
    if (line === undefined) {
      this.skipped++;
      return undefined;
    }
    this.#text += `${line}\n`;
    if (this.onWritten !== undefined) this.#messages.push(message);
    if (++this.lines === this.#options.count) this.end();
    if (this.#text.length >= CHUNK_LENGTH) return this.#drain();
    if (!this.#isScheduled) {
      this.#isScheduled = true;
      setImmediate(() => void this.#drain().then(this.#onDrained));
    }
    return undefined;
  }

  end(): void {
    this.isEnded = true;
    this.#ended.resolve();
  }

  /** Ends the output, and drops the lines that are not written yet. */
  close(): void {
    this.isClosed = true;
    this.#closed.resolve();
    this.end();
  }

  /** Ends the output. Resolves when its lines are written or dropped. */
  async finish(): Promise<void> {
    this.end();
    await this.flush();
  }

  /** Resolves when the lines so far are written or dropped. */
  async flush(): Promise<void> {
    await Promise.race([this.#drain(), this.#closed.promise]);
  }

  readonly #onDrained = (): void => {
    this.#isScheduled = this.#text !== "" && !this.isClosed;
    if (this.#isScheduled) void this.#drain().then(this.#onDrained);
  };

  async #drain(): Promise<void> {
    while (!this.isClosed && (this.#writing !== undefined || this.#text !== "")) {
      this.#writing ??= this.#write();
      await this.#writing;
    }
  }

  #write(): Promise<void> {
    const [text, messages] = [this.#text, this.#messages];
    this.#text = "";
    this.#messages = [];
    return new Promise((resolve) => {
      this.#options.stream.write(text, (error) => {
        this.#writing = undefined;
        if (error) this.close();
        else if (!this.isClosed) this.onWritten?.(messages);
        resolve();
      });
    });
  }
}
