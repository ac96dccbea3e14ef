import { type AvroRecord, type AvroType, type Format, type Json, jsonText, parseWrittenJson } from "@pulsewire/schemas";
import { scalarIn } from "@pulsewire/workbench/messages/typed-scalar";
import { type ReactNode, useState } from "react";
import { CheckField, SelectField, TextField } from "../ui/fields.tsx";
import { fieldHint } from "./field-hint.ts";
import { firstValue } from "./first-value.ts";
import { type Edited, isRecord, mistakeIn, Typed } from "./typed-value.ts";

interface ValueFormProps {
  type: AvroType;
  format: Format;
  label: string;
  value: Edited | undefined;
  onChange: (value: Edited) => void;
}

/** Fields for a value, as its schema describes them. */
export function ValueForm(props: ValueFormProps): ReactNode {
  const { type, label, value } = props;
  const { kind } = type;
  // A value such as {"raw":"ff"} keeps its JSON field while it is edited.
  const [startsAsObject] = useState(isRecord(value));
  if (kind === "union") return <Optional {...props} options={type.branches} />;
  // The fields follow the value, because a record can contain itself without an end.
  if (kind === "record" && (label === "" || isRecord(value))) return <Fields {...props} record={type} />;
  if (kind === "record" || kind === "array" || kind === "map" || startsAsObject) return <Text {...props} isJson />;
  if (kind === "enum") return <Choice {...props} of={type.symbols} />;
  if (kind === "boolean") return <Choice {...props} of={[false, true]} />;
  return <Text {...props} isJson={kind === "null"} />;
}

/** The text of a simple value, or the JSON of a value that has no fields of its own. */
function Text({ type, format, label, value, onChange, isJson }: ValueFormProps & { isJson: boolean }): ReactNode {
  const parse = isJson ? parseWrittenJson : (text: string): Json => scalarIn(type, text);
  const untouched = (own: Json | undefined): string =>
    own === undefined ? "" : isJson || (typeof own !== "string" && own !== null) ? jsonText(own) : (own ?? "");
  return (
    <TextField
      label={isJson ? `${label} (JSON)` : label}
      hint={fieldHint(type, format === "avro")}
      rows={isJson ? 2 : undefined}
      value={value instanceof Typed ? value.text : untouched(value as Json | undefined)}
      mistake={value instanceof Typed ? mistakeIn(value, label, type, format) : undefined}
      onChange={(text) => onChange(new Typed(text, parse))}
    />
  );
}

function Fields({ format, label, value, onChange, record }: ValueFormProps & { record: AvroRecord }): ReactNode {
  const given = isRecord(value) ? value : undefined;
  const fields = record.fields.map((field) => (
    <ValueForm
      key={field.name}
      type={field.type}
      format={format}
      label={field.name}
      value={given?.[field.name]}
      onChange={(next) => onChange({ ...given, [field.name]: next })}
    />
  ));
  if (label === "") return fields;
  return (
    <fieldset>
      <legend>{label}</legend>
      {fields}
    </fieldset>
  );
}

/** A value that can be missing, or that can have several types. */
function Optional({ options, ...props }: ValueFormProps & { options: readonly AvroType[] }): ReactNode {
  const { label, value, onChange } = props;
  const types = options.filter(({ kind }) => kind !== "null");
  const [only] = types;
  if (types.length !== 1 || only === undefined) return <Text {...props} isJson />;
  if (types.length === options.length) return <ValueForm {...props} type={only} />;
  const isSet = value !== null && value !== undefined;
  return (
    <div className="field">
      <CheckField isChecked={isSet} onChange={() => onChange(isSet ? null : firstValue(only))}>
        Set {label}
      </CheckField>
      {isSet && <ValueForm {...props} type={only} />}
    </div>
  );
}

function Choice({ label, of, value, onChange }: ValueFormProps & { of: readonly (string | boolean)[] }): ReactNode {
  // A value that the type lacks must not look like the first choice.
  const shown = String(value ?? "");
  const choose = (text: string): void => onChange(of.find((option) => String(option) === text) ?? text);
  return (
    <SelectField label={label} value={shown} choices={[...new Set([...of.map(String), shown])]} onChange={choose} />
  );
}
