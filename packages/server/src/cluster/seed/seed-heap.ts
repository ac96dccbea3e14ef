/** Returns the free memory in bytes. Collects garbage first if less than `neededBytes` seems to be left. */
export type HeapMeter = (neededBytes: number) => number;

/** A seed that needs less than this is never rejected. It fits into the part of the heap that is kept free. */
export const UNCHECKED_BYTES: number = 2 ** 21;

export const UNLIMITED_HEAP: HeapMeter = () => Number.POSITIVE_INFINITY;

export async function loadHeapMeter(): Promise<HeapMeter> {
  // A browser has no such module, and cannot measure its heap.
  const node = await import("@pulsewire/runtime/node").catch(() => undefined);
  return node?.heapLeftBytes ?? UNLIMITED_HEAP;
}
