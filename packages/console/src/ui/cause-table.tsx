import { counted, formatCount } from "@pulsewire/runtime/units";
import { type CauseGroup, shortErrorOf } from "@pulsewire/workbench/messages/letter-reason";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { type ReactNode, useMemo } from "react";
import { type Column, DataTable } from "./data-table.tsx";

/** Number of causes to show. */
const ROWS_MAX = 8;

interface CauseTableProps {
  /** What is counted. */
  title: "Letters" | "Jobs";
  causes: readonly CauseGroup[];
  onFilter: (filter: string) => void;
}

/** The most frequent causes of dead letters. Shows nothing if no letter says why it has failed. */
export function CauseTable({ title, causes, onFilter }: CauseTableProps): ReactNode {
  const columns = useMemo(
    (): Column<CauseGroup>[] => [
      { title, isNumber: true, cell: ({ letters }) => formatCount(letters) },
      {
        title: "Cause",
        isWide: true,
        cell: ({ text }) => text ?? "No reason given",
      },
      {
        title: "Filter",
        cell: ({ text, filter }) => (
          <button
            type="button"
            aria-label={`Show only ${text ?? "those without a reason"}`}
            onClick={() => onFilter(filter)}
          >
            Show only
          </button>
        ),
      },
    ],
    [title, onFilter],
  );
  if (causes.every(({ cause }) => cause === undefined)) return null;
  return (
    <>
      <header className="foot">
        <h2>{causes.length > ROWS_MAX ? `The ${ROWS_MAX} most frequent causes` : counted(causes.length, "cause")}</h2>
        {causes.some(({ text }) => text?.includes("#")) && (
          <span className="soft">
            A # stands for numbers that differ. To pick one, filter as in letter.message ~ 404
          </span>
        )}
      </header>
      <DataTable label="Causes" columns={columns} rows={causes.slice(0, ROWS_MAX)} keyOf={({ filter }) => filter} />
    </>
  );
}

/** Number of characters of an error that leave room for the value. */
const ERROR_LENGTH_MAX = 64;

/** The column with the error of each letter. */
export const ERROR_COLUMN: Column<SeenMessage> = {
  title: "Error",
  isExtra: true,
  cell: (letter) => {
    const text =
      shortErrorOf(letter)
        ?.replace(/^.*?: the value cannot be decoded: /, "")
        .slice(0, 1000) ?? "–";
    return <span title={text}>{text.length > ERROR_LENGTH_MAX ? `${text.slice(0, ERROR_LENGTH_MAX)}…` : text}</span>;
  },
};
