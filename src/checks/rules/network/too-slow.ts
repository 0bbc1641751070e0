/** The rule `network/too-slow`, explained in docs/rules/network/too-slow.md. */

import { speedUnits, writeSpeed } from '../../../language/schema/units';
import type { Network } from '../../../model/elements';
import { carriesHeartbeats } from '../../../model/networks';
import { isPool } from '../../../model/pools';
import { setValueOf } from '../../edits/value-fixes';
import { blockStating, elementsIn } from '../../queries/elements';
import { storagesOn } from '../../queries/network-uses';
import { isPlausible } from '../../queries/quantities';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** In Mbps ("Storage Spaces Direct hardware requirements", Microsoft). */
const minimumSpeed = 10 * speedUnits.Gbps;

/** Finds networks of a pool whose stated speed is too low. A pool that lists none uses the fastest cluster network. */
export const networkTooSlow: DeclarationRule = {
  code: 'network/too-slow',
  severity: 'warning',
  about: ['network'],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    elementsIn(bound, 'network').flatMap((network) => {
      const source = blockStating(bound, network, 'speed');
      if (!source || network.values.speed >= minimumSpeed || cluster.nodes.all.length < 2) return [];
      const speedOf = (other: Network): number =>
        blockStating(bound, other, 'speed') ? other.values.speed : minimumSpeed;
      const carriers = cluster.networks.all.filter(carriesHeartbeats);
      const isFastest = carriers.toSorted((a, b) => speedOf(a) - speedOf(b)).at(-1) === network;
      const unlisted = isFastest ? cluster.storages.all.filter(({ values }) => !values.networks) : [];
      const pool = [...storagesOn(cluster, network), ...unlisted].find(isPool);
      if (!pool || !isPlausible(network, 'speed')) return [];
      return {
        message: `Network ${network.name} has ${writeSpeed(network.values.speed)}, but pool ${pool.name} requires at least ${writeSpeed(minimumSpeed)}.`,
        detail: 'Storage Spaces Direct sends every write and every repair over it.',
        place: writtenValueOf(source, 'speed'),
        related: [{ place: writtenValueOf(pool, 'networks'), message: `${pool.name} is here.` }],
        fixes: [setValueOf(source, 'speed', writeSpeed(minimumSpeed))],
      };
    }),
};
