/** Replaces the short flags of Pulsar's tools that have several letters, such as `-nfw`. Commander allows only one. */
export function withLongFlags(args: readonly string[], longFlags: Readonly<Record<string, string>>): string[] {
  return args.map((argument) => argument.replace(/^-[a-z]{2,}(?==|$)/, (flag) => longFlags[flag] ?? flag));
}
