/** The fields of the planning pages. */
import type { VNode } from 'preact';
import { NumberInput, type NumberProps } from './Field';
import './planning.css';

interface NumberFieldProps extends Omit<NumberProps, 'usual' | 'onChange'> {
  readonly onChange: (value: number) => void;
}

/** A number that cannot be left empty. */
export function NumberField({ onChange, ...field }: NumberFieldProps): VNode {
  return (
    <div class="amount">
      <NumberInput {...field} onChange={(value) => value !== undefined && onChange(value)} />
    </div>
  );
}

interface ChoiceProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly { readonly value: string; readonly label: string }[];
  readonly onChange: (value: string) => void;
}

/** A list to choose from. */
export function SelectField({ label, value, options, onChange }: ChoiceProps): VNode {
  return (
    <label class="number">
      <span>{label}</span>
      <select value={value} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
        {options.map((option) => (
          <option key={option.value} value={option.value}>
            {option.label}
          </option>
        ))}
      </select>
    </label>
  );
}
