/** Returns the free memory in bytes. Collects garbage first if less than `neededBytes` seems to be left. */
export type HeapMeter = (neededBytes: number) => number;

/** A seed that needs less than this is never rejected. It fits into the part of the heap that is kept free. */
export const UNCHECKED_BYTES: number = 2 ** 21;

/** Throws a `SeedError` unless the heap has room for this many more bytes. */
export type CheckHeap = (bytes: number) => void;

/** The largest number of lines or nodes between two checks of the heap. */
export const CHECK_INTERVAL = 4096;

/** Size from which a value is compared with the free heap. */
export const LARGE_BYTES: number = 2 ** 20;

export const UNLIMITED_HEAP: HeapMeter = () => Number.POSITIVE_INFINITY;

export async function loadHeapMeter(): Promise<HeapMeter> {
  // A browser has no such module, and cannot measure its heap.
  const node = await import("@pulsewire/runtime/node").catch(() => undefined);
  return node?.heapLeftBytes ?? UNLIMITED_HEAP;
}
