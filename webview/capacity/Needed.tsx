/** What the selected nodes mean for memory, processors and storage, and what decides their number. */
import type { VNode } from 'preact';
import type { CapacityHosts, PoolSteps } from '../../src/protocol/capacity';
import { Icon } from '../shared/icons';
import { Fold } from '../shared/Fold';

export function Remark({ text }: { readonly text: string }): VNode {
  return (
    <p class="remark">
      <Icon name="idea" />
      <span>{text}</span>
    </p>
  );
}

/** Shows how full the nodes are after the loss. */
export function Resources({ title, resources }: CapacityHosts): VNode {
  return (
    <Fold class="needed" title="How full they are" count={title}>
      <table class="bars resources">
        <tbody>
          {resources.map(({ name, needed, available, share, why, isLimit }) => (
            <tr key={name} class={isLimit ? 'limit' : undefined} title={why}>
              <th scope="row">{isLimit ? `${name} (limit)` : name}</th>
              <td class="bar" aria-hidden="true">
                {share !== null && (
                  <span>
                    <i class={share > 1 ? 'over' : undefined} style={{ width: `${Math.min(1, share) * 100}%` }} />
                  </span>
                )}
              </td>
              <td class="end">{available === null ? needed : `${needed} of ${available}`}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Fold>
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
