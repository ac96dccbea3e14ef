import type { Socket } from "node:net";
import { microtask } from "../kit/microtask.ts";
import { type Channel, type ChannelSink, type Transport, textUnsupported } from "../network.ts";
import { openSslReason } from "./openssl-reason.ts";
import { isTlsSocket, peerCertificateOf } from "./peer-certificate.ts";
import { ReadPace, type Side } from "./read-pace.ts";
import type { SocketReader } from "./socket-reader.ts";
import { system } from "./system-timers.ts";

/** Number of queued bytes above which `write` returns false. */
const HIGH_WATER_BYTES = 1024 * 1024;
/** Size below which pieces are combined, because one larger write costs less than many small ones. */
const SMALL_BYTES = 4096;
/** Size from which an outgoing connection sends within a turn, so that the broker works while the client continues. */
const EARLY_BYTES = 128 * 1024;

/** Copies pieces into one buffer. `Buffer.concat` is slower, because it checks each piece. */
function joined(pieces: readonly Uint8Array[], sizeBytes: number): Buffer {
  const all = Buffer.allocUnsafe(sizeBytes);
  let offset = 0;
  for (const piece of pieces) {
    all.set(piece, offset);
    offset += piece.length;
  }
  // Never send uninitialized memory, even if a caller has resized a piece.
  return offset < sizeBytes ? all.fill(0, offset) : all;
}

/**
 * A TCP or TLS connection. Data written in one turn of the event loop is sent with one system call. While small messages
 * alternate with answers, an outgoing TCP connection sends each at once instead. It also sends once much data waits.
 * Accepted connections always wait, so that a receipt precedes the delivery of its message.
 */
export class SocketChannel implements Channel {
  readonly transport: Transport;
  readonly remoteAddress: string;
  readonly localAddress: string;
  readonly peerCertificate: Uint8Array | undefined;
  readonly copiesBytes = true;
  readonly #socket: Socket;
  readonly #reader: SocketReader | undefined;
  readonly #pace: ReadPace;
  #sink: ChannelSink | undefined;
  #pieces: Uint8Array[] = [];
  #pieceBytes = 0;
  #flushing = false;
  #writesSinceRead = 0;
  /** Whether the other side has answered a single write, and nothing has been written since. */
  #alternates = false;
  #starved = false;
  #closed = false;
  #error: Error | undefined;

  /** @param reader The option `onread` of an outgoing socket. Also enables sending at once. */
  constructor(socket: Socket, reader?: SocketReader, side: Side = "server") {
    this.#socket = socket;
    this.#reader = reader;
    const resume = (): unknown => (reader === undefined || this.#sink !== undefined) && socket.resume();
    this.#pace = new ReadPace({ pause: () => socket.pause(), resume }, side);
    if (reader !== undefined) socket.pause();
    this.transport = isTlsSocket(socket) ? "tls" : "tcp";
    this.remoteAddress = `${socket.remoteAddress ?? "unknown"}:${socket.remotePort ?? 0}`;
    this.localAddress = `${socket.localAddress ?? "unknown"}:${socket.localPort ?? 0}`;
    this.peerCertificate = peerCertificateOf(socket);
    socket.setNoDelay(true);
    socket.on("error", (error) => {
      // With TLS 1.3, a server refuses a client's certificate only after the client has finished its handshake.
      const reason = side === "client" ? openSslReason(error) : undefined;
      this.#error = reason === undefined ? error : new Error(reason, { cause: error });
    });
    socket.on("close", () => this.#onClose());
  }

  get queuedBytes(): number {
    return this.#pieceBytes + this.#socket.writableLength;
  }

  setSink(sink: ChannelSink): void {
    this.#sink = sink;
    if (this.#closed) {
      microtask(() => this.#report());
      return;
    }
    this.#socket.on("data", (chunk: Buffer) => this.#pace.deliver(sink, chunk));
    this.#socket.on("drain", () => this.#onDrain());
    if (this.#reader === undefined) return;
    this.#reader.framed = sink.framed === true;
    this.#reader.onData = (chunk) => {
      if (this.#writesSinceRead === 1) this.#alternates = true;
      this.#writesSinceRead = 0;
      this.#pace.deliver(sink, chunk);
    };
    if (!this.#pace.isPaused) this.#socket.resume();
  }

  write(head: Uint8Array, body?: Uint8Array): boolean {
    // A write after the end would destroy the socket with its queued bytes.
    if (this.#closed || this.#socket.writableEnded) return false;
    const bytes = head.length + (body?.length ?? 0);
    const isAlone = this.#alternates && !this.#flushing;
    this.#alternates = false;
    this.#writesSinceRead++;
    // Only a message has a body. Delay other commands, because a message often follows in the same turn.
    if (isAlone && body !== undefined && bytes <= SMALL_BYTES) {
      this.#socket.write(joined([head, body], bytes));
    } else {
      this.#pieces.push(head);
      if (body !== undefined) this.#pieces.push(body);
      this.#pieceBytes += bytes;
      if (!this.#flushing) system.nextTick(() => this.#flush());
      this.#flushing = true;
      // A flush can end starvation, and the sink must not get `onDrain` during its own write.
      if (this.#pieceBytes >= EARLY_BYTES && this.#reader !== undefined && !this.#starved) this.#flush();
    }
    if (this.queuedBytes < HIGH_WATER_BYTES) return true;
    this.#starved = true;
    return false;
  }

  writeText(_text: string): boolean {
    throw textUnsupported(this.transport);
  }

  pause(): void {
    this.#pace.pause();
  }

  resume(): void {
    this.#pace.resume();
  }

  close(): void {
    this.#flush();
    this.#socket.end(() => this.#socket.destroy());
  }

  destroy(error?: Error): void {
    this.#error ??= error;
    this.#socket.destroy();
  }

  #flush(): void {
    this.#flushing = false;
    const pieces = this.#pieces;
    if (pieces.length === 0 || this.#closed) return;
    this.#pieces = [];
    const bytes = this.#pieceBytes;
    this.#pieceBytes = 0;
    if (pieces.length === 1) this.#socket.write(pieces[0] as Uint8Array);
    else if (bytes <= SMALL_BYTES) this.#socket.write(joined(pieces, bytes));
    else this.#writeCorked(pieces);
    // Call `#onDrain` here if the socket's queue is already empty. The socket emits `drain` only after one of its own
    // writes has returned false.
    if (this.#starved && this.#socket.writableLength === 0) this.#onDrain();
  }

  #writeCorked(pieces: readonly Uint8Array[]): void {
    this.#socket.cork();
    let from = 0;
    let runBytes = 0;
    for (let i = 0; i <= pieces.length; i++) {
      const piece = pieces[i];
      if (piece !== undefined && piece.length < SMALL_BYTES) {
        runBytes += piece.length;
        continue;
      }
      if (i - from === 1) this.#socket.write(pieces[from] as Uint8Array);
      else if (i > from) this.#socket.write(joined(pieces.slice(from, i), runBytes));
      if (piece !== undefined) this.#socket.write(piece);
      from = i + 1;
      runBytes = 0;
    }
    this.#socket.uncork();
  }

  #onDrain(): void {
    if (!this.#starved) return;
    this.#starved = false;
    this.#sink?.onDrain();
  }

  #onClose(): void {
    this.#closed = true;
    this.#pieces = [];
    this.#pieceBytes = 0;
    this.#report();
  }

  #report(): void {
    const sink = this.#sink;
    this.#sink = undefined;
    if (this.#error === undefined) sink?.onClose();
    else sink?.onClose(this.#error);
  }
}
