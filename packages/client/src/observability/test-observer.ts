import type { AckObserver, ClientObserver, ClientRuntime, ObservedConsumer } from "@pulsewire/runtime";

type ObservedClient = Parameters<NonNullable<ClientRuntime["observeClient"]>>[0];

/** Shows a client to the test kit. Outside a test, it has no effect. */
export interface TestObserver {
  /** Sees the application's calls. Only set in a run of `explore`. */
  readonly calls: ClientObserver | undefined;
  /** Shows a consumer or reader until the result is called. */
  observeConsumer(consumer: ObservedConsumer, subscription: string): () => void;
  /** Sees a call of a handler begin. */
  readonly onCall: ClientRuntime["observeCall"];
  /** Returns the observer of a consumer's acknowledgements, if the client has the runtime of a test cluster. */
  observeAcks(isWaiting: () => boolean): AckObserver | undefined;
  /** Returns whether a message begins a new batch although the open one has room. */
  splitsBatch(topic: string, payload: Uint8Array): boolean | undefined;
}

/**
 * Returns the observer of a new client. It reads the runtime's members for tests at each use if `pageRuntime` has them,
 * because those follow the latest cluster.
 */
export function observeClient(runtime: ClientRuntime, client: ObservedClient): TestObserver {
  const calls = runtime.observeCalls?.(client);
  runtime.observeClient?.(client);
  return {
    calls,
    onCall: runtime.observeCall,
    observeConsumer(consumer, subscription) {
      const ends = [
        runtime.observeWork?.([consumer]),
        runtime.observeUnsettled?.(consumer.listUnsettled, subscription),
      ];
      runtime.consumers?.add(consumer);
      return () => {
        for (const end of ends) end?.();
        runtime.consumers?.delete(consumer);
      };
    },
    observeAcks: (isWaiting) => runtime.observeAcks?.(isWaiting),
    splitsBatch: (topic, payload) => runtime.splitsBatch?.(topic, payload),
  };
}
