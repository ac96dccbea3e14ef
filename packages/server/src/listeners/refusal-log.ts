const REASONS_MAX = 20;

/** Returns a function that logs once why an origin or a host name is refused, because a browser hides the answer from its page. */
export function refusalLog(log: (text: string) => void): (reason: string) => void {
  const logged = new Set<string>();
  return (reason) => {
    if (logged.size >= REASONS_MAX || logged.has(reason)) return;
    logged.add(reason);
    log(reason);
  };
}
