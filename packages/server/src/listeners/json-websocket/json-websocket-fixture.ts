import { PulsarAdmin } from "@pulsewire/client/admin";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { type ClientOptions, WebSocket } from "ws";
import { createTestRuntime, type TestRuntime } from "../../broker/connection/protocol-client-fixture.ts";
import { type RunningCluster, startRunningCluster } from "../../cluster/running-cluster.ts";

/** A cluster with real ports, whose clock tests can move ahead. */
export class JsonFixture implements AsyncDisposable {
  readonly runtime: TestRuntime;
  readonly cluster: RunningCluster;
  readonly #sockets: JsonSocket[] = [];

  private constructor(runtime: TestRuntime, cluster: RunningCluster) {
    this.runtime = runtime;
    this.cluster = cluster;
  }

  static async start(settings: Record<string, unknown> = {}, brokers = 1): Promise<JsonFixture> {
    const runtime = { ...createTestRuntime(), network: createNodeRuntime().network };
    return new JsonFixture(runtime, await startRunningCluster({ runtime, settings, brokers }));
  }

  get admin(): PulsarAdmin {
    return new PulsarAdmin({ serviceUrl: this.cluster.adminUrl });
  }

  /** Opens a WebSocket at `/ws/v2/<path>`, or at an absolute path. Rejects with the status and body of a rejected upgrade. */
  async open(path: string, options?: ClientOptions): Promise<JsonSocket> {
    const url = new URL(path, `${this.cluster.adminUrl.replace("http", "ws")}/ws/v2/`);
    const socket = await JsonSocket.open(new WebSocket(url, options));
    this.#sockets.push(socket);
    return socket;
  }

  /** Returns the status and body of a rejected upgrade. */
  async refusal(path: string, options?: ClientOptions): Promise<string> {
    return this.open(path, options).then(
      () => "opened",
      (error: Error) => error.message,
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const socket of this.#sockets) socket.close();
    await this.cluster.close();
  }
}

/** Sends and receives JSON. */
export class JsonSocket {
  readonly #socket: WebSocket;
  readonly #received: unknown[] = [];
  #wake: () => void = () => undefined;
  /** The status of the close frame. Undefined while the WebSocket is open. */
  closed: { code: number; reason: string } | undefined;

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.on("message", (data) => {
      this.#received.push(JSON.parse(String(data)));
      this.#wake();
    });
    socket.on("close", (code, reason) => {
      this.closed = { code, reason: String(reason) };
      this.#wake();
    });
  }

  static open(socket: WebSocket): Promise<JsonSocket> {
    const opened = new JsonSocket(socket);
    return new Promise((resolve, reject) => {
      socket.on("open", () => resolve(opened));
      socket.on("error", reject);
      socket.on("unexpected-response", (_request, answer) => {
        let body = "";
        answer.on("data", (chunk) => {
          body += String(chunk);
        });
        answer.on("end", () => reject(new Error(`${answer.statusCode} ${body}`)));
      });
    });
  }

  send(message: unknown): void {
    this.#socket.send(typeof message === "string" ? message : JSON.stringify(message));
  }

  /** Returns the next message. Rejects if the WebSocket closes first. */
  async next(): Promise<Record<string, unknown>> {
    while (this.#received.length === 0) {
      if (this.closed !== undefined) throw new Error(`closed with ${JSON.stringify(this.closed)}`);
      await this.#event();
    }
    return this.#received.shift() as Record<string, unknown>;
  }

  async whenClosed(): Promise<{ code: number; reason: string }> {
    while (this.closed === undefined) await this.#event();
    return this.closed;
  }

  /** Resolves when the server has sent a ping. */
  whenPinged(): Promise<void> {
    return new Promise((resolve) => this.#socket.once("ping", () => resolve()));
  }

  /** Resolves when the server has handled the earlier messages of a consumer. Rejects if it delivers one first. */
  async whenHandled(): Promise<void> {
    this.send({ type: "isEndOfTopic" });
    const answer = await this.next();
    if (!("endOfTopic" in answer)) throw new Error(`unexpected message ${JSON.stringify(answer)}`);
  }

  get pending(): number {
    return this.#received.length;
  }

  close(): void {
    this.#socket.terminate();
  }

  #event(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
    });
  }
}
