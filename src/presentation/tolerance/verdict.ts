/** Phrases about failures that several verdicts share. */
import { elementsFailedBy, type Fault } from '../../analysis/failures/faults';
import type { Cluster } from '../../model/cluster';
import { elementKinds } from '../../model/kinds';
import { providerKey } from '../../model/needs/storage';
import { distinct, groupBy } from '../../util/arrays';
import { formatCount, formatList } from '../../util/text';

/** Returns the plural of a kind of fault. */
export function pluralOfKind(kind: Fault['kind']): string {
  return elementKinds[kind].plural;
}

/** Returns `with its 5 disks`: what fails with a single point of failure. Empty if none of that is a single point of its own. */
export function describeParts(cluster: Cluster, whole: Fault, parts: ReadonlyMap<Fault, Fault>): string {
  const own = [...parts].flatMap(([part, of]) => (of === whole ? [part] : []));
  if (own.length === 0) return '';
  const { nodes, disks } = elementsFailedBy(cluster, [whole]);
  const counts = [...groupBy(own, ({ kind }) => kind)].map(([kind, [first]]) => {
    const size = kind === 'node' ? nodes.size : cluster.disks.all.filter((disk) => disks.has(providerKey(disk))).length;
    return size === 1 ? `${kind} ${first.name}` : formatCount(size, kind, pluralOfKind(kind));
  });
  return `with its ${formatList(counts)}`;
}

/** Returns `7 single failures of nodes and disks`. */
export function formatFailureSets(count: number, failures: number, faults: readonly Fault[], ordered = false): string {
  const kinds = distinct(faults.map(({ kind }) => (kind === 'witness' ? 'the witness' : pluralOfKind(kind))));
  const sets =
    failures === 1
      ? formatCount(count, 'single failure')
      : `${formatCount(count, ordered ? 'sequence' : 'combination')} of up to ${failures} failures`;
  return `${sets} of ${formatList(kinds)}`;
}
