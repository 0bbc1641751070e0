import { isInCopies } from '../../analysis/single-failures';
import type { CutSets } from '../../analysis/cut-sets';
import type { Fault } from '../../analysis/fault';
import type { Cluster } from '../../model/cluster';
import { countOf, listOf } from '../../model/words';

/** Names the elements whose data no single fault takes completely: they are not single points of failure, even on lines of their own. */
function copiesText(cluster: Cluster, sets: CutSets['sets']): readonly string[] {
  const copied = sets
    .filter((set) => set.length === 1)
    .flatMap((set) => set.filter((fault) => isInCopies(cluster, fault)));
  if (copied.length === 0) return [];
  const names = listOf(copied.map(({ kind, name }) => `${kind} ${name}`));
  return [`The data of ${names} is in several places: no single failure takes all of it.`];
}

/** Formats cut sets as text, one on each line. */
export function cutSetsText(cluster: Cluster, { of, order, sets, checked }: CutSets): string {
  // Few faults are in thousands of sets, so each is written once.
  const names = new Map<Fault, string>();
  const nameOf = (fault: Fault): string => {
    const name = names.get(fault) ?? [fault.kind, fault.name].join(' ');
    names.set(fault, name);
    return name;
  };
  const lines = sets.map((set) => `  ${listOf(set.map(nameOf))}`);
  const sum = `${countOf(checked, 'combination')} of up to ${countOf(order, 'fault')} checked.`;
  if (sets[0]?.length === 0) return `${of.name} is unavailable even without a fault.\n`;
  if (lines.length === 0) return `${of.name} survives all of them: ${sum}\n`;
  return [`${of.name} becomes unavailable after the loss of:`, ...lines, ...copiesText(cluster, sets), sum, ''].join(
    '\n',
  );
}
