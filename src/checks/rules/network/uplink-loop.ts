/** The rule `network/uplink-loop`, explained in docs/rules/network/uplink-loop.md. */

import type { Cluster } from '../../../model/cluster';
import type { Switch } from '../../../model/elements';
import { cutOffSwitches } from '../../../model/single-paths';
import { formatList } from '../../../util/text';
import { attributeIn, removeStatement } from '../../edits/text';
import { writtenValueOf } from '../../queries/syntax';
import type { DesignRule, Found } from '../../rule';

/** Finds switches whose uplinks only lead to each other, so that none of them reaches the outside. */
export const uplinkLoop: DesignRule = {
  code: 'network/uplink-loop',
  severity: 'error',
  checkAll: ({ cluster }) => {
    const loops: (readonly Switch[])[] = [];
    for (const start of cutOffSwitches(cluster)) {
      const loop = loopFrom(cluster, start);
      if (!loops.some((known) => known.some((one) => loop.includes(one)))) loops.push(loop);
    }
    return loops.flatMap(loopFinding);
  },
};

/** Follows the first uplink of each switch until one repeats, and returns the switches of that loop. */
function loopFrom({ switches }: Cluster, start: Switch): readonly Switch[] {
  const path = new Set<Switch>();
  let next: Switch | undefined = start;
  for (; next && !path.has(next); next = switches.get(next.values.uplinks?.[0]?.key)) path.add(next);
  return next ? [...path].slice([...path].indexOf(next)) : [];
}

function loopFinding(loop: readonly Switch[]): readonly Found[] {
  const last = loop.at(-1);
  if (!last) return [];
  const written = attributeIn(last.block, 'uplinks');
  const problem =
    loop.length === 1
      ? `Switch ${last.name} is its own uplink, so it does not reach`
      : `The uplinks of ${formatList(loop.map(({ name }) => name))} form a loop, so none of them reaches`;
  const edits = written ? [removeStatement(last.declaration, written.span)] : [];
  return [
    {
      message: `${problem} clients or the witness.`,
      detail: 'Leave out uplinks on a switch that is connected to the outside.',
      place: writtenValueOf(last, 'uplinks'),
      fixes: written ? [{ title: `Connect ${last.name} to the outside`, preferred: false, edits }] : [],
    },
  ];
}
