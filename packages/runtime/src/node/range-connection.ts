import { connect as connectTcp, isIP, type Socket } from "node:net";
import { loadTls } from "./node-libraries.cjs";

/** Room for the head of a response, and for the first bytes of the body that arrive with it. */
const HEAD_BYTES = 16 * 1024;
const HEAD_END = "\r\n\r\n";
const CONNECT_TIMEOUT_MS = 5000;
/** Maximum time without a byte, and without a request. */
const SILENCE_MAX_MS = 30_000;

/** A GET request for a part of a resource. */
export interface RangeRequest {
  /** Scheme, host and port, such as `https://bucket.example:443`. */
  readonly origin: string;
  /** The path with its query. */
  readonly path: string;
  /** All headers, also `Host` and `Range`. */
  readonly headers: Readonly<Record<string, string>>;
  /** Length of the requested part. */
  readonly lengthMax: number;
}

interface Pending {
  readonly lengthMax: number;
  resolve(body: Uint8Array | undefined): void;
  reject(error: Error): void;
}

/**
 * An HTTP connection that reads each body into a buffer of its length. The system writes the bytes there directly,
 * while a stream of Node.js allocates a buffer for every 64 KiB, which then have to be joined.
 */
export class RangeConnection {
  readonly origin: string;
  readonly #socket: Socket;
  readonly #head: Buffer = Buffer.allocUnsafeSlow(HEAD_BYTES);
  #pending: Pending | undefined;
  /** The body of the current response. Undefined until its head is complete. */
  #body: Buffer | undefined;
  /** Number of received bytes in the body, or otherwise in the head. */
  #received = 0;
  /** Whether the server closes the connection after the current response. */
  #isLast = false;

  /** @param onClosed Called once after the connection has ended. */
  constructor(origin: string, onClosed: () => void) {
    this.origin = origin;
    const onread = { buffer: () => this.#free(), callback: (count: number) => this.#onRead(count) };
    const { protocol, hostname, port } = new URL(origin);
    const host = hostname.replace(/^\[|\]$/g, "");
    const address = { host, port: Number(port) || (protocol === "https:" ? 443 : 80), onread };
    // TLS does not allow addresses as server names.
    const tls = isIP(host) === 0 ? { servername: host } : {};
    this.#socket = protocol === "https:" ? loadTls().connect({ ...address, ...tls }) : connectTcp(address);
    this.#socket.setNoDelay(true);
    this.#socket.setTimeout(CONNECT_TIMEOUT_MS, () => this.#onTimeout());
    this.#socket.once("connect", () => this.#socket.setTimeout(SILENCE_MAX_MS));
    // Clients repeat a request after this code. A server can close an idle connection just before the next request.
    let reason: Error = Object.assign(new Error(`${origin} closed the connection before the response was complete`), {
      code: "ECONNRESET",
    });
    this.#socket.once("error", (error) => {
      reason = error;
    });
    this.#socket.once("close", () => {
      onClosed();
      this.#pending?.reject(reason);
    });
  }

  get isIdle(): boolean {
    return this.#pending === undefined && this.#socket.writable;
  }

  /**
   * Sends a request. Returns `undefined` and closes the connection if the response is not the requested part with its
   * length. Rejects with the system error if the connection fails.
   */
  get({ path, headers, lengthMax }: RangeRequest): Promise<Uint8Array | undefined> {
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
    return new Promise((resolve, reject) => {
      this.#pending = { lengthMax, resolve, reject };
      this.#socket.write(`GET ${path} HTTP/1.1\r\n${lines.join("")}\r\n`, "latin1");
    });
  }

  close(): void {
    this.#socket.destroy();
  }

  /** Returns where the system writes the next bytes. */
  #free(): Uint8Array {
    return (this.#body ?? this.#head).subarray(this.#received);
  }

  #onRead(count: number): boolean {
    this.#received += count;
    if (this.#pending === undefined) this.close();
    else if (this.#body !== undefined || this.#readHead(this.#pending)) this.#endIfComplete(this.#pending);
    return true;
  }

  /** Starts the body if the head is complete. Returns false if it is not, or if the response is not supported. */
  #readHead(pending: Pending): boolean {
    const received = this.#head.subarray(0, this.#received);
    const end = received.indexOf(HEAD_END);
    if (end < 0 && this.#received < HEAD_BYTES) return false;
    const head = received.toString("latin1", 0, Math.max(0, end));
    const length = lengthOfPart(head);
    const first = received.subarray(end + HEAD_END.length);
    if (length === undefined || length > pending.lengthMax || first.length > length) {
      this.#pending = undefined;
      this.close();
      pending.resolve(undefined);
      return false;
    }
    this.#isLast = /^connection: *close/im.test(head);
    this.#body = Buffer.allocUnsafeSlow(length);
    this.#received = first.copy(this.#body);
    return true;
  }

  #endIfComplete({ resolve }: Pending): void {
    const body = this.#body;
    if (body === undefined || this.#received < body.length) return;
    this.#pending = undefined;
    this.#body = undefined;
    this.#received = 0;
    if (this.#isLast) this.close();
    resolve(body);
  }

  #onTimeout(): void {
    const error = new Error(`${this.origin} did not respond in time`);
    error.name = "TimeoutError";
    this.#socket.destroy(error);
  }
}

/** Returns the length of the body of a response with a part of a resource. Returns `undefined` for all others. */
function lengthOfPart(head: string): number | undefined {
  if (!/^HTTP\/1\.1 206 /.test(head) || /^(transfer-encoding|content-encoding):/im.test(head)) return undefined;
  const length = /^content-length: *(\d+) *$/im.exec(head)?.[1];
  return length === undefined ? undefined : Number(length);
}
