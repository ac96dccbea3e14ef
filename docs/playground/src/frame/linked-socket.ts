import type { Channel, ClusterLink } from "../cluster-link.ts";

/**
 * The part of a WebSocket that the client uses, connected to the cluster of the page. It copies all data, because the
 * page and its frame each have their own `ArrayBuffer` class, and because both sides reuse their buffers.
 */
export class LinkedSocket {
  onopen: (() => void) | null = null;
  onmessage: ((event: { data: ArrayBuffer }) => void) | null = null;
  onclose: ((event: { wasClean: boolean; code: number }) => void) | null = null;
  #channel: Channel | undefined;
  readonly #ended = new AbortController();

  constructor(cluster: ClusterLink) {
    // The cluster outlives a console that reloads.
    addEventListener("pagehide", () => this.close(), { signal: this.#ended.signal });
    cluster.connect().then(
      (channel) => this.#open(channel),
      () => this.#end(false),
    );
  }

  send(data: Uint8Array): void {
    this.#channel?.write(new (parent as typeof window).Uint8Array(data));
  }

  close(): void {
    this.#channel?.close();
    this.#end(true);
  }

  #open(channel: Channel): void {
    this.#channel = channel;
    if (this.#ended.signal.aborted) {
      channel.close();
      return;
    }
    channel.setSink({
      onData: (chunk) => this.onmessage?.({ data: new Uint8Array(chunk).buffer }),
      onDrain: () => undefined,
      onClose: (error) => this.#end(error === undefined),
    });
    this.onopen?.();
  }

  #end(wasClean: boolean): void {
    if (this.#ended.signal.aborted) return;
    this.#ended.abort();
    queueMicrotask(() => this.onclose?.({ wasClean, code: wasClean ? 1000 : 1006 }));
  }
}
