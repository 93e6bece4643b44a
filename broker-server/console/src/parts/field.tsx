// Fields of forms, each with its label, hint and error.
import type { ComponentChildren } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import { visible } from "../format";
import { classes } from "./button";
import { Icon } from "./icon";

interface Labelled {
  label: ComponentChildren;
  /** For rows of fields below one heading: only screen readers get the label. */
  hideLabel?: boolean;
  hint?: ComponentChildren;
  error?: string;
  /** Stands at the right of the label. */
  aside?: ComponentChildren;
  disabled?: boolean;
}

interface Valued<T> {
  value: T;
  onChange(value: NoInfer<T>): void;
}

type Options<T> = readonly (readonly [value: T, label: string])[];
type Control = { id: string; disabled?: boolean; "aria-describedby": string; "aria-invalid": boolean };

export function Field({
  label,
  hideLabel,
  hint,
  error,
  aside,
  disabled,
  children,
}: Labelled & { children: (control: Control) => ComponentChildren }) {
  const id = useId();
  return (
    <div class="field">
      <div class={hideLabel ? "unseen" : "field-head"}>
        <label for={id}>{label}</label>
        {aside}
      </div>
      {children({ id, disabled, "aria-describedby": `${id}-hint`, "aria-invalid": !!error })}
      <div id={`${id}-hint`} class="hint">
        {error ? (
          <span class="bad" role="alert">
            {visible(error)}
          </span>
        ) : (
          hint
        )}
      </div>
    </div>
  );
}

export interface TextFieldProps extends Labelled, Valued<string> {
  type?: "text" | "number" | "password" | "email" | "datetime-local";
  /** Makes it an area of so many lines, in the font of code. */
  rows?: number;
  min?: number;
  max?: number;
  placeholder?: string;
  required?: boolean;
  autofocus?: boolean;
  autocomplete?: string;
  suggestions?: string[];
  /** Stands in the field, at its end. */
  unit?: string;
}

export function TextField(props: TextFieldProps) {
  const { value, placeholder, required, autofocus, autocomplete = "off", rows, min, max, suggestions } = props;
  const onInput = (event: { currentTarget: { value: string } }) => props.onChange(event.currentTarget.value);
  const shared = {
    value,
    placeholder,
    required,
    autofocus,
    autocomplete,
    onInput,
    spellcheck: false,
    autocapitalize: "off" as const,
  };
  return (
    <Field {...props}>
      {(control) =>
        rows ? (
          <textarea {...control} {...shared} rows={rows} />
        ) : (
          <div class="field-box">
            <input
              {...control}
              aria-describedby={classes(props.unit && `${control.id}-unit`, control["aria-describedby"])}
              {...shared}
              type={props.type as "text"}
              min={min}
              max={max}
              list={suggestions && `${control.id}-list`}
            />
            {suggestions && (
              <datalist id={`${control.id}-list`}>
                {suggestions.map((each) => (
                  <option key={each} value={each} />
                ))}
              </datalist>
            )}
            {props.unit && (
              <span id={`${control.id}-unit`} class="hint">
                {props.unit}
              </span>
            )}
          </div>
        )
      }
    </Field>
  );
}

export function SelectField<T extends string>(props: Labelled & Valued<T> & { options: Options<T> }) {
  return (
    <Field {...props}>
      {(control) => (
        <select {...control} value={props.value} onChange={(event) => props.onChange(event.currentTarget.value as T)}>
          {props.options.map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}

export function Checkbox({ label, hideLabel, hint, disabled, value, onChange }: Labelled & Valued<boolean>) {
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={value}
        disabled={disabled}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      <span class={classes(hideLabel && "unseen")}>
        {label}
        {hint && <span class="hint">{hint}</span>}
      </span>
    </label>
  );
}

/** One of a few, side by side. */
export function Choice<T extends string>({
  label,
  options,
  value,
  onChange,
}: Valued<T> & { label: string; options: Options<T> }) {
  return (
    <fieldset class="choice" aria-label={label}>
      {options.map(([each, text]) => (
        <button key={each} type="button" aria-pressed={each === value} onClick={() => onChange(each)}>
          {text}
        </button>
      ))}
    </fieldset>
  );
}

const TYPING_MILLIS = 150;

/** Tells its text when the typing rests. */
export function SearchField({ label, value, onChange }: Valued<string> & { label: string }) {
  const [typed, setTyped] = useState<string>();
  const timer = useRef(0);
  useEffect(() => () => clearTimeout(timer.current), []);
  function type(text: string) {
    setTyped(text);
    clearTimeout(timer.current);
    timer.current = window.setTimeout(() => {
      onChange(text);
      setTyped(undefined);
    }, TYPING_MILLIS);
  }
  return (
    <div class="search">
      <Icon name="search" />
      <input
        type="search"
        aria-label={label}
        placeholder={label}
        spellcheck={false}
        value={typed ?? value}
        onInput={(event) => type(event.currentTarget.value)}
      />
    </div>
  );
}
