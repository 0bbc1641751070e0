/** The fields of the page *Targets*: the first tiers, and a missing fact. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { FactField, FirstTiersForm, TargetsAction } from '../../src/protocol/targets';
import { Button } from '../shared/controls';
import { InputField } from '../shared/Field';

export type Act = (action: TargetsAction, ...texts: readonly string[]) => void;

export function Fact({ label, example, act }: FactField & { readonly act: Act }): VNode {
  const [text, setText] = useState('');
  const isEmpty = text.trim() === '';
  const add = (): void => {
    if (!isEmpty) act('setFact', label, text);
  };
  return (
    <div class="missing-fact">
      <div onKeyDown={({ key }) => key === 'Enter' && add()}>
        <InputField label={label} usual={example} value={text} onInput={setText} />
      </div>
      <Button disabled={isEmpty} onClick={add}>
        Add to Design
      </Button>
    </div>
  );
}

const targets = ['RTO', 'RPO', 'Disaster RTO', 'Disaster RPO'];

export function FirstTiers({ tiers, holders, act }: FirstTiersForm & { readonly act: Act }): VNode {
  const [rows, setRows] = useState(tiers.map(({ texts }) => texts));
  const field = (row: number, column: number, label: string) => ({
    'aria-label': label,
    value: rows[row]?.[column],
    onInput: ({ currentTarget: { value } }: { currentTarget: { value: string } }) =>
      setRows(rows.map((texts, index) => (index === row ? texts.with(column, value) : texts))),
  });
  return (
    <>
      <table class="first-tiers number">
        <thead>
          <tr>
            <td rowSpan={2} />
            <th colSpan={2}>A component fails</th>
            <th colSpan={2}>Disaster</th>
            <th rowSpan={2}>For</th>
          </tr>
          <tr>
            {['RTO', 'RPO', 'RTO', 'RPO'].map((head, index) => (
              <th key={index}>{head}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {tiers.map(({ name }, row) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {targets.map((target, column) => (
                <td key={target}>
                  <input maxLength={64} {...field(row, column, `${target} of ${name}`)} />
                </td>
              ))}
              <td>
                <select {...field(row, targets.length, `${name} is for`)}>
                  {holders.map(({ value, label }) => (
                    <option key={value} value={value}>
                      {label}
                    </option>
                  ))}
                </select>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <div class="actions">
        <Button primary onClick={() => act('addTiers', ...rows.flat())}>
          Add to Design
        </Button>
      </div>
    </>
  );
}
