/** What the design has and needs, with the buttons that change it, and the space in its pools. */
import type { VNode } from 'preact';
import type { CapacityHosts, CapacityValues, NeedRow, PoolSteps } from '../../src/protocol/capacity';
import type { RemedyView } from '../../src/protocol/remedies';
import { Button, LinkButton } from '../shared/controls';
import { Icon } from '../shared/icons';
import { Fold } from '../shared/Fold';
import { RemedyRows } from '../shared/Remedies';
import type { PartProps } from './part';

export function Remark({ text }: { readonly text: string }): VNode {
  return (
    <p class="remark">
      <Icon name="idea" />
      <span>{text}</span>
    </p>
  );
}

export function Priority({ remedy, act }: PartProps & { readonly remedy: RemedyView }): VNode {
  return (
    <section class="priority" aria-label="Without a purchase">
      <RemedyRows
        remedies={[remedy]}
        onAction={(type) => act(type === 'applyRemedy' ? 'usePriority' : 'showPriority')}
      />
    </section>
  );
}

function sizingKey({ newMemory, newCores, keepsDrives = false, keepsNodes }: CapacityValues): string {
  return JSON.stringify([newMemory, newCores, keepsDrives, keepsNodes]);
}

/** The text says the same as the bar. */
function Load({ load, loadShare }: NeedRow): VNode {
  return (
    <td class="quiet">
      {loadShare !== undefined && (
        <div class="load-bar" aria-hidden="true">
          <i style={{ width: `${100 * Math.min(1, loadShare)}%` }} />
        </div>
      )}
      {load}
    </td>
  );
}

export function Needs({ hosts, values, act }: PartProps & { readonly hosts: CapacityHosts }): VNode | null {
  const { needs, alternative, canApply } = hosts;
  if (!needs) return null;
  const { isNew, loadTitle, rows } = needs;
  // The buttons take the values of the form, so they wait until the table is about these.
  const isReady = sizingKey(hosts.values) === sizingKey(values);
  return (
    <section class="needs" aria-label="What is needed">
      <table>
        <thead>
          <tr>
            <td />
            {!isNew && (
              <th scope="col" class="end">
                Has
              </th>
            )}
            <th scope="col" class="end">
              Needs
            </th>
            {loadTitle && <th scope="col">{loadTitle}</th>}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={index}>
              <th scope="row">{row.name}</th>
              {!isNew && <td class="end">{row.has}</td>}
              <td class="end">{row.isMissing ? <b>{row.needs}</b> : row.needs}</td>
              {loadTitle && <Load {...row} />}
            </tr>
          ))}
        </tbody>
      </table>
      {alternative && <Remark text={alternative} />}
      {canApply && (
        <div class="actions">
          <Button primary disabled={!isReady} onClick={() => isReady && act('useNodes')}>
            Apply to Design
          </Button>
          {isReady && <LinkButton onClick={() => act('showNodes')}>Show Change</LinkButton>}
        </div>
      )}
    </section>
  );
}

export function Pool({ title, steps }: PoolSteps): VNode {
  return (
    <Fold class="pool" title={title}>
      <table>
        <tbody>
          {steps.map(({ name, size, why }) => (
            <tr key={why}>
              <th scope="row">{name}</th>
              <td class="end">{size}</td>
              <td class="quiet">{why}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Fold>
  );
}
