import {
  type Command,
  createFrameDecoder,
  decodeOffer,
  EarlyRequests,
  encodeAcceptance,
  encodeFrame,
  type FrameDecoder,
  ProtocolError,
} from "@pulsewire/protocol";
import {
  type Channel,
  type ChannelSink,
  type CloseStatus,
  FrameJoiner,
  type FrameOutput,
  microtask,
  ViolationError,
} from "@pulsewire/runtime";
import { textMessage } from "../broker/violations.ts";

/**
 * An accepted WebSocket of the binary protocol. If the client offers Pulsewire's extension, this class joins the written
 * frames and makes the early requests. The sink receives those like any frames of the client, so all its checks apply.
 * `destroy` with a `ViolationError` tells the client the reason. Any other error cuts the connection.
 */
export class BinaryWebSocket implements Channel {
  readonly transport = "websocket" as const;
  readonly remoteAddress: string;
  readonly localAddress: string;
  readonly peerCertificate: Uint8Array | undefined;
  readonly #socket: Channel;
  #sink: ChannelSink | undefined;
  #isRejected = false;
  #joiner: FrameJoiner | undefined;
  /** Reads the written frames as long as early requests can follow them. */
  #answers: FrameDecoder<Command> | undefined;

  constructor(socket: Channel) {
    this.#socket = socket;
    this.remoteAddress = socket.remoteAddress;
    this.localAddress = socket.localAddress;
    this.peerCertificate = socket.peerCertificate;
  }

  get isExtended(): boolean {
    return this.#joiner !== undefined;
  }

  get queuedBytes(): number {
    return this.#output.queuedBytes;
  }

  get #output(): FrameOutput {
    return this.#joiner ?? this.#socket;
  }

  setSink(sink: ChannelSink): void {
    this.#sink = sink;
    let isFirst = true;
    this.#socket.setSink({
      onData: (message) => {
        if (this.#isRejected) return;
        if (isFirst) this.#negotiate(message);
        isFirst = false;
        sink.onData(message);
      },
      onText: () => this.destroy(textMessage()),
      onProgress: () => this.#sink?.onProgress?.(),
      onDrain: () => {
        this.#joiner?.onDrain();
        this.#sink?.onDrain();
      },
      onClose: (error) => this.#report(error),
    });
  }

  #report(error: Error | undefined): void {
    const sink = this.#sink;
    this.#sink = undefined;
    sink?.onClose(error);
  }

  write(head: Uint8Array, body?: Uint8Array): boolean {
    try {
      this.#answers?.push(head);
      if (body !== undefined) this.#answers?.push(body);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      // A gateway relays what it gets. The client reports the invalid frame.
      this.#answers = undefined;
    }
    return this.#output.write(head, body);
  }

  writeText(text: string): boolean {
    return this.#socket.writeText(text);
  }

  pause(): void {
    if (!this.#isRejected) this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }

  close(status?: CloseStatus): void {
    this.#output.close(status);
  }

  destroy(error?: Error): void {
    if (this.#isRejected) return;
    if (!(error instanceof ViolationError)) {
      this.#output.destroy(error);
      return;
    }
    this.#isRejected = true;
    this.#output.close(error.status);
    // The socket reads the client's answer. The sink does not wait for it, so that it releases its resources at once.
    this.#socket.resume();
    microtask(() => this.#report(error));
  }

  #negotiate(message: Uint8Array): void {
    const offer = decodeOffer(message);
    if (offer === undefined) return;
    this.#joiner = new FrameJoiner(this.#socket);
    this.#joiner.write(encodeAcceptance());
    const early = new EarlyRequests(offer);
    if (early.isDone) return;
    const onFrame = (command: Command): void => {
      // The sink is in the middle of a write.
      for (const request of early.after(command)) microtask(() => this.#sink?.onData(encodeFrame(request)));
      if (early.isDone) this.#answers = undefined;
    };
    this.#answers = createFrameDecoder({ onFrame }, { frameSizeBytesMax: Number.POSITIVE_INFINITY });
  }
}
