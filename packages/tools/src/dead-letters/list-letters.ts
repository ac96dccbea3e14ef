import { formatCount } from "@pulsewire/runtime/units";
import type { Letter } from "@pulsewire/workbench/letters/letter";
import { type CauseGroup, Causes, shortErrorOf } from "@pulsewire/workbench/messages/letter-reason";
import { LineWriter } from "@pulsewire/workbench/messages/line-writer";
import { textOf } from "@pulsewire/workbench/messages/seen-message";
import { formatJson } from "../terminal/json.ts";
import { type Column, formatTable } from "../terminal/table.ts";

/** Number of letters in a table, unless `--count` is given. */
export const ROWS_MAX = 100;

export interface Row {
  readonly id: string;
  readonly failed: string;
  readonly key: string;
  readonly value: string;
  readonly error: string | undefined;
}

const COLUMNS: readonly Column<Row>[] = [
  { title: "ID", text: ({ id }) => id },
  { title: "FAILED", text: ({ failed }) => failed },
  { title: "KEY", text: ({ key }) => key },
  { title: "VALUE", text: ({ value }) => value },
];

const ERROR: Column<Row> = { title: "ERROR", text: ({ error = "" }) => error };

/** @param counted What the numbers count. */
export function causeTable(groups: readonly CauseGroup[], counted: "letters" | "jobs"): string {
  const columns: Column<CauseGroup>[] = [
    { title: counted.toUpperCase(), align: "right", text: ({ letters }) => formatCount(letters) },
    { title: "CAUSE", text: ({ cause }) => cause ?? "(no reason given)" },
  ];
  return formatTable(columns, groups);
}

/** Copies the start of a text, so that the row does not keep the whole payload in memory. */
const cut = (text: string, length: number): string =>
  [...text.slice(0, length), text.length > length ? "…" : ""].join("");

export function rowOf(letter: Letter): Row {
  const { id, publishTime, key = "", content } = letter;
  const value =
    content.kind === "encrypted" ? "(encrypted)" : content.kind === "nothing" ? "(no value)" : textOf(letter);
  const failed = `${new Date(publishTime).toISOString().slice(0, 19)}Z`;
  const error = shortErrorOf(letter);
  return { id, failed, key: cut(key, 24), value: cut(value, 60), error: error && cut(error, 160) };
}

/** Reads all letters, and returns their number and a table of the first ones. */
export async function tableOf(letters: AsyncIterable<Letter>, most: number): Promise<{ total: number; table: string }> {
  const rows: Row[] = [];
  let total = 0;
  for await (const letter of letters) if (total++ < most) rows.push(rowOf(letter));
  const columns = rows.some(({ error }) => error !== undefined) ? [...COLUMNS, ERROR] : COLUMNS;
  return { total, table: formatTable(columns, rows) };
}

/** Reads all letters, and returns a table or JSON lines with the number of each cause. */
export async function groupsOf(
  letters: AsyncIterable<Letter>,
  asJson: boolean,
  counted: "letters" | "jobs" = "letters",
): Promise<{ groups: CauseGroup[]; ungrouped: number; text: string }> {
  const causes = new Causes();
  for await (const letter of letters) causes.add(letter);
  const groups = causes.groups();
  const lines = (): string[] =>
    groups.map(({ cause = null, letters, filter }) => JSON.stringify({ cause, [counted]: letters, filter }));
  return {
    groups,
    ungrouped: causes.ungrouped,
    text: asJson ? lines().join("\n") : causeTable(groups, counted),
  };
}

/**
 * Writes a line for each letter as fast as the reader takes them. Ends early if standard output is closed.
 * @param extrasOf Returns the members with which a line starts.
 */
export async function printLines<L extends Letter>(
  letters: AsyncIterable<L>,
  extrasOf?: (letter: L) => object,
): Promise<void> {
  const writer = await LineWriter.open();
  const { stdout } = process;
  for await (const letter of letters) {
    const own = writer.lineOf(letter);
    const line = extrasOf ? `${formatJson(extrasOf(letter), 0).slice(0, -1)},${own.slice(1)}` : own;
    if (!stdout.write(`${line}\n`) && !(await drained(stdout))) return;
  }
}

function drained(stream: NodeJS.WriteStream): Promise<boolean> {
  return new Promise((resolve) => stream.write("", (error) => resolve(!error)));
}
