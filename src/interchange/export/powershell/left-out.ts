/** The lines under "Not in this script" for the blocks and attributes that a design states and a script leaves out. */
import type { Cluster } from '../../../model/cluster';
import { isStated } from '../../../model/stated';
import { shortListOf } from '../../../util/text';
import { comparedElements, type ComparedElement } from '../../compare/elements';
import { scriptCoverage, type BlockCoverage, type LeftOut } from './coverage';

/** A line counts further elements: the design has their names. */
const maxNames = 30;

export function leftOutNotes(cluster: Cluster): readonly string[] {
  const lines = new Map<LeftOut, Set<string>>();
  const add = (work: LeftOut, name: string): void => {
    lines.set(work, (lines.get(work) ?? new Set<string>()).add(name));
  };
  const visit = (element: ComparedElement, around?: ComparedElement): void => {
    const { kind, source, values, isImplied, inner } = element;
    if (!source || isImplied) return;
    const { block, attributes }: BlockCoverage = scriptCoverage[kind];
    // Volumes and replicas have no names of their own.
    const { name } = around?.kind === 'disk' ? around : element;
    if (typeof block === 'object') add(block, name);
    for (const [attribute, coverage] of Object.entries(attributes))
      if (typeof coverage === 'object' && isStated(cluster, { kind, values, ...source }, attribute))
        add(coverage, name);
    // The line for a block that is left out includes the blocks in it.
    if (block === 'scripted') for (const one of inner) visit(one, element);
  };
  for (const element of comparedElements(cluster)) visit(element);
  return [...lines].map(([{ what, advice }, names]) => `${what}: ${shortListOf([...names], maxNames)}. ${advice}`);
}
