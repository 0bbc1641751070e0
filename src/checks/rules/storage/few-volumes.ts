/** The rule `storage/few-volumes`, explained in docs/rules/storage/few-volumes.md. */

import { sizeUnits } from '../../../language/schema/units';
import { isPool, poolsOf, type Pool } from '../../../model/pools';
import { countOf } from '../../../util/text';
import { writtenValueOf } from '../../queries/syntax';
import type { DesignRule, Found } from '../../rule';

/** Finds pools that keep much data in fewer volumes than they have nodes. */
export const fewVolumes: DesignRule = {
  code: 'storage/few-volumes',
  severity: 'hint',
  checkAll: ({ cluster }) =>
    cluster.storages.all.some(isPool) ? poolsOf(cluster, cluster.nodes.all).flatMap(tooFew) : [],
};

/** Smaller volumes are not worth splitting. */
const largeVolume = 10 * sizeUnits.TB;

function tooFew({ storage, servers, volumes }: Pool): readonly Found[] {
  const large = volumes.find(({ disk: { values } }) => values.shared_volume && (values.size ?? 0) > largeVolume);
  if (!large || volumes.length >= servers.length) return [];
  return [
    {
      message: `Pool ${storage.name} has ${countOf(volumes.length, 'volume')} for ${servers.length} nodes. Microsoft recommends at least one for each node.`,
      detail: `Split ${large.disk.name}, so that every node can own a volume.`,
      place: writtenValueOf(large.disk, 'size'),
    },
  ];
}
