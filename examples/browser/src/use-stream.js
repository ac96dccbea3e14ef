import { useEffect, useState } from "react";

/** Returns the latest value of a stream, and its error. Create the stream outside the component, or with `useMemo`. */
export function useStream(stream$, initial) {
  const [value, setValue] = useState(initial);
  const [error, setError] = useState();
  useEffect(() => {
    setError(undefined);
    const subscription = stream$.subscribe({ next: setValue, error: setError });
    return () => subscription.unsubscribe();
  }, [stream$]);
  return [value, error];
}
