/** The controls that select which failures are simulated. */
import type { ComponentChildren, VNode } from 'preact';
import type { FromTolerancePage, ToleranceTable } from '../../src/protocol/tolerance';
import { formatNumber } from '../../src/util/text';
import { Icon } from '../shared/icons';
import { Fold } from '../shared/Fold';

/** The results, and the function that sends a message to the extension. */
export interface TableProps {
  readonly table: ToleranceTable;
  readonly send: (message: FromTolerancePage) => void;
}

/** The numbers of simultaneous failures that can be selected. */
export const failureCounts = [1, 2, 3] as const;

function chosenKinds({ kinds }: ToleranceTable): readonly string[] {
  return kinds.filter(({ isChosen }) => isChosen).map(({ kind }) => kind);
}

/** Simulates the same kinds of elements again, with another number of simultaneous failures. */
export function verifyFailures({ table, send }: TableProps, failures: number): void {
  send({ type: 'verify', failures, kinds: chosenKinds(table) });
}

interface OptionsFoldProps extends Pick<TableProps, 'table'> {
  readonly children: ComponentChildren;
}

/** Keeps the controls out of the way. Its title says how they differ from the usual choice. */
export function OptionsFold({ table, children }: OptionsFoldProps): VNode {
  const chosen = chosenKinds(table).length;
  const choices = [
    ...(table.failures > 1 ? [`${table.failures} failures at once`] : []),
    ...(chosen < table.kinds.length ? [`${chosen} of ${table.kinds.length} kinds of elements`] : []),
  ];
  return (
    <Fold title="Options and search" count={choices.join(', ')}>
      <div class="options">{children}</div>
    </Fold>
  );
}

/** Selects how many elements fail at once. */
export function FailureCount(props: TableProps): VNode {
  return (
    <div class="option">
      <span class="quiet">Failures at once</span>
      <div class="views" role="group" aria-label="Failures at once">
        {failureCounts.map((count) => (
          <button
            key={count}
            type="button"
            aria-pressed={props.table.failures === count}
            onClick={() => verifyFailures(props, count)}
          >
            {count}
          </button>
        ))}
      </div>
    </div>
  );
}

/** Selects the kinds of elements that fail. */
export function FailingKinds({ table, send }: TableProps): VNode {
  const chosen = chosenKinds(table);
  const toggle = (kind: string): void => {
    const kinds = chosen.includes(kind) ? chosen.filter((one) => one !== kind) : [...chosen, kind];
    send({ type: 'verify', failures: table.failures, kinds });
  };
  return (
    <div class="kinds" role="group" aria-label="What can fail">
      <span class="quiet">What can fail</span>
      {table.kinds.map(({ kind, count, isChosen }) => (
        <button
          key={kind}
          type="button"
          class="chip"
          aria-pressed={isChosen}
          title={`${isChosen ? 'Leave out' : 'Include'} ${formatNumber(count)} of kind ${kind}`}
          onClick={() => toggle(kind)}
        >
          {isChosen && <Icon name="check" size={12} />}
          {kind}
        </button>
      ))}
    </div>
  );
}
