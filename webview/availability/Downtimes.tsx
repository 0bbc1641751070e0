/** The downtimes in a year, each as a bar that is divided by its causes. */
import type { VNode } from 'preact';
import type { DowntimeCause, DowntimeRow } from '../../src/protocol/availability';
import { distinct, sumBy } from '../../src/util/arrays';

/** Classes that differ in both color and pattern. */
const fills = ['solid', 'rising', 'upright', 'hollow', 'falling', 'level'] as const;

function totalOf(causes: readonly DowntimeCause[]): number {
  return sumBy(causes, ({ downtime_ms }) => downtime_ms);
}

/** All bars have one scale, and a cause has the same fill in each. The list below a bar says the same in words. */
export function Downtimes({ rows }: { readonly rows: readonly DowntimeRow[] }): VNode {
  const longest_ms = Math.max(1, ...rows.map(({ causes }) => totalOf(causes)));
  const names = distinct(rows.flatMap(({ causes }) => causes.map(({ name }) => name)));
  const fillOf = ({ name }: DowntimeCause): string | undefined => fills[names.indexOf(name) % fills.length];
  return (
    <table class="downtimes">
      <thead>
        <tr>
          <th scope="col">A year</th>
          <th scope="col" class="end">
            Down
          </th>
          <th scope="col" class="end">
            Available
          </th>
        </tr>
      </thead>
      {rows.map(({ name, members, down, available, causes }) => (
        <tbody key={members}>
          <tr>
            <th scope="rowgroup" title={members}>
              {name}
            </th>
            <td class="end">
              <b>{down}</b>
            </td>
            <td class="end">{available}</td>
          </tr>
          {causes.length > 0 && (
            <tr>
              <td colSpan={3}>
                <div class="cause-bar" aria-hidden="true" style={{ width: `${(100 * totalOf(causes)) / longest_ms}%` }}>
                  {causes.map((cause) => (
                    <i
                      key={cause.name}
                      class={fillOf(cause)}
                      style={{ flexGrow: (100 * cause.downtime_ms) / totalOf(causes) }}
                    />
                  ))}
                </div>
                <ul class="cause-list" aria-label="Causes">
                  {causes.map((cause) => (
                    <li key={cause.name}>
                      <i class={fillOf(cause)} />
                      <span class="cause-time">{cause.down}</span>
                      <span>
                        {cause.name}
                        {cause.frequency !== '' && <span class="quiet">{`, ${cause.frequency}`}</span>}
                      </span>
                    </li>
                  ))}
                </ul>
              </td>
            </tr>
          )}
        </tbody>
      ))}
    </table>
  );
}
