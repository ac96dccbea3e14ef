import { nearestName } from "@pulsewire/runtime";
import type { CliCommand } from "../command.ts";
import { UsageError } from "../usage-error.ts";
import { admin } from "./admin.ts";
import { applyConfig } from "./apply-config.ts";
import { backup } from "./backup.ts";
import { capacity } from "./capacity.ts";
import { deadLetters } from "./dead-letters.ts";
import { decommission } from "./decommission.ts";
import { explain } from "./explain.ts";
import { gateway } from "./gateway.ts";
import { health } from "./health.ts";
import { lab } from "./lab.ts";
import { move } from "./move.ts";
import { restore } from "./restore.ts";
import { schema } from "./schema.ts";
import { send } from "./send.ts";
import { standalone } from "./standalone.ts";
import { tail } from "./tail.ts";
import { token, tokens } from "./token.ts";

const COMMANDS: Readonly<Record<string, CliCommand>> = {
  ...{ send, tail },
  ...{ admin, schema, health, explain, lab, capacity, gateway, move, backup, restore, decommission, token },
  ...{ tokens, standalone, "apply-config": applyConfig, "dead-letters": deadLetters },
};

/** Returns the command that the first argument names, or `undefined` if it is an option. Throws a `UsageError`. */
export function commandOf([name]: readonly string[]): CliCommand | undefined {
  if (name === undefined || name.startsWith("-")) return undefined;
  if (Object.hasOwn(COMMANDS, name)) return COMMANDS[name];
  const nearest = nearestName(name, Object.keys(COMMANDS));
  const advice = nearest === undefined ? "`pulsewire --help` lists the commands" : `Did you mean ${nearest}?`;
  throw new UsageError(`Unknown command ${JSON.stringify(name)}. ${advice}`);
}

/** Describes all commands in `pulsewire --help`. */
export function commandsHelp(): string {
  const width = Math.max(...Object.values(COMMANDS).map(({ usage }) => usage.length));
  const lines = Object.values(COMMANDS).map(({ usage, summary }) => `  ${usage.padEnd(width)}  ${summary}`);
  return `Commands:\n${lines.join("\n")}\n\n\`pulsewire <command> --help\` describes a command.`;
}
