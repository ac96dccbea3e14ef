/**
 * Signals that stop the cluster. Windows sends SIGBREAK for Ctrl-Break, and SIGHUP when the user closes the console. On
 * other systems, SIGHUP keeps its default effect, so that `nohup` works.
 */
const SIGNALS =
  process.platform === "win32" ? (["SIGINT", "SIGBREAK", "SIGHUP"] as const) : (["SIGINT", "SIGTERM"] as const);

/** Waits for the first signal. A second signal ends the process immediately. */
export function awaitSignal(): { received: Promise<void>; ignore(): void } {
  const received = Promise.withResolvers<void>();
  let asked = false;
  const onSignal = (): void => {
    if (asked) process.exit(130);
    asked = true;
    received.resolve();
  };
  for (const signal of SIGNALS) process.on(signal, onSignal);
  return {
    received: received.promise,
    ignore: () => {
      for (const signal of SIGNALS) process.off(signal, onSignal);
    },
  };
}
