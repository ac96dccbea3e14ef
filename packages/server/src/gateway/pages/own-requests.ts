import { type Command, encodeFrame, type Int64, ServerError } from "@pulsewire/protocol";
import { type Clock, Timeout } from "@pulsewire/runtime";
import { Refusal } from "./refusal.ts";

const FIRST_ID = 2 ** 52;
const IDS = 2 ** 36;
const ANSWER_MS = 20_000;

/** Returns whether the id of a request or producer is reserved for the gateway. */
export function isOwnId(id: Int64 | undefined): boolean {
  return id !== undefined && id >= FIRST_ID && id < FIRST_ID + IDS;
}

/** The requests that the gateway makes on a page's connection, and so with the page's rights. */
export class OwnRequests {
  readonly #clock: Clock;
  readonly #toBroker: (frame: Uint8Array) => void;
  #nextId = FIRST_ID;
  readonly #waiting = new Map<number, PromiseWithResolvers<Command>>();
  #closed: Refusal | undefined;

  constructor(clock: Clock, toBroker: (frame: Uint8Array) => void) {
    this.#clock = clock;
    this.#toBroker = toBroker;
  }

  newId(): number {
    return this.#nextId++;
  }

  /** Sends a request whose answer does not matter. Returns its id. */
  tell(command: (requestId: number) => Command): number {
    const id = this.newId();
    if (this.#closed === undefined) this.#toBroker(encodeFrame(command(id)));
    return id;
  }

  /** Resolves with the broker's answer. Rejects with a `Refusal` if there is none. */
  async ask(command: (requestId: number) => Command): Promise<Command> {
    if (this.#closed !== undefined) throw this.#closed;
    const answer = Promise.withResolvers<Command>();
    const id = this.tell(command);
    this.#waiting.set(id, answer);
    const timeout = new Timeout(this.#clock, ANSWER_MS, () => {
      throw new Refusal(`the broker has not answered within ${ANSWER_MS} ms`, ServerError.ServiceNotReady);
    });
    try {
      return await timeout.run(() => answer.promise);
    } finally {
      this.#waiting.delete(id);
    }
  }

  onAnswer(requestId: Int64 | undefined, answer: Command): void {
    this.#waiting.get(Number(requestId))?.resolve(answer);
  }

  close(): void {
    this.#closed = new Refusal("the connection has closed", ServerError.ServiceNotReady);
    for (const answer of this.#waiting.values()) answer.reject(this.#closed);
  }
}
