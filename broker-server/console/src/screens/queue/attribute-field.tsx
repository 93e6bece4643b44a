// The field of one attribute of a queue.
import { bytes, count, duration } from "../../format";
import { SelectField, TextField } from "../../parts";
import { type Attribute, flawOfPolicy } from "./attributes";

export interface Bound {
  value: string;
  onChange(value: string): void;
  disabled?: boolean;
}

export function AttributeField({ attribute, ...field }: Bound & { attribute: Attribute; hideLabel?: boolean }) {
  const { label, standard, range, unit, options, json } = attribute;
  if (options)
    return (
      <SelectField
        {...field}
        label={label}
        options={options}
        hint={`Default: ${new Map(options).get(standard)?.toLowerCase()}`}
      />
    );
  if (!range)
    return (
      <TextField
        {...field}
        label={label}
        rows={json ? 2 : undefined}
        error={json ? flawOfPolicy(field.value) : undefined}
      />
    );
  const format = unit ? { seconds: duration, bytes }[unit] : count;
  const [least, most] = range;
  const value = Number(field.value);
  return (
    <TextField
      {...field}
      label={label}
      type="number"
      required
      min={least}
      max={most}
      unit={unit && value >= 60 && value <= most ? `${unit} = ${format(value)}` : unit}
      hint={`${format(least)} to ${format(most)}, default ${format(Number(standard))}`}
      error={value < least || value > most ? `Must be ${count(least)} to ${count(most)}.` : undefined}
    />
  );
}

export function ReceivesField(field: Bound) {
  return <TextField {...field} label="After receives" type="number" required min={1} max={1000} hint="1 to 1,000" />;
}
