/** What the failure of the selected element affects: one paragraph of names for each effect and kind. */

import { Fragment, type VNode } from 'preact';
import type { ConsequenceGroup, Diagram } from '../../src/diagram/diagram';
import { formatNumber } from '../../src/util/text';
import { LinkButton } from '../shared/controls';
import { Icon } from '../shared/icons';
import type { PanelAction } from './state';

type Act = (action: PanelAction) => void;

function Group({ group, act }: { readonly group: ConsequenceGroup; readonly act: Act }): VNode {
  const { level, title, count, listed } = group;
  return (
    <li>
      <Icon name={level === 'down' ? 'error' : 'warning'} size={14} />
      <p>
        <b>{`${title}:`}</b>
        {listed.map(({ element, name, remark }, index) => (
          <Fragment key={element}>
            {' '}
            <span class="member">
              <LinkButton onClick={() => act({ type: 'select', id: element })}>{name}</LinkButton>
              {remark !== '' && ` (${remark})`}
              {index < listed.length - 1 && ','}
            </span>
          </Fragment>
        ))}
        {count > listed.length && ` and ${formatNumber(count - listed.length)} more`}
      </p>
    </li>
  );
}

interface ConsequencesProps {
  readonly consequences: NonNullable<Diagram['dependents']>;
  readonly act: Act;
}

export function Consequences({ consequences: { condition, groups, reason }, act }: ConsequencesProps): VNode | null {
  if (groups.length === 0 && reason === undefined) return null;
  return (
    <div class="consequences">
      <p>{`${condition}:`}</p>
      <ul aria-label={condition}>
        {groups.map((group) => (
          <Group key={group.title} group={group} act={act} />
        ))}
      </ul>
      {reason !== undefined && <p class="quiet">{reason}</p>}
    </div>
  );
}
