/**
 * Loads code for its first use. Calls return promises until it is loaded, and bytes afterwards. After a failure, the next
 * call loads it again, because a page may have been offline.
 */
export function onDemand<Arguments extends unknown[]>(
  load: () => Promise<(...all: Arguments) => Uint8Array>,
  errorOf: (cause: unknown) => Error,
): (...all: Arguments) => Uint8Array | Promise<Uint8Array> {
  let loaded: ((...all: Arguments) => Uint8Array) | undefined;
  let loading: Promise<(...all: Arguments) => Uint8Array> | undefined;
  return (...all) => {
    if (loaded !== undefined) return loaded(...all);
    loading ??= load().then(
      (code) => (loaded = code),
      (cause) => {
        loading = undefined;
        throw errorOf(cause);
      },
    );
    return loading.then((code) => code(...all));
  };
}
