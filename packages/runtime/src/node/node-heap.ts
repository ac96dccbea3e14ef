/** The part of V8's limit that only holds new objects. */
const YOUNG_BYTES = 48 * 2 ** 20;

/** Returns how many more bytes fit into the heap, if a quarter of it stays free for other work. */
export function heapLeftBytes(): number {
  // Bun's heap has no limit.
  if (process.versions.bun !== undefined) return Number.POSITIVE_INFINITY;
  const { heap_size_limit: limit, used_heap_size: used } = process.getBuiltinModule("node:v8").getHeapStatistics();
  return 0.75 * limit - YOUNG_BYTES - used;
}
