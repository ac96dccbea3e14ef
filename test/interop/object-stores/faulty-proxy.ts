import { createServer, type IncomingMessage, request, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";

/** A response that the proxy sends instead of the storage. */
export interface Answer {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/**
 * `cut` closes the connection without passing the request on, `cutBody` closes it after the first byte of the response's
 * body, and `silence` never answers.
 */
export type Fault = Answer | "cut" | "cutBody" | "silence";

/** Passes requests to a storage on loopback, and lets a test answer some of them itself. */
export class FaultyProxy implements AsyncDisposable {
  /** Returns the fault of a request, or undefined to pass it on. */
  faultOf: (request: IncomingMessage) => Fault | undefined = () => undefined;
  readonly #server: Server = createServer((incoming, response) => this.#answer(incoming, response));
  readonly #storage: URL;

  private constructor(endpoint: string) {
    this.#storage = new URL(endpoint);
  }

  static async start(endpoint: string): Promise<FaultyProxy> {
    const proxy = new FaultyProxy(endpoint);
    await new Promise<void>((resolve) => proxy.#server.listen(0, "127.0.0.1", resolve));
    return proxy;
  }

  get endpoint(): string {
    return `${this.#origin}${this.#storage.pathname.replace(/\/$/, "")}`;
  }

  /** Applies a fault to the next requests that match. Returns a function that counts how often it was applied. */
  failNext(times: number, fault: Fault, matches: (request: IncomingMessage) => boolean = () => true): () => number {
    let failed = 0;
    this.faultOf = (incoming) => {
      if (failed === times || !matches(incoming)) return undefined;
      failed++;
      return fault;
    };
    return () => failed;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  get #origin(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  #answer(incoming: IncomingMessage, response: ServerResponse): void {
    const fault = this.faultOf(incoming);
    if (fault === "cut") incoming.socket.destroy();
    else if (fault === "silence") incoming.resume();
    else if (fault === undefined || fault === "cutBody") this.#passOn(incoming, response, fault === "cutBody");
    else incoming.resume().once("end", () => response.writeHead(fault.status, fault.headers).end(fault.body));
  }

  #passOn(incoming: IncomingMessage, response: ServerResponse, cutsBody: boolean): void {
    const { method, url: path, headers } = incoming;
    const outgoing = request({ host: "127.0.0.1", port: this.#storage.port, method, path, headers, agent: false });
    outgoing.once("response", (answer) => {
      // An upload to Google continues at this address.
      const location = answer.headers.location?.replace(/^http:\/\/[^/]+/, this.#origin);
      response.writeHead(answer.statusCode as number, { ...answer.headers, ...(location && { location }) });
      if (!cutsBody) answer.pipe(response);
      else answer.once("data", (chunk: Buffer) => response.write(chunk.subarray(0, 1), () => incoming.socket.end()));
    });
    incoming.pipe(outgoing.on("error", () => response.destroy()));
  }
}
