// How a sender tells a queue from another definition.

/** The key of a queue's `QueueLink`. A spread copy of the definition keeps it. */
export const QUEUE: unique symbol = Symbol.for("pulsewire.queue");

export function isQueue(definition: unknown): boolean {
  return QUEUE in Object(definition);
}

/** Returns the `mergeWindowMs` of a queue, which is 0 by default, or `undefined` for another definition. */
export function windowMsOf(definition: unknown): number | undefined {
  const link: { readonly merging?: { readonly windowMs: number } } | undefined = Object(definition)[QUEUE];
  return link && (link.merging?.windowMs ?? 0);
}
