/** Finds out which services a doubt is about, so that it leaves the targets and expectations of the others alone. */
import type { Declaration } from '../../language/declaration';
import { membersBehind, unitOfMember, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { present } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { servicesOf, type Service } from '../failures/services';
import { dependentsFinder } from '../failures/untested';
import { designDoubts, serviceBlocks, type Doubt } from './doubts';

/** A doubt in any other block, such as a node, a disk or `defaults`, can concern every service. */
function declaresService({ blocks }: Declaration): boolean {
  return blocks.every(({ keyword }) => serviceBlocks.includes(keyword.text));
}

function declarationsOf(cluster: Cluster, { machine, group, name }: Service): readonly Declaration[] {
  const key = name.toLowerCase();
  const element = machine ?? group ?? cluster.guestClusters.get(key) ?? cluster.nlbClusters.get(key);
  return present(element?.declaration);
}

/** The first place is that of the finding. The others only explain it. */
function concernsAll({ places = [] }: Doubt): boolean {
  const [own] = places;
  return own !== undefined && !declaresService(own.declaration);
}

interface DoubtedParts {
  /** The gravest doubt that can concern every service. */
  readonly ofAll: Doubt | undefined;
  readonly byDeclaration: ReadonlyMap<Declaration, Doubt>;
}

const doubtedParts = memoize((cluster: Cluster): DoubtedParts => {
  const blocking = designDoubts(cluster).filter(({ blocks }) => blocks);
  const ofAll = blocking.find(concernsAll);
  const byDeclaration = new Map<Declaration, Doubt>();
  if (ofAll || blocking.length === 0) return { ofAll, byDeclaration };

  for (const doubt of blocking.toReversed())
    for (const { declaration } of doubt.places ?? []) byDeclaration.set(declaration, doubt);
  const withDependents = dependentsFinder(cluster);
  for (const service of servicesOf(cluster)) {
    const [doubt] = declarationsOf(cluster, service).flatMap((own) => byDeclaration.get(own) ?? []);
    if (!doubt) continue;
    for (const declaration of withDependents([service]).flatMap((other) => declarationsOf(cluster, other)))
      if (!byDeclaration.has(declaration)) byDeclaration.set(declaration, doubt);
  }
  return { ofAll, byDeclaration };
});

/** Returns a doubt that blocks, and is about a member or something that it needs. Without a member, any such doubt counts. */
export function blockingDoubtOf(cluster: Cluster, member?: Member): Doubt | undefined {
  if (!member) return designDoubts(cluster).find(({ blocks }) => blocks);
  const { ofAll, byDeclaration } = doubtedParts(cluster);
  if (ofAll || byDeclaration.size === 0) return ofAll;
  const units = [...membersBehind(cluster, member)].flatMap((needed) => present(unitOfMember(cluster, needed)));
  return units.flatMap(({ declaration }) => byDeclaration.get(declaration) ?? [])[0];
}
