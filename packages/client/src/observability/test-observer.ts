import type { AckObserver, ClientObserver, ClientRuntime, UnsettledMessage } from "@pulsewire/runtime";

type ObservedClient = Parameters<NonNullable<ClientRuntime["observeClient"]>>[0];

/** What a test cluster asks a consumer or reader. */
interface ObservedConsumer {
  readonly subscription: string;
  isBusy(withOperators?: boolean): boolean;
  listUnsettled(): UnsettledMessage[];
}

/** Shows a client to the test kit. Outside a test, it has no effect. */
export interface TestObserver {
  /** Sees the application's calls. Only set in a run of `explore`. */
  readonly calls: ClientObserver | undefined;
  /** Shows a consumer or reader until the result is called. */
  observeConsumer(consumer: ObservedConsumer): () => void;
  /** Returns the observer of a consumer's acknowledgements, if the client has the runtime of a test cluster. */
  observeAcks(isWaiting: () => boolean): AckObserver | undefined;
  /** Returns whether a message begins a new batch although the open one has room. */
  splitsBatch(topic: string, payload: Uint8Array): boolean | undefined;
}

/**
 * Returns the observer of a new client. This is the only code of the client that uses the runtime's members for tests.
 * It reads them at each use, because those of `pageRuntime` follow the latest cluster.
 */
export function observeClient(runtime: ClientRuntime, client: ObservedClient): TestObserver {
  const calls = runtime.observeCalls?.(client);
  runtime.observeClient?.(client);
  return {
    calls,
    observeConsumer({ subscription, isBusy, listUnsettled }) {
      const listed = { handlers: { isBusy }, listUnsettled };
      const ends = [runtime.observeWork?.(isBusy), runtime.observeUnsettled?.(listUnsettled, subscription)];
      runtime.consumers?.add(listed);
      return () => {
        for (const end of ends) end?.();
        runtime.consumers?.delete(listed);
      };
    },
    observeAcks: (isWaiting) => runtime.observeAcks?.(isWaiting),
    splitsBatch: (topic, payload) => runtime.splitsBatch?.(topic, payload),
  };
}
