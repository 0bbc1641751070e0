/** The form that Import and Capacity share: what new nodes must survive, the growth, and the virtual processors on a core. */
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { SizingForm, SizingValues } from '../../src/protocol/capacity';
import { InputField } from './Field';
import './sizing.css';

interface OptionalProps {
  readonly label: string;
  readonly unit: string;
  readonly value: number | undefined;
  readonly range: readonly [min: number, max: number];
  /** Shown while the field is empty. */
  readonly usual: string;
  readonly onChange: (value: number | undefined) => void;
}

/** A number that can be left empty. One that is out of range stays in the field, is marked, and changes nothing. */
export function OptionalNumber({ value, onChange, range: [min, max], unit, ...field }: OptionalProps): VNode {
  const [text, setText] = useState(String(value ?? ''));
  const isValid = (typed: string): boolean => typed === '' || (Number(typed) >= min && Number(typed) <= max);
  useEffect(() => {
    setText((typed) => (typed !== '' && Number(typed) === value ? typed : String(value ?? '')));
  }, [value]);
  const onInput = (typed: string): void => {
    setText(typed);
    if (isValid(typed)) onChange(typed === '' ? undefined : Number(typed));
  };
  return (
    <div class={isValid(text) ? 'optional' : 'optional invalid'}>
      <InputField
        {...field}
        unit={isValid(text) ? unit : `${min} to ${max}`}
        max={max}
        value={text}
        onInput={onInput}
      />
    </div>
  );
}

interface SizingProps {
  readonly form: SizingForm;
  readonly values: SizingValues;
  readonly change: (values: SizingValues) => void;
}

export function SizingFields({ form, values, change }: SizingProps): VNode {
  const { tolerances, perCore, perCoreToday } = form;
  const { failures = form.failures, kinds = form.kinds } = values;
  const chosen = tolerances.find((one) => one.failures === failures && one.kinds.join() === kinds.join());
  return (
    <div class="sizing">
      <label class="number">
        <span>Must survive</span>
        <select
          value={chosen?.label}
          onChange={({ currentTarget }) => {
            const next = tolerances.find(({ label }) => label === currentTarget.value);
            if (next) change({ failures: next.failures, kinds: next.kinds });
          }}
        >
          {tolerances.map(({ label }) => (
            <option key={label} value={label}>
              {label}
            </option>
          ))}
        </select>
      </label>
      <OptionalNumber
        label="Growth"
        unit="%"
        usual="0"
        range={[0, 1000]}
        value={values.growth}
        onChange={(growth) => change({ growth })}
      />
      <OptionalNumber
        label="Virtual processors per core"
        unit={perCoreToday === null ? '' : `today ${perCoreToday}`}
        usual={String(perCore)}
        range={[1, 64]}
        value={values.perCore}
        onChange={(next) => change({ perCore: next })}
      />
    </div>
  );
}
