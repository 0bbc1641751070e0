/** What the selected nodes mean for memory, processors and storage, what decides their number, and how it is calculated. */
import type { VNode } from 'preact';
import type { CapacityHosts, PoolSteps, RemarkView } from '../../src/protocol/capacity';
import { Icon } from '../shared/icons';
import { Fold } from '../shared/parts';
import { WhyNot } from '../shared/planning';

export function Remark({ title, text }: RemarkView): VNode {
  return (
    <div class="remark">
      <Icon name="idea" />
      <div>
        <b>{title}</b>
        <p>{text}</p>
      </div>
    </div>
  );
}

/** Shows how full the nodes are after the loss. */
export function Resources({ title, ratio, resources, remarks }: CapacityHosts): VNode {
  return (
    <section class="needed">
      <h3>
        {title} {ratio !== null && <span>{ratio}</span>}
      </h3>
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
      {remarks.map((remark) => (
        <Remark key={remark.title} {...remark} />
      ))}
    </section>
  );
}

function Pool({ title, steps }: PoolSteps): VNode {
  return (
    <figure class="pool">
      <figcaption>{title}</figcaption>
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
    </figure>
  );
}

/** The reasons behind the number of nodes and the figures, folded. */
export function Calculation({ today, why, resources, pools, note }: CapacityHosts): VNode {
  return (
    <Fold class="calculation" title="How this is calculated">
      {today && <WhyNot why={today} />}
      {why && <WhyNot why={why} />}
      {resources.map((one) => (
        <p key={one.name}>
          <b>{one.name}.</b> {one.why}
        </p>
      ))}
      {pools.map((pool) => (
        <Pool key={pool.title} {...pool} />
      ))}
      {note !== null && <p>{note}</p>}
    </Fold>
  );
}
