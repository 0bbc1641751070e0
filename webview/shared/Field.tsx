/** The input fields of the pages. A field says why it refuses a text, and a button waits until that is corrected. */

import type { VNode } from 'preact';
import { useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { formatNumber } from '../../src/util/text';
import { readNumber } from '../../src/util/typed-numbers';

type NumberRange = readonly [min: number, max: number];

interface FieldProps {
  readonly label: string;
  readonly value: string;
  /** Undefined for a text. */
  readonly range?: NumberRange;
  readonly unit?: string;
  /** The default, which applies if the field is empty. */
  readonly usual?: string;
  /** Says what is allowed, if the value is not. */
  readonly refusal?: string | undefined;
  readonly onInput: (value: string) => void;
}

/** A text or number with its label. An input of the type `number` would drop characters, such as a decimal comma. */
export function InputField({ label, value, range, unit, usual, refusal, onInput }: FieldProps): VNode {
  const refusalId = useId();
  return (
    <div class="input-field">
      <label class="number">
        <span>{label}</span>
        <span>
          <input
            type="text"
            maxLength={64}
            {...(range && { role: 'spinbutton', 'aria-valuemin': range[0], 'aria-valuemax': range[1] })}
            value={value}
            placeholder={usual}
            aria-invalid={refusal !== undefined}
            aria-describedby={refusal && refusalId}
            onInput={({ currentTarget }) => onInput(currentTarget.value)}
          />
          {unit}
        </span>
      </label>
      {refusal !== undefined && (
        <p id={refusalId} role="alert">
          {refusal}
        </p>
      )}
    </div>
  );
}

/** Moves the focus to a visible field whose text is refused. Returns false if there is none. */
export function focusRefusedField(): boolean {
  const refused = [...document.querySelectorAll<HTMLElement>('.input-field [aria-invalid=true]')];
  const visible = refused.find((input) => input.checkVisibility());
  visible?.focus();
  return visible !== undefined;
}

interface Delay {
  /** Does the work after the pause, in place of any that is waiting. */
  readonly schedule: (work: () => void) => void;
  /** Does the waiting work now. A button calls this first, so that it takes what has just been typed. */
  readonly flush: () => void;
}

/** Delays work while the user types. Nothing waits once the user has left the page, because VS Code unloads a hidden one. */
export function useDelay(pause_ms: number): Delay {
  const delay = useMemo(() => {
    let waiting: (() => void) | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const flush = (): void => {
      const work = waiting;
      clearTimeout(timer);
      waiting = undefined;
      work?.();
    };
    const schedule = (work: () => void): void => {
      clearTimeout(timer);
      waiting = work;
      if (document.hasFocus()) timer = setTimeout(flush, pause_ms);
      else flush();
    };
    return { schedule, flush };
  }, [pause_ms]);
  useEffect(() => {
    window.addEventListener('blur', delay.flush);
    return () => window.removeEventListener('blur', delay.flush);
  }, [delay]);
  return delay;
}

export interface NumberProps {
  readonly label: string;
  readonly unit: string;
  readonly value: number | undefined;
  readonly range: NumberRange;
  readonly isWhole?: boolean;
  /** Shown while the field is empty. Without it, the field needs a number. */
  readonly usual?: string;
  /** Whether a number only counts when it is complete: after Enter, leaving the field, or a pause. */
  readonly waits?: boolean;
  readonly onChange: (value: number | undefined) => void;
}

/** The number in a field, which is undefined if the field is empty, or why its text is refused. */
interface Reading {
  readonly number?: number;
  readonly refused?: string;
}

function readField(text: string, { range: [min, max], unit, isWhole, usual }: NumberProps): Reading {
  if (text.trim() === '' && usual !== undefined) return {};
  const number = readNumber(text, unit);
  if (typeof number === 'object') return number;
  const isInRange = number !== undefined && number >= min && number <= max;
  if (isInRange && (!isWhole || Number.isInteger(number))) return { number };
  const inUnit = /^[GT]B$/.test(unit) ? `, in ${unit}` : '';
  return { refused: `Type a ${isWhole ? 'whole number' : 'number'} from ${min} to ${formatNumber(max)}${inUnit}.` };
}

const arrowSteps: Readonly<Record<string, number>> = { ArrowUp: 1, ArrowDown: -1 };

/** Returns the next whole number in the range, upwards or downwards. */
function stepFrom(number: number, step: number, [min, max]: NumberRange): number {
  const whole = step > 0 ? Math.floor(number) : Math.ceil(number);
  return Math.min(max, Math.max(min, whole + step));
}

const typingPause_ms = 1000;

/** A number. Text that is not allowed stays in the field, and changes nothing. */
export function NumberInput(props: NumberProps): VNode {
  const { value, waits, onChange, ...field } = props;
  const [typed, setTyped] = useState<Reading & { readonly text: string }>({ text: String(value ?? '') });
  const pause = useDelay(typingPause_ms);
  /** The user has typed something that `value` cannot show yet. */
  const isAhead = useRef(false);
  /** The value when the field got the focus. It returns if a text is refused whose beginning has counted, as in `1,5 TB`. */
  const valueBefore = useRef(value);
  useLayoutEffect(() => {
    const isRestored = typed.refused !== undefined && value === valueBefore.current;
    if (isAhead.current || isRestored) return;
    const isSame = value !== undefined && typed.number === value;
    if (!isSame) setTyped({ text: String(value ?? '') });
  }, [value]);
  const onInput = (text: string): void => {
    const reading = readField(text, props);
    const isRefused = reading.refused !== undefined;
    setTyped({ text, ...reading });
    isAhead.current = true;
    pause.schedule(() => {
      isAhead.current = false;
      if (!isRefused) onChange(reading.number);
    });
    if (waits) return;
    if (!isRefused) pause.flush();
    else if (value !== valueBefore.current) onChange(valueBefore.current);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter') pause.flush();
    const step = arrowSteps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    onInput(String(stepFrom(typed.number ?? value ?? 0, step, props.range)));
  };
  return (
    <div onFocusIn={() => (valueBefore.current = value)} onFocusOut={pause.flush} onKeyDown={onKeyDown}>
      <InputField {...field} value={typed.text} refusal={typed.refused} onInput={onInput} />
    </div>
  );
}
