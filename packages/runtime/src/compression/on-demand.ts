export type Code<Arguments extends unknown[]> = (...all: Arguments) => Uint8Array | Promise<Uint8Array>;

/**
 * Loads code for its first use. Calls return promises until it is loaded, and its own results afterwards. After a failure, the next
 * call loads it again, because a page may have been offline.
 */
export function onDemand<Arguments extends unknown[]>(
  load: () => Promise<Code<Arguments>>,
  errorOf: (cause: unknown) => Error,
): Code<Arguments> {
  let loaded: Code<Arguments> | undefined;
  let loading: Promise<Code<Arguments>> | undefined;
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
