import { readFileSync, writeFileSync } from "node:fs";
import { decodeText } from "@pulsewire/runtime";
import { CliParser } from "../cli-parser.ts";
import { printable } from "../printable.ts";
import { applyEnvironment } from "../standalone/apply-environment.ts";
import { UsageError } from "../usage-error.ts";
import type { CliCommand } from "./command.ts";

/** Names of settings whose values must stay out of a container's log. */
const SECRET = /password|secret|credential|param(eter)?s$|^basicAuthConf$/i;

/** Does the work of `bin/apply-config-from-env.py` in Pulsar's image. */
export const applyConfig: CliCommand = {
  usage: "apply-config <files>",
  summary: "write variables of the environment into configuration files",
  async run(args) {
    const command = new CliParser("pulsewire apply-config")
      .description("Replaces each setting of the files for which the environment has a variable with the same name.")
      .argument("<files...>", "the files to change")
      .option("--prefix <prefix>", "variables with this prefix win, and also add settings", "PULSAR_PREFIX_")
      .parse([...args], { from: "user" });
    for (const path of command.args) applyTo(path, command.opts<{ prefix: string }>().prefix);
    return 0;
  },
};

function applyTo(path: string, prefix: string): void {
  try {
    const before = decodeText(readFileSync(path));
    const { text, applied } = applyEnvironment(before, process.env, prefix);
    // Writes in place, because a file that is mounted into a container cannot be replaced.
    if (text !== before) writeFileSync(path, text);
    for (const { name, value } of applied) {
      console.log(printable(`[${path}] Applying config ${name} = ${SECRET.test(name) ? "********" : value}`));
    }
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const advice = code === "ENOENT" ? "Check the path" : "Make the file writable, or apply the settings to a copy";
    throw new UsageError(`Cannot apply the environment to ${path}: ${message}. ${advice}`);
  }
}
