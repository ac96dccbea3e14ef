import { type ReactNode, useState } from "react";
import { TextField } from "../ui/fields.tsx";

type Properties = Readonly<Record<string, string>>;

interface Row {
  readonly id: number;
  readonly name: string;
  readonly value: string;
}

/** Returns a row for each property, and the properties in the rows. These are undefined until the user changes a row. */
export function useProperties(original: Properties): { properties: Properties | undefined; rows: ReactNode } {
  const [edited, setRows] = useState<readonly Row[]>();
  const all = edited ?? Object.entries(original).map(([name, value], id) => ({ id, name, value }));
  const filled = all.filter(({ name, value }) => name !== "" || value !== "" || original[name] === value);
  const change = (row: Row): void => setRows(all.map((other) => (other.id === row.id ? row : other)));
  const add = (): void => setRows([...all, { id: (all.at(-1)?.id ?? 0) + 1, name: "", value: "" }]);
  const mistakeIn = (row: Row): string | undefined => {
    if (row.name === "") return row.value === "" || original[""] === row.value ? undefined : "Enter a name.";
    return all.find(({ name }) => name === row.name) === row ? undefined : "Another property has this name.";
  };
  const rows = (
    <>
      {all.map((row, index) => (
        <div key={row.id} className="columns">
          <TextField
            label={`Property ${index + 1}`}
            value={row.name}
            mistake={mistakeIn(row)}
            onChange={(name) => change({ ...row, name })}
          />
          <TextField
            label={`Value of property ${index + 1}`}
            value={row.value}
            onChange={(value) => change({ ...row, value })}
          >
            <button type="button" onClick={() => setRows(all.filter((other) => other !== row))}>
              Remove<span className="hidden"> property {index + 1}</span>
            </button>
          </TextField>
        </div>
      ))}
      <button type="button" onClick={add}>
        Add a property
      </button>
    </>
  );
  return { properties: edited && Object.fromEntries(filled.map(({ name, value }) => [name, value])), rows };
}
