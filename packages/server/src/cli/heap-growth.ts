import { getHeapSpaceStatistics, setFlagsFromString } from "node:v8";

const FLAG = "--heap-growing-percent";
/** The highest growth that V8 would choose itself. */
const SMALL_HEAP_PERCENT = 300;
/** Lets V8 choose the growth. */
const AUTOMATIC = 0;
const SMALL_HEAP_BYTES = 48 * 1024 * 1024;
const CHECK_MS = 1000;
/** Time after which `tuneHeapGrowth` first changes the flag. */
export const FIRST_TUNING_MS: number = CHECK_MS;

/**
 * Makes full garbage collections less frequent while the heap is small. V8 counts buffers as growth of the heap, so it
 * would collect a small heap after every few megabytes of messages. This affects the whole process, so only the command
 * line calls it. Does nothing if the user has set the flag, or if the platform is not Node.
 */
export function tuneHeapGrowth(): void {
  const isSet = process.execArgv.some((argument) => argument.replaceAll("_", "-").startsWith(FLAG));
  if (isSet || "bun" in process.versions || "deno" in process.versions) return;
  let current = AUTOMATIC;
  // Wait before the first change, because Node loads its own modules more slowly once a flag has changed.
  setInterval(() => {
    const percent = oldBytes() < SMALL_HEAP_BYTES ? SMALL_HEAP_PERCENT : AUTOMATIC;
    if (percent !== current) setFlagsFromString(`${FLAG}=${percent}`);
    current = percent;
  }, CHECK_MS).unref();
}

/** Returns the size of the objects that only a full collection can free. */
function oldBytes(): number {
  const spaces = getHeapSpaceStatistics().filter(({ space_name }) => !space_name.startsWith("new_"));
  return spaces.reduce((sum, { space_used_size }) => sum + space_used_size, 0);
}
