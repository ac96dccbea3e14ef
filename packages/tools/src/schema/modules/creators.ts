/**
 * Notes for each later topic definition which module's top-level code has created it. It watches `Object.freeze`, because
 * a module can import any number of copies and versions of the client, which all freeze their definitions.
 *
 * The process of a user's module gets only the text of this function, so it cannot use imports or other values of this file.
 */
export function watchCreators(): WeakMap<object, string | undefined> {
  const creators = new WeakMap<object, string | undefined>();

  function creator(): string | undefined {
    const { prepareStackTrace, stackTraceLimit } = Error;
    Error.stackTraceLimit = Number.POSITIVE_INFINITY;
    Error.prepareStackTrace = (_, calls) => calls.map((call) => call.getFileName() ?? "");
    const files = new Error().stack as unknown as string[];
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
    // The calls beyond Node's loader are those of the modules that have required this one.
    const loader = files.findIndex((file) => file.startsWith("node:internal/modules/"));
    return files.slice(0, loader < 0 ? undefined : loader).findLast((file) => !/^(node:|$)|\[eval\d*]$/.test(file));
  }

  Object.freeze = new Proxy(Object.freeze, {
    apply(freeze, _, [value]) {
      const kind: unknown = Object.getOwnPropertyDescriptor(Object(value), "kind")?.value;
      if (kind === "TopicDefinition" && !creators.has(value)) creators.set(value, creator());
      return freeze(value);
    },
  });
  return creators;
}
