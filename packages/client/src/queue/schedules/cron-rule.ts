import { Cron } from "croner";
import { reasonOf } from "../../errors/errors.ts";
import { describe } from "../../options/check-options.ts";
import type { Rule } from "./schedule-options.ts";

/** Returns the rule of a cron expression. Throws an error that says what is wrong with the expression or the zone. */
export function cronRule(expression: string, timeZone: string): Rule {
  checkZone(timeZone);
  const fields = expression.trim().replaceAll(/\s+/g, " ");
  const cron = parse(fields, timeZone);
  const next = (after: number): number => cron.nextRun(new Date(after))?.getTime() ?? Number.POSITIVE_INFINITY;
  if (!Number.isFinite(next(0))) throw new Error(`cron ${describe(expression)} matches no date`);
  return { text: `${fields} ${timeZone}`.toLowerCase(), next };
}

function parse(fields: string, timeZone: string): Cron {
  const problem = `cron ${describe(fields)} is no expression such as "0 3 * * *"`;
  // Croner takes a text with a colon for a single date.
  if (fields.includes(":")) throw new Error(problem);
  try {
    // Without `sloppyRanges`, croner rejects the common `0/5`.
    return new Cron(fields, { timezone: timeZone, sloppyRanges: true });
  } catch (cause) {
    throw new Error(`${problem}: ${reasonOf(cause).replace(/^CronPattern: /, "")}`, { cause });
  }
}

function checkZone(timeZone: string): void {
  const advice = 'use a name such as "Europe/Berlin"';
  // The platform takes BST for Bangladesh, and EST for a zone without daylight saving time.
  if (/^(?!UTC|GMT)[a-z]{2,3}T$/i.test(timeZone)) {
    throw new Error(`timeZone ${describe(timeZone)} is an abbreviation, which can mean several zones; ${advice}`);
  }
  try {
    new Intl.DateTimeFormat("en", { timeZone });
  } catch (cause) {
    throw new Error(`timeZone ${describe(timeZone)} is unknown; ${advice}`, { cause });
  }
}
