import type { Connection } from "../../connection/connection.ts";
import type { ClientContext } from "../../context/client-context.ts";

/** Interval between two looks at the socket's queue, in ms. Browsers have no event for it. */
const CHECK_MS = 100;

/** Counts the bytes of rejected entries toward the memory limit, for as long as they can be in the socket's queue. */
export function countUntilSent({ memoryLimit, runtime }: ClientContext, connection: Connection, bytes: number): void {
  const end = connection.writtenBytes;
  const unsent = (): number => Math.max(0, Math.min(bytes, end - connection.sentBytes));
  let counted = unsent();
  if (counted === 0) return;
  memoryLimit.add(counted);
  const ticker = runtime.clock.setTicker(CHECK_MS, () => {
    const sent = counted - unsent();
    if (sent <= 0) return;
    counted -= sent;
    if (counted === 0) ticker.cancel();
    memoryLimit.release(sent);
  });
}
