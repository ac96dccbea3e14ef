import { type ChangeEvent, type InputHTMLAttributes, type MouseEvent, type ReactNode, useId, useState } from "react";
import { afterEdit, withPlainBreaks } from "./line-breaks.ts";

/** The text of a field as the user has typed it. Nothing writes a parsed value back. */
export interface Field {
  readonly value: string;
  readonly onChange: (value: string) => void;
  /** What is wrong with the text. It appears at the field, and stops the form. */
  readonly mistake?: string | undefined;
}

/** @param mistakeIn Gets the text without its outer spaces. */
export function useField(initial: string, mistakeIn?: (text: string) => string | undefined): Field {
  const [value, onChange] = useState(initial);
  return { value, onChange, mistake: mistakeIn?.(value.trim()) };
}

/** Returns the whole number that a user has typed, or `NaN`. */
export function wholeNumberIn(text: string): number {
  return /^\d+$/.test(text.trim()) ? Number(text) : Number.NaN;
}

interface TextFieldProps
  extends Field,
    Pick<InputHTMLAttributes<Element>, "type" | "step" | "max" | "placeholder" | "disabled"> {
  label: string;
  /** What the field expects. */
  hint?: string | undefined;
  /** The number of lines. Default: one, unless the first text has line breaks, which an `input` would drop. */
  rows?: number | undefined;
  isNumber?: boolean;
  /** Whether the field gets the focus when its dialog opens. */
  isFirst?: boolean;
  /** Shown beside the text, such as a unit. */
  children?: ReactNode;
}

export function TextField(props: TextFieldProps): ReactNode {
  const { label, value, onChange, mistake, hint, rows, isNumber, isFirst, children, ...attributes } = props;
  const id = useId();
  const [hasLines] = useState(rows !== undefined || /[\r\n]/.test(value));
  const Control = hasLines ? "textarea" : "input";
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <div>
        <Control
          {...attributes}
          {...(hasLines && { rows, className: "mono" })}
          id={id}
          ref={(control: HTMLInputElement | HTMLTextAreaElement | null) => control?.setCustomValidity(mistake ?? "")}
          aria-describedby={`${id}n`}
          aria-invalid={mistake !== undefined}
          inputMode={isNumber ? "numeric" : undefined}
          autoComplete="off"
          spellCheck={false}
          data-first={isFirst || undefined}
          value={withPlainBreaks(value)}
          onChange={({ target }: ChangeEvent<{ value: string }>) => onChange(afterEdit(value, target.value))}
        />
        {children}
      </div>
      <small id={`${id}n`} className={mistake === undefined || value === "" ? "soft" : "bad"} aria-live="polite">
        {mistake ?? hint}
      </small>
    </div>
  );
}

/** A value, or a value with its title. */
export type Choice = string | readonly [value: string, title: string];

interface SelectProps extends Field {
  label: string;
  choices: readonly Choice[];
  /** Connects a visible label. Without it, only screen readers get the label. */
  id?: string;
}

export function Select({ label, value, onChange, choices, id }: SelectProps): ReactNode {
  const pairs = choices.map((choice) => (typeof choice === "string" ? [choice, choice] : choice));
  return (
    <select id={id} aria-label={id ? undefined : label} value={value} onChange={({ target }) => onChange(target.value)}>
      {pairs.map(([own, title]) => (
        <option key={own} value={own}>
          {title}
        </option>
      ))}
    </select>
  );
}

export function SelectField(props: SelectProps): ReactNode {
  const id = useId();
  return (
    <div className="field">
      <label htmlFor={id}>{props.label}</label>
      <Select {...props} id={id} />
    </div>
  );
}

interface FileInputProps extends Pick<InputHTMLAttributes<Element>, "id" | "accept" | "multiple" | "disabled"> {
  onChange: (files: readonly File[]) => void;
}

/** Forgets its files when it opens, because a browser reports no change if the user picks a corrected file again. */
export function FileInput({ onChange, ...attributes }: FileInputProps): ReactNode {
  const forget = ({ currentTarget }: MouseEvent<HTMLInputElement>): void => {
    currentTarget.value = "";
    onChange([]);
  };
  return (
    <input
      {...attributes}
      type="file"
      onClick={forget}
      onChange={({ target }) => onChange([...(target.files ?? [])])}
    />
  );
}

interface CheckFieldProps {
  isChecked: boolean;
  onChange: (isChecked: boolean) => void;
  /** The name of a group of which only one can be checked. */
  group?: string;
  children: ReactNode;
}

export function CheckField({ isChecked, onChange, group, children }: CheckFieldProps): ReactNode {
  const type = group === undefined ? "checkbox" : "radio";
  return (
    <label className="check">
      <input type={type} name={group} checked={isChecked} onChange={({ target }) => onChange(target.checked)} />
      {children}
    </label>
  );
}
