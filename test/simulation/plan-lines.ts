/** Returns all options that a seed determined, one per line. */
export function planLines(plan: object): string[] {
  return [...linesOf(plan, "")];
}

function* linesOf(value: unknown, name: string): Iterable<string> {
  if (Array.isArray(value) && value.every((one) => typeof one !== "object")) yield `  ${name} = ${value.join(", ")}`;
  else if (typeof value === "object" && value !== null) {
    for (const [key, one] of Object.entries(value)) yield* linesOf(one, name === "" ? key : `${name}.${key}`);
  } else if (value !== undefined) yield `  ${name} = ${String(value)}`;
}

/** Returns the options of a flat plan in one line, without those that are off. */
export function optionsLine(plan: object): string {
  const given = Object.entries(plan).filter(([, value]) => value !== undefined && value !== false);
  return given.map(([name, value]) => `${name}=${Array.isArray(value) ? `[${[...new Set(value)]}]` : value}`).join(" ");
}
