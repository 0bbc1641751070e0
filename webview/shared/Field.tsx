/** The input fields of the pages. A field says why it refuses a text, and a button waits until that is corrected. */

import type { VNode } from 'preact';
import { useId, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { formatNumber } from '../../src/util/text';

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
  /** A field for a number reports other text as empty, with `isUnreadable`. */
  readonly onInput: (value: string, isUnreadable: boolean) => void;
}

/** A text or number with its label. */
export function InputField({ label, value, range, unit, usual, refusal, onInput }: FieldProps): VNode {
  const refusalId = useId();
  return (
    <div class="input-field">
      <label class="number">
        <span>{label}</span>
        <span>
          <input
            {...(range
              ? { type: 'number', min: Math.floor(range[0]), max: range[1] }
              : { type: 'text', maxLength: 64 })}
            value={value}
            placeholder={usual}
            aria-invalid={refusal !== undefined}
            aria-describedby={refusal && refusalId}
            onInput={({ currentTarget }) => onInput(currentTarget.value, currentTarget.validity.badInput)}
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

/** Delays work while the user types. */
export function useDelay(pause_ms: number): Delay {
  return useMemo(() => {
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
      timer = setTimeout(flush, pause_ms);
    };
    return { schedule, flush };
  }, [pause_ms]);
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

function isAllowed(text: string, { range: [min, max], isWhole, usual }: NumberProps): boolean {
  if (text === '') return usual !== undefined;
  const number = Number(text);
  return number >= min && number <= max && (!isWhole || Number.isInteger(number));
}

function describeAllowed({ range: [min, max], isWhole }: NumberProps): string {
  return `Type a ${isWhole ? 'whole number' : 'number'} from ${min} to ${formatNumber(max)}.`;
}

const typingPause_ms = 1000;

/** A number. Text that is not allowed stays in the field, and changes nothing. */
export function NumberInput(props: NumberProps): VNode {
  const { value, waits, onChange, ...field } = props;
  const [typed, setTyped] = useState({ text: String(value ?? ''), isRefused: false });
  const pause = useDelay(typingPause_ms);
  /** The user has typed something that `value` cannot show yet. */
  const isAhead = useRef(false);
  useLayoutEffect(() => {
    if (isAhead.current) return;
    const isSame = typed.text !== '' && Number(typed.text) === value;
    setTyped({ text: isSame ? typed.text : String(value ?? ''), isRefused: false });
  }, [value]);
  const onInput = (text: string, isUnreadable: boolean): void => {
    const isRefused = isUnreadable || !isAllowed(text, props);
    setTyped({ text, isRefused });
    isAhead.current = true;
    pause.schedule(() => {
      isAhead.current = false;
      if (!isRefused) onChange(text === '' ? undefined : Number(text));
    });
    if (!waits && !isRefused) pause.flush();
  };
  return (
    <div onFocusOut={pause.flush} onKeyDown={({ key }) => key === 'Enter' && pause.flush()}>
      <InputField
        {...field}
        value={typed.text}
        refusal={typed.isRefused ? describeAllowed(props) : undefined}
        onInput={onInput}
      />
    </div>
  );
}
