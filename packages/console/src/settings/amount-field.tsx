import { type ReactNode, useState } from "react";
import { Select, TextField, wholeNumberIn } from "../ui/fields.tsx";

/** Names of units with their sizes, smallest first. */
export type Units = readonly (readonly [name: string, size: number])[];

export const SECONDS: Units = [
  ["seconds", 1],
  ["minutes", 60],
  ["hours", 3600],
  ["days", 86_400],
];
export const MINUTES: Units = SECONDS.slice(1).map(([name, size]) => [name, size / 60]);

/** Pulsar's sizes are powers of 1,024, although it calls them MB and GB. */
export const BYTES: Units = ["bytes", "KiB", "MiB", "GiB", "TiB"].map((name, power) => [name, 1024 ** power]);
export const MEBIBYTES: Units = BYTES.slice(2).map(([name, size]) => [name, size / 2 ** 20]);

/** Returns the largest unit in which an amount is a whole number. */
export function unitOf(amount: number, units: Units): Units[number] {
  return units.findLast(([, size]) => amount > 0 && amount % size === 0) ?? (units[0] as Units[number]);
}

interface AmountFieldProps {
  label: string;
  units: Units;
  /** The first amount, in the smallest unit. A negative one means no limit. */
  initial: number;
  /** Called with -1 for no limit, and with `NaN` for a text that is not a whole number. */
  onChange: (amount: number) => void;
}

/** A time or a size with its unit, or no limit. */
export function AmountField({ label, units, initial, onChange }: AmountFieldProps): ReactNode {
  const [, firstSize] = unitOf(initial, units);
  const [{ text, size }, setState] = useState(
    initial < 0 ? { text: "", size: -1 } : { text: `${initial / firstSize}`, size: firstSize },
  );
  const change = (next: { text: string; size: number }): void => {
    setState(next);
    onChange(next.size < 0 ? -1 : wholeNumberIn(next.text) * next.size);
  };
  const chooseUnit = (own: string): void => change({ text, size: Number(own) });
  const choices = [...units, ["unlimited", -1] as const].map(([name, own]) => [`${own}`, name] as const);
  const isWhole = size < 0 || !Number.isNaN(wholeNumberIn(text));
  return (
    <TextField
      label={label}
      isNumber
      disabled={size < 0}
      value={size < 0 ? "" : text}
      mistake={isWhole ? undefined : "Enter a whole number that is not negative."}
      onChange={(own) => change({ text: own, size })}
    >
      <Select label={`${label}: unit`} value={`${size}`} onChange={chooseUnit} choices={choices} />
    </TextField>
  );
}
