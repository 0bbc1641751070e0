import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Explained, PlanReason } from '../../src/protocol/pages';
import { Field } from './Field';
import { ToolButton } from './controls';
import { Icon } from './icons';
import type { PlanHost, PlanShown } from './plan-state';

interface WorkProps {
  readonly shown: PlanShown;
  readonly host: PlanHost;
}

/** What is being calculated, and a button to stop it if it takes long. */
export function Work({ shown: { isWorking, progress, isStopped }, host }: WorkProps): VNode | null {
  if (isStopped) {
    return (
      <ToolButton
        title="Calculate the answers again"
        icon={<Icon name="again" />}
        onClick={() => host.send({ type: 'again' })}
      >
        Calculate
      </ToolButton>
    );
  }
  if (!isWorking) return null;
  if (!progress) return <span class="subtitle working">Calculating…</span>;
  return (
    <>
      <span class="subtitle">Calculating…</span>
      <progress aria-label="Calculated" value={progress.done} max={progress.total} />
      <ToolButton title="Stop the calculation" icon={<Icon name="stop" />} onClick={() => host.send({ type: 'stop' })}>
        Stop
      </ToolButton>
    </>
  );
}

export function Why({ why }: { readonly why: PlanReason }): VNode {
  return (
    <p class="why">
      <Icon name="information" />
      <span>
        <b>{why.question}</b> {why.text}
      </span>
    </p>
  );
}

/** A figure that says why when it is selected. */
export function Explanation({ text, why }: Explained): VNode {
  return (
    <details class="asked">
      <summary title={`Why ${text}?`}>{text}</summary>
      <p>{why}</p>
    </details>
  );
}

interface RowProps {
  /** Cells before the figure. */
  readonly children: ComponentChildren;
  readonly figure: Explained | null;
  readonly columns: number;
  readonly class?: string | undefined;
}

/** A row of a table that ends with a figure, and says why below when the figure is selected. */
export function ExplainedRow({ children, figure, columns, ...look }: RowProps): VNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <tr {...look}>
        {children}
        <td class="end">
          {figure && (
            <button
              type="button"
              class="figure"
              title={`Why ${figure.text}?`}
              aria-expanded={isOpen}
              onClick={() => setOpen(!isOpen)}
            >
              {figure.text}
            </button>
          )}
        </td>
      </tr>
      {isOpen && figure && (
        <tr>
          <td class="reason" colSpan={columns}>
            {figure.why}
          </td>
        </tr>
      )}
    </>
  );
}

interface AmountProps {
  readonly label: string;
  readonly unit: string;
  readonly value: number;
  readonly most: number;
  readonly onChange: (value: number) => void;
  /** Values of a slider beside the field. */
  readonly steps?: readonly number[];
}

/** A number with its unit. What is being typed stays as it is until it is a number that can be used. */
export function Amount({ label, unit, value, most, onChange, steps }: AmountProps): VNode {
  const [text, setText] = useState(String(value));
  useEffect(() => {
    setText((typed) => (Number(typed) === value ? typed : String(value)));
  }, [value]);
  const step = steps?.findLastIndex((one) => one <= value) ?? 0;
  return (
    <div class="amount">
      <Field
        label={label}
        unit={unit}
        most={most}
        value={text}
        onInput={(typed) => {
          setText(typed);
          if (Number(typed) > 0 && Number(typed) <= most) onChange(Number(typed));
        }}
      />
      {steps && (
        <input
          type="range"
          aria-label={label}
          aria-valuetext={`${value} ${unit}`}
          min={0}
          max={steps.length - 1}
          value={Math.max(0, step)}
          onInput={({ currentTarget }) => onChange(steps[Number(currentTarget.value)] ?? value)}
        />
      )}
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
export function Choice({ label, value, options, onChange }: ChoiceProps): VNode {
  return (
    <label class="number">
      <span>{label}</span>
      <select value={value} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
        {options.map((one) => (
          <option key={one.value} value={one.value}>
            {one.label}
          </option>
        ))}
      </select>
    </label>
  );
}
