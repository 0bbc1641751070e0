/** The input field of the pages. */

import type { VNode } from 'preact';

interface FieldProps {
  readonly label: string;
  readonly value: string;
  /** Largest number; undefined for a text. */
  readonly max?: number;
  readonly unit?: string;
  /** The default, which applies if the field is empty. */
  readonly usual?: string;
  readonly onInput: (value: string) => void;
}

/** A text or number with its label. */
export function InputField({ label, value, max, unit, usual, onInput }: FieldProps): VNode {
  return (
    <label class="number">
      <span>{label}</span>
      <span>
        <input
          {...(max === undefined ? { type: 'text', maxLength: 64 } : { type: 'number', min: 0, max })}
          value={value}
          placeholder={usual}
          onInput={({ currentTarget }) => onInput(currentTarget.value)}
        />
        {unit}
      </span>
    </label>
  );
}
