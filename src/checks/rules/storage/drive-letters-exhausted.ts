/** The rule `storage/drive-letters-exhausted`, explained in docs/rules/storage/drive-letters-exhausted.md. */

import { blockHeaderOf } from '../../../language/declaration';
import type { ClusterNode, Volume } from '../../../model/elements';
import { countOf } from '../../../util/text';
import { anyKey } from '../../facts/fact';
import type { Checked } from '../../facts/types';
import { freeLetterCount, nodesOfDisk } from '../../queries/disks';
import { blockLabelOf } from '../../queries/syntax';
import type { DesignRule, Found } from '../../rule';

/** Finds nodes with fewer free drive letters than volumes. Only the node with the largest shortage is reported. */
export const driveLettersExhausted: DesignRule = {
  code: 'storage/drive-letters-exhausted',
  severity: 'warning',
  checkAll: (design) => {
    const nodes = design.cluster.nodes.all;
    const fewest = Math.min(...nodes.map(freeLetterCount));
    const volumes = design.facts.letteredVolumes(anyKey).length > fewest ? lettered(design) : [];
    const [worst] = nodes
      .map((node) => ({ node, own: volumesOf(volumes, node), free: freeLetterCount(node) }))
      .filter(({ own, free }) => own.length > free)
      .sort((one, other) => other.own.length - other.free - (one.own.length - one.free));
    return worst ? exhausted(worst.node, worst.own, worst.free) : [];
  },
};

/** A volume of a clustered disk with a drive letter, and the nodes that can bring it online. */
interface Lettered {
  readonly volume: Volume;
  readonly nodes: ReadonlySet<ClusterNode>;
}

function lettered({ cluster, facts }: Checked): readonly Lettered[] {
  return facts.letteredVolumes(anyKey).flatMap((volume) => {
    const disk = cluster.disks.get(volume.disk);
    return disk ? [{ volume, nodes: new Set(nodesOfDisk(cluster, disk)) }] : [];
  });
}

function volumesOf(volumes: readonly Lettered[], node: ClusterNode): readonly Volume[] {
  return volumes.flatMap(({ volume, nodes }) => (nodes.has(node) ? [volume] : []));
}

function exhausted(node: ClusterNode, own: readonly Volume[], free: number): readonly Found[] {
  const first = own[free];
  if (!first) return [];
  return [
    {
      message: `${node.name} has only ${countOf(free, 'drive letter')} left for ${countOf(own.length, 'volume')}: after enough failovers, some files cannot be found.`,
      detail: 'Mount volumes in folders, or use their GUIDs in paths.',
      place: blockLabelOf(first),
      related: [
        {
          place: blockHeaderOf(node),
          message: `${node.name} needs some letters itself: for its local drives, the DVD drive, and A and B.`,
        },
      ],
    },
  ];
}
