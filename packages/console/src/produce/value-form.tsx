import {
  type AvroRecord,
  type AvroType,
  isJsonObject,
  type Json,
  jsonText,
  logicalTextOf,
  NumberText,
  parseWrittenJson,
} from "@pulsewire/schemas";
import { type ReactNode, useId, useState } from "react";
import { fieldHint } from "./field-hint.ts";
import { firstValue } from "./first-value.ts";

interface FieldProps {
  label: string;
  value: Json | undefined;
  onChange: (value: Json) => void;
}

interface ValueFormProps extends FieldProps {
  type: AvroType;
  isAvro: boolean;
}

/** Fields for a value, as its schema describes them. */
export function ValueForm(props: ValueFormProps): ReactNode {
  const { type, label, value, onChange } = props;
  const { kind } = type;
  // A value such as {"raw":"ff"} keeps its JSON field while it is edited.
  const [startsAsObject] = useState(isJsonObject(value));
  if (kind === "union") return <Optional {...props} options={type.branches} />;
  // The fields follow the value, because a record can contain itself without an end.
  if (kind === "record" && (label === "" || isJsonObject(value))) return <Fields {...props} record={type} />;
  if (kind === "record" || kind === "array" || kind === "map" || startsAsObject) return <JsonField {...props} />;
  if (kind === "enum") return <Choice label={label} of={type.symbols} value={value} onChange={onChange} />;
  if (kind === "boolean") return <Choice label={label} of={[false, true]} value={value} onChange={onChange} />;
  return <Scalar {...props} />;
}

function Scalar({ type, isAvro, label, value, onChange }: ValueFormProps): ReactNode {
  const { kind } = type;
  const isLogical = logicalTextOf(type) !== undefined;
  const isNumber = !isLogical && /^(int|long|float|double)$/.test(kind);
  // A date or a time can also be its raw number.
  const isRaw = (text: string): boolean => isLogical && kind === "int" && /^(0|-?[1-9]\d*)$/.test(text);
  // An `input` drops line breaks. The control stays the same while it is edited.
  const [hasLines] = useState(typeof value === "string" && /[\r\n]/.test(value));
  if (hasLines) {
    return (
      <Labelled label={label} hint={fieldHint(type, isAvro)}>
        {(control) => (
          <textarea {...control} value={String(value ?? "")} onChange={({ target }) => onChange(target.value)} />
        )}
      </Labelled>
    );
  }
  return (
    <Labelled label={label} hint={fieldHint(type, isAvro)}>
      {(control) => (
        <input
          {...control}
          type={isNumber ? "number" : "text"}
          step={kind === "int" || kind === "long" ? 1 : "any"}
          value={value instanceof NumberText ? value.text : String(value ?? "")}
          onChange={({ target: { value: text } }) => onChange(isNumber || isRaw(text) ? numberIn(text) : text)}
        />
      )}
    </Labelled>
  );
}

/** Returns the number in a field. A whole number keeps every digit. */
function numberIn(text: string): number | bigint {
  return /^(-?\d+)?$/.test(text) ? BigInt(text) : Number(text);
}

interface LabelledProps {
  label: string;
  hint?: string | undefined;
  children: (control: { id: string; "aria-describedby": string | undefined }) => ReactNode;
}

/** A control with its label, and with a line that says what it expects. */
export function Labelled({ label, hint, children }: LabelledProps): ReactNode {
  const id = useId();
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      {children({ id, "aria-describedby": hint && `${id}h` })}
      {hint && (
        <small id={`${id}h`} className="soft">
          {hint}
        </small>
      )}
    </div>
  );
}

function Fields({ isAvro, label, value, onChange, record }: ValueFormProps & { record: AvroRecord }): ReactNode {
  const given = isJsonObject(value) ? value : undefined;
  const fields = record.fields.map((field) => (
    <ValueForm
      key={field.name}
      type={field.type}
      isAvro={isAvro}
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
  if (types.length !== 1 || only === undefined) return <JsonField {...props} />;
  if (types.length === options.length) return <ValueForm {...props} type={only} />;
  const isSet = value !== null && value !== undefined;
  return (
    <div className="optional">
      <label className="check">
        <input type="checkbox" checked={isSet} onChange={() => onChange(isSet ? null : firstValue(only))} />
        {isSet ? "Set" : `${label} is not set`}
      </label>
      {isSet && <ValueForm {...props} type={only} />}
    </div>
  );
}

function Choice({ label, of, value, onChange }: FieldProps & { of: readonly (string | boolean)[] }): ReactNode {
  return (
    <Labelled label={label}>
      {(control) => (
        <select
          {...control}
          value={String(value)}
          onChange={({ target }) => onChange(of[target.selectedIndex] ?? null)}
        >
          {of.map((option) => (
            <option key={String(option)}>{String(option)}</option>
          ))}
        </select>
      )}
    </Labelled>
  );
}

/** A field for a value that has no form of its own. Changes the value as soon as the text is valid. */
function JsonField({ type, isAvro, label, value, onChange }: ValueFormProps): ReactNode {
  return (
    <Labelled label={`${label} (JSON)`} hint={fieldHint(type, isAvro)}>
      {(control) => (
        <textarea
          {...control}
          className="mono"
          rows={2}
          defaultValue={value === undefined ? "" : jsonText(value)}
          onChange={({ target }) => {
            try {
              onChange(parseWrittenJson(target.value));
              target.setCustomValidity("");
            } catch {
              target.setCustomValidity("This is not valid JSON");
            }
          }}
        />
      )}
    </Labelled>
  );
}
