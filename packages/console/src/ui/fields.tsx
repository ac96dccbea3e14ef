import { type ReactNode, useId } from "react";

interface FieldProps {
  label: string;
  value: string;
  onChange: (value: string) => void;
}

/** A line of text with its label. */
export function TextField({ label, value, onChange, ...rest }: FieldProps & TextOptions): ReactNode {
  const id = useId();
  const { placeholder, isNumber = false, isFirst = false } = rest;
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        inputMode={isNumber ? "numeric" : "text"}
        autoComplete="off"
        spellCheck={false}
        data-first={isFirst || undefined}
        placeholder={placeholder}
        value={value}
        onChange={({ target }) => onChange(target.value)}
      />
    </div>
  );
}

interface TextOptions {
  placeholder?: string;
  isNumber?: boolean;
  /** Whether the field gets the focus when its dialog opens. */
  isFirst?: boolean;
}

/** Returns the whole number that a user has typed, or `NaN`. */
export function wholeNumberIn(text: string): number {
  return /^\d+$/.test(text.trim()) ? Number(text) : Number.NaN;
}

type Choices = readonly (readonly [value: string, title: string])[];

/** A choice with its label. */
export function SelectField({ label, value, onChange, choices }: FieldProps & { choices: Choices }): ReactNode {
  const id = useId();
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={({ target }) => onChange(target.value)}>
        {choices.map(([own, title]) => (
          <option key={own} value={own}>
            {title}
          </option>
        ))}
      </select>
    </div>
  );
}

interface CheckFieldProps {
  isChecked: boolean;
  onChange: (isChecked: boolean) => void;
  children: ReactNode;
}

export function CheckField({ isChecked, onChange, children }: CheckFieldProps): ReactNode {
  return (
    <label className="tick">
      <input type="checkbox" checked={isChecked} onChange={({ target }) => onChange(target.checked)} />
      {children}
    </label>
  );
}
