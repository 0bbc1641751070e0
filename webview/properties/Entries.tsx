/** Controls for several names: a list, and the needs of an application as rows of alternatives. */

import type { VNode } from 'preact';
import type { FieldChoice } from '../../src/protocol/properties';
import { IconButton } from '../shared/controls';
import { Icon } from '../shared/icons';
import { ChoiceControl, type ControlProps } from './controls';

interface NamesProps extends Omit<ControlProps, 'value'> {
  readonly choices: readonly FieldChoice[];
  /** The button that had the keyboard is about to disappear. */
  readonly onRemove: () => void;
}

interface EntriesProps extends NamesProps {
  readonly items: readonly FieldChoice[];
  /** Shown in the dropdown in place of the placeholder. */
  readonly text: string | undefined;
  readonly onChange: (values: readonly string[]) => void;
}

export function Entries({ items, choices, onChange, onRemove, ...common }: EntriesProps): VNode {
  const listed = items.map((item) => item.value);
  return (
    <div class="entries">
      {items.length > 0 && (
        <ul aria-label={common.label}>
          {items.map((item, index) => (
            <li key={item.value}>
              <span>{item.label}</span>
              <IconButton
                title={`Remove ${item.label} from ${common.label}`}
                onClick={() => {
                  onChange(listed.filter((_, at) => at !== index));
                  onRemove();
                }}
              >
                <Icon name="close" size={12} />
              </IconButton>
            </li>
          ))}
        </ul>
      )}
      <ChoiceControl
        {...common}
        value=""
        choices={[{ value: '', label: 'Add…' }, ...choices.filter((choice) => !listed.includes(choice.value))]}
        onSelect={(added) => onChange([...listed, added])}
      />
    </div>
  );
}

interface NeedsProps extends NamesProps {
  readonly rows: readonly (readonly FieldChoice[])[];
  readonly onChange: (expression: string) => void;
}

export function Needs({ rows, onChange, ...common }: NeedsProps): VNode {
  const all = [...rows, []];
  const change = (index: number, values: readonly string[]): void => {
    // A name that was needed on its own moves to the row in which it becomes an alternative.
    const kept = all
      .map((row, at) => (at === index ? values : row.map(({ value }) => value)))
      .filter((row, at) => row.length > 1 || row.some((value) => at === index || !values.includes(value)));
    onChange(
      kept.map((row) => (row.length > 1 && kept.length > 1 ? `(${row.join(' or ')})` : row.join(' or '))).join(' and '),
    );
  };
  return (
    <div class="need-rows">
      {all.map((items, index) => (
        <Entries
          {...common}
          {...(items.length > 0 && { name: `${common.name}.${index}`, label: `Alternatives in row ${index + 1}` })}
          key={items.length > 0 ? index : 'new'}
          items={items}
          text={items.length > 0 ? 'or…' : index > 0 ? 'Add…' : undefined}
          onChange={(values) => change(index, values)}
        />
      ))}
    </div>
  );
}
