import { shellQuoted } from "@pulsewire/workbench/shell-quoted";

/** Returns the arguments of `pulsewire admin`. The name comes last, where it cannot be taken for an option. */
export function adminCommand(group: string, action: string, name: string, ...options: readonly string[]): string[] {
  return ["admin", group, action, ...options, ...(name.startsWith("-") ? ["--"] : []), name];
}

/** Returns a command line for the cluster at an address. It contains no credentials. */
export function commandLine([name = "", ...rest]: readonly string[], adminUrl: string): string {
  const address = ["--admin-url", adminUrl];
  const at = name === "admin" ? 0 : rest.includes("--") ? rest.indexOf("--") : rest.length;
  return ["pulsewire", name, ...rest.slice(0, at), ...address, ...rest.slice(at)].map(shellQuoted).join(" ");
}
