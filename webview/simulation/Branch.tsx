/** A run and its branch: the switch between them, and their comparison. */

import type { VNode } from 'preact';
import type { BranchView } from '../../src/protocol/branch';
import { formatCount } from '../../src/util/text';
import type { SendFromPanel } from '../diagram/host';
import { Icon } from '../shared/icons';
import { BranchOutages } from './BranchOutages';
import { Disclosure } from './parts';
import './branch.css';

const sides = ['own', 'other'] as const;
const names = { own: 'Original', other: 'Branch' } as const;

export function RunSwitch({ branch, send }: { readonly branch: BranchView; readonly send: SendFromPanel }): VNode {
  const show = (side: BranchView['shown']): void => {
    if (side !== branch.shown) send({ type: 'session', action: 'switchRun' });
  };
  return (
    <div class="run-switch" role="group" aria-label="Run">
      {sides.map((side) => (
        <button
          key={side}
          type="button"
          class="with-icon"
          aria-pressed={side === branch.shown}
          onClick={() => show(side)}
        >
          {side === 'other' && <Icon name="branch" size={14} />}
          {names[side]}
        </button>
      ))}
    </div>
  );
}

export function Comparison({ branch, time_ms }: { readonly branch: BranchView; readonly time_ms: number }): VNode {
  const count = branch.outages.length + branch.unlistedOutages;
  return (
    <section class="comparison" aria-label="Comparison of both runs">
      <table>
        <colgroup>
          <col class="what" />
        </colgroup>
        <thead>
          <tr>
            <th scope="col">Whole run</th>
            <th scope="col">{names.own}</th>
            <th scope="col">{names.other}</th>
          </tr>
        </thead>
        <tbody>
          {branch.metrics.map(({ label, own, other }) => (
            <tr key={label} class={own === other ? 'same' : 'differs'}>
              <th scope="row">{label}</th>
              <td>{own}</td>
              <td>
                {other}
                {own !== other && <span class="unseen"> (differs)</span>}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {count > 0 && (
        <Disclosure title={formatCount(count, 'outage differs', 'outages differ')} isOpen={false}>
          <BranchOutages difference={branch} time_ms={time_ms} names={names} />
        </Disclosure>
      )}
    </section>
  );
}
