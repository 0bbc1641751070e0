/** The form that Import and Capacity share: what new nodes must survive, the growth, and the virtual processors on a core. */
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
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
  /** Whether a number only counts when it is complete: after Enter, leaving the field, or a pause. */
  readonly waits?: boolean;
  readonly onChange: (value: number | undefined) => void;
}

const typingPause_ms = 1000;

/** A number that can be left empty. One that is out of range stays in the field, is marked, and changes nothing. */
export function OptionalNumber({ value, onChange, waits, range: [min, max], unit, ...field }: OptionalProps): VNode {
  const [text, setText] = useState(String(value ?? ''));
  const isValid = (typed: string): boolean => typed === '' || (Number(typed) >= min && Number(typed) <= max);
  const waiting = useRef<{ readonly typed: string; readonly timer: ReturnType<typeof setTimeout> } | undefined>(
    undefined,
  );
  useEffect(() => {
    if (!waiting.current) setText((typed) => (typed !== '' && Number(typed) === value ? typed : String(value ?? '')));
  }, [value]);
  const commit = (typed = waiting.current?.typed): void => {
    clearTimeout(waiting.current?.timer);
    waiting.current = undefined;
    if (typed !== undefined && isValid(typed)) onChange(typed === '' ? undefined : Number(typed));
  };
  const onInput = (typed: string): void => {
    setText(typed);
    if (!waits) return commit(typed);
    clearTimeout(waiting.current?.timer);
    waiting.current = { typed, timer: setTimeout(() => commit(), typingPause_ms) };
  };
  return (
    <div
      class={isValid(text) ? 'optional' : 'optional invalid'}
      onFocusOut={() => commit()}
      onKeyDown={({ key }) => key === 'Enter' && commit()}
    >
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

interface ToleranceProps extends Omit<SizingProps, 'change'> {
  readonly change: (values: SizingValues, index: number) => void;
}

export function ToleranceField({ form, values, change }: ToleranceProps): VNode {
  const { tolerances } = form;
  const { failures = form.failures, kinds = form.kinds } = values;
  const chosen = tolerances.find((one) => one.failures === failures && one.kinds.join() === kinds.join());
  return (
    <label class="number">
      <span>Must survive</span>
      <select
        value={chosen?.label}
        onChange={({ currentTarget }) => {
          const next = tolerances.find(({ label }) => label === currentTarget.value);
          if (next) change({ failures: next.failures, kinds: next.kinds }, tolerances.indexOf(next));
        }}
      >
        {tolerances.map(({ label }) => (
          <option key={label} value={label}>
            {label}
          </option>
        ))}
      </select>
    </label>
  );
}

export function SizingFields({ form, values, change }: SizingProps): VNode {
  const { perCore, perCoreToday = null } = form;
  return (
    <div class="sizing">
      <ToleranceField form={form} values={values} change={change} />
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
