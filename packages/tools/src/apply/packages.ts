/** Finds the package of a module, which decides what the module owns. */
import { realpathSync } from "node:fs";
import { dirname, relative, sep } from "node:path";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { nearestFile } from "../files/nearest-file.ts";
import { readUserFile } from "../files/user-file.ts";

/** Returns the path of the nearest `package.json`. Node follows links to modules, so this does too. */
export function packageOf(file: string): string | undefined {
  return nearestFile(realpathSync(file), "package.json");
}

/** Returns a name such as `@shop/billing:src/topics.ts`, or `undefined` if the module's package has no name. */
export function ownerNameOf(file: string): string | undefined {
  const manifest = packageOf(file);
  if (manifest === undefined) return undefined;
  const text = readUserFile("package.json", manifest);
  let name: unknown;
  try {
    name = JSON.parse(text)?.name;
  } catch (cause) {
    throw new UsageError(`${manifest} is not valid JSON: ${(cause as Error).message}`, { cause });
  }
  if (typeof name !== "string" || name === "") return undefined;
  return `${name}:${relative(dirname(manifest), realpathSync(file)).replaceAll(sep, "/")}`;
}
