import type { ClientRuntime, UnsettledMessage } from "@pulsewire/runtime";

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
