// Executes the table of fields. The functions throw or reject with a `Refusal`.
import { type Command, type CommandConnect, CommandType } from "@pulsewire/protocol";
import { andThen } from "./and-then.ts";
import { PAGE_COMMANDS, PAGE_FIELDS, type Page, type Rule } from "./page-fields.ts";
import { forbidden } from "./refusal.ts";

type Fields = Record<string, unknown>;
type Row = readonly [field: string, rule: Rule<unknown, Fields>];

const ROWS = new Map(Object.entries(PAGE_FIELDS).map(([name, rules]) => [name, Object.entries(rules) as Row[]]));

/** Returns the command for the broker. */
export function confineCommand({ type, body }: Command, page: Page): Command | Promise<Command> {
  const message = PAGE_COMMANDS[type];
  if (message !== undefined) return andThen(confine(message, body, page), (own) => ({ type, body: own }) as Command);
  const [name] = Object.entries(CommandType).find(([, value]) => value === type) ?? [type];
  throw forbidden(`the command ${name}; topic patterns, transactions and stream consumers need a private connection`);
}

/** For the commands that can precede authentication. Their rules neither wait nor need to know the page. */
export function confineEarly(command: Command): Command {
  return confineCommand(command, undefined as never) as Command;
}

export function confineConnect(connect: CommandConnect): CommandConnect {
  return confine("CommandConnect", connect, undefined as never) as CommandConnect;
}

/** Returns a copy of a message with only what its rows let through. */
export function confine<M extends object>(name: string, message: M, page: Page): M | Promise<M> {
  return fill({}, ROWS.get(name) as Row[], message as Fields, page) as M | Promise<M>;
}

function fill(copy: Fields, rows: readonly Row[], message: Fields, page: Page): Fields | Promise<Fields> {
  for (const row of rows) {
    const [field, rule] = row;
    const value = apply(rule, message[field], message, page);
    if (value instanceof Promise) {
      const rest = rows.slice(rows.indexOf(row) + 1);
      return value.then((found) => fill(Object.assign(copy, { [field]: found }), rest, message, page));
    }
    if (value !== undefined) copy[field] = value;
  }
  return copy;
}

function apply({ of, refuse, replace }: Row[1], given: unknown, message: Fields, page: Page): unknown {
  const what = given !== undefined && refuse?.(given as never, message);
  if (what) throw forbidden(what);
  let value = given;
  if (of !== undefined && given !== undefined)
    value = Array.isArray(given) ? given.map((one) => confine(of, one, page)) : confine(of, given as Fields, page);
  return replace === undefined ? value : replace(value, page, message);
}
