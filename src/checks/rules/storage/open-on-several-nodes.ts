/** The rule `storage/open-on-several-nodes`, explained in docs/rules/storage/open-on-several-nodes.md. */

import { blockHeaderOf } from '../../../language/declaration';
import type { Disk } from '../../../model/elements';
import { distinct, ofEach } from '../../../util/arrays';
import { sharedVolumeFix } from '../../edits/shared-volume';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { diskHomeOf } from '../../queries/disks';
import { disksIn } from '../../queries/elements';
import { hasMisspelled, writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds ordinary disks from which virtual machines outside roles run on different nodes. */
export const openOnSeveralNodes: DeclarationRule = {
  code: 'storage/open-on-several-nodes',
  severity: 'warning',
  mayReportErrors: true,
  about: ['disk'],
  check: (bound, design) => ofEach(disksIn(bound), (disk) => checkDisk(design, disk)),
};

function checkDisk({ cluster, facts }: Checked, disk: Disk): readonly Found[] {
  if (disk.values.shared_volume) return [];
  const machines = facts.standaloneOnDisk(disk.key).filter(({ values }) => values.state === 'running');
  const nodes = distinct(machines.flatMap(({ values }) => cluster.nodes.get(values.host?.key) ?? []));
  if (nodes.length < 2) return [];
  const home = diskHomeOf(cluster, disk);
  if (home.kind === 'share') return [];
  // Other rules report these mistakes.
  if (facts.passthroughUsers(disk.key).length > 0 || hasMisspelled(disk, 'shared_volume')) return [];
  return [
    {
      // Nothing keeps the nodes from opening a disk outside the cluster.
      severity: home.kind === 'unclustered' ? 'warning' : 'error',
      message: `${formatSomeNames(nodes)} run virtual machines from disk ${disk.name}, which only one node can have open.`,
      detail: 'Use a Cluster Shared Volume, or give each node a disk of its own.',
      place: blockHeaderOf(disk),
      related: machines.map((machine) => ({
        place: writtenValueOf(machine, 'host'),
        message: `${machine.name} has a file on ${disk.name}.`,
      })),
      fixes: sharedVolumeFix(cluster, disk),
    },
  ];
}
