import { type Command, CommandType, createFrameDecoder, type FrameDecoder, ProtocolError } from "@pulsewire/protocol";
import type { ViolationError } from "@pulsewire/runtime";
import {
  incompleteFrame,
  invalidBytes,
  missingEntry,
  notForBrokers,
  secondConnect,
  unknownProducer,
} from "../broker/violations.ts";

/** Commands of brokers without a request id, which a broker cannot answer with an error. */
const OF_BROKERS: ReadonlySet<number> = new Set([
  CommandType.CONNECTED,
  CommandType.SEND_RECEIPT,
  CommandType.SEND_ERROR,
  CommandType.MESSAGE,
  CommandType.ACTIVE_CONSUMER_CHANGE,
  CommandType.REACHED_END_OF_TOPIC,
  CommandType.AUTH_CHALLENGE,
]);

/**
 * Finds the first mistake in what a client sends after CONNECT. A broker closes its TCP connection without a reason, and
 * the gateway then reports this one. The watch rejects nothing, because a newer broker can know more commands.
 */
export class ViolationWatch {
  readonly #decoder: FrameDecoder<Command>;
  #found: ViolationError | undefined;
  #hasProducer = false;

  constructor(frameSizeBytesMax: number) {
    const onFrame = (command: Command, entry: Uint8Array | undefined): void => {
      this.#found ??= this.#check(command, entry);
    };
    this.#decoder = createFrameDecoder({ onFrame }, { frameSizeBytesMax });
  }

  get violation(): ViolationError | undefined {
    return this.#found ?? (this.#decoder.bufferedBytes > 0 ? incompleteFrame() : undefined);
  }

  push(message: Uint8Array): void {
    if (this.#found !== undefined) return;
    try {
      this.#decoder.push(message);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#found ??= invalidBytes(error);
    }
  }

  #check({ type, body }: Command, entry: Uint8Array | undefined): ViolationError | undefined {
    if (type === CommandType.PRODUCER) this.#hasProducer = true;
    if (type === CommandType.CONNECT) return secondConnect();
    if (type !== CommandType.SEND) return OF_BROKERS.has(type) ? notForBrokers(type) : undefined;
    if (!this.#hasProducer) return unknownProducer(body.producerId);
    return entry === undefined ? missingEntry() : undefined;
  }
}
