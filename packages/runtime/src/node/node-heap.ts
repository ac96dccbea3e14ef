const MB = 2 ** 20;

/** The usual range of the part of V8's limit that only holds new objects. V8 chooses it by the machine's memory. */
const YOUNG_BYTES_MIN = 48 * MB;
const YOUNG_BYTES_MAX = 192 * MB;

/** Stays free in addition to a quarter of the heap. */
const RESERVED_BYTES = 12 * MB;

/** What a collection must leave free beyond the need, so that a nearly full heap is not collected again and again. */
const HEADROOM_BYTES = 16 * MB;

/**
 * Returns how many more bytes fit into the heap, if a quarter of it stays free for other work.
 * @param neededBytes If less seems to be left, garbage is collected first. A rejected input leaves the heap full of it.
 */
export function heapLeftBytes(neededBytes: number): number {
  // Bun's heap has no limit.
  if (process.versions.bun !== undefined) return Number.POSITIVE_INFINITY;
  const v8 = process.getBuiltinModule("node:v8");
  const measure = (): number => {
    const { heap_size_limit: limit, used_heap_size: used } = v8.getHeapStatistics();
    return 0.75 * (limit - youngBytes(limit)) - RESERVED_BYTES - used;
  };
  const leftBytes = measure();
  if (leftBytes > neededBytes) return leftBytes;
  v8.setFlagsFromString("--expose-gc");
  process.getBuiltinModule("node:vm").runInNewContext("globalThis.gc?.()");
  return measure() - HEADROOM_BYTES;
}

/**
 * Returns the part of the limit that only holds new objects. V8 does not report it, but it follows from the size that
 * was requested for the rest. Without such a request, V8 keeps it small beside the rest.
 */
function youngBytes(limitBytes: number): number {
  // Deno takes neither source of flags, and would ask for the permission to read a variable.
  if (process.versions.deno !== undefined) return YOUNG_BYTES_MIN;
  const flags = [process.env.NODE_OPTIONS, ...process.execArgv].join(" ");
  const oldMb =
    [...flags.matchAll(/--max[-_]old[-_]space[-_]size=([1-9]\d*)/g)].at(-1)?.[1] ??
    process.getBuiltinModule("node:worker_threads").resourceLimits.maxOldGenerationSizeMb;
  if (oldMb === undefined) return YOUNG_BYTES_MIN;
  // The bounds matter if the program has changed `NODE_OPTIONS` for its children.
  return Math.min(Math.max(limitBytes - Number(oldMb) * MB, YOUNG_BYTES_MIN), YOUNG_BYTES_MAX);
}
