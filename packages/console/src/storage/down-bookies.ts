// The playground has no control API, so its build replaces this file.
import { useControl } from "../cluster/access/control.ts";

/** Returns the bookies that do not run. Only Pulsewire's server says this. */
export function useDownBookies(): ReadonlySet<string> {
  return new Set(useControl(2000).data?.stoppedBookies);
}
