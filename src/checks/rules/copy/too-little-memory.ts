/** The rule `copy/too-little-memory`, explained in docs/rules/copy/too-little-memory.md. */

import { writeSize } from '../../../language/schema/units';
import { bytesPerMb, formatMemory, replicaMemoryFor } from '../../../model/memory';
import { sum } from '../../../util/arrays';
import { setAttribute } from '../../edits/text';
import { formatSomeNames } from '../../phrases';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Finds servers on which not all replicas can start. */
export const tooLittleReplicaMemory: DeclarationRule = {
  code: 'copy/too-little-memory',
  severity: 'warning',
  about: ['server'],
  check: ({ parts }, { cluster, facts }) =>
    parts.servers.flatMap((server) => {
      const { memory } = server.values;
      if (memory === undefined) return [];
      const replications = cluster.replications.all.filter(({ values }) => values.destination?.key === server.key);
      const sizes = replications.flatMap(({ key }) => facts.replicaBytes(key));
      const needed = sum(sizes);
      if (needed <= memory) return [];
      const enough = replicaMemoryFor(sizes);
      const format = (bytes: number): string => formatMemory(bytes / bytesPerMb);
      const edits = [setAttribute(server, 'memory', writeSize(enough))];
      return {
        message: `The replicas of ${formatSomeNames(replications)} need ${format(needed)} of memory, but ${server.name} has ${format(memory)}.`,
        detail: 'Replicas start in turns, by priority and then by RTO. A turn only starts if all of it fits.',
        place: writtenValueOf(server, 'memory'),
        fixes: [{ title: `Give ${server.name} ${format(enough)} for replicas`, preferred: false, edits }],
      };
    }),
};
