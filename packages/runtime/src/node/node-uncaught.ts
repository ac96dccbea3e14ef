/** All observers share one listener, because the process warns about more than ten. */
const observers = new Set<() => void>();

function notify(): void {
  for (const observer of observers) observer();
}

/** See `ClientRuntime.observeUncaught`. Unlike a listener of `uncaughtException`, a monitor still lets the process crash. */
export function observeUncaught(onUncaught: () => void): () => void {
  if (observers.size === 0) process.on("uncaughtExceptionMonitor", notify);
  observers.add(onUncaught);
  return () => {
    if (observers.delete(onUncaught) && observers.size === 0) process.off("uncaughtExceptionMonitor", notify);
  };
}
