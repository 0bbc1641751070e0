/** The form that Import and Capacity share: what new nodes must survive, the growth, and the virtual processors on a core. */
import type { VNode } from 'preact';
import type { SizingForm, SizingValues } from '../../src/protocol/capacity';
import { NumberInput, type NumberProps } from './Field';
import './sizing.css';

/** A number that can be left empty. */
export function OptionalNumber(props: NumberProps & { readonly usual: string }): VNode {
  return (
    <div class="optional">
      <NumberInput {...props} />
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
