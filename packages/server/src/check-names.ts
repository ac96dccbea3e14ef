import { nearestName } from "@pulsewire/runtime";

/**
 * Throws a `TypeError` if an option does not exist. Otherwise a misspelt option would have no effect.
 * @param hidden Names of accepted options that error messages do not suggest. Default: none.
 */
export function checkNames(
  what: string,
  options: unknown,
  names: readonly string[],
  hidden: readonly string[] = [],
): void {
  if (typeof options !== "object" || options === null || Array.isArray(options)) {
    throw new TypeError(
      `${what} expects an object with the options ${names.join(", ")}, not ${JSON.stringify(options)}`,
    );
  }
  for (const name of Object.keys(options)) {
    if (names.includes(name) || hidden.includes(name)) continue;
    throw new TypeError(`${what} has no option ${JSON.stringify(name)}; ${suggestion(name, names)}`);
  }
}

function suggestion(name: string, names: readonly string[]): string {
  if (names.length === 0) return "it takes none";
  const nearest = nearestName(name, names);
  return nearest === undefined ? `the options are ${names.join(", ")}` : `did you mean ${nearest}?`;
}
