// Shows clients and consumers to test clusters, through the optional members of the runtime.
import type { ClientObserver, ClientRuntime, UnsettledMessage } from "@pulsewire/runtime";

type ObservedClient = Parameters<NonNullable<ClientRuntime["observeClient"]>>[0];

/** Shows a new client to `explore`, and returns the observer of its calls. Returns `undefined` outside `explore`. */
export function observeClient(runtime: ClientRuntime, client: ObservedClient): ClientObserver | undefined {
  const observer = runtime.observeCalls?.(client);
  runtime.observeClient?.(client);
  return observer;
}

/** What a test cluster asks a consumer or reader. */
interface ObservedConsumer {
  readonly subscription: string;
  isBusy(withOperators?: boolean): boolean;
  listUnsettled(): UnsettledMessage[];
}

/** Shows a consumer to a test cluster, if there is one. Calling the result ends the observation. */
export function observeConsumer(
  runtime: ClientRuntime,
  { subscription, isBusy, listUnsettled }: ObservedConsumer,
): () => void {
  const listed = { handlers: { isBusy }, listUnsettled };
  const ends = [runtime.observeWork?.(isBusy), runtime.observeUnsettled?.(listUnsettled, subscription)];
  runtime.consumers?.add(listed);
  return () => {
    for (const end of ends) end?.();
    runtime.consumers?.delete(listed);
  };
}
