/** What redundancy has saved in a run. */

import { needOfMember, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { elementsIn, isNeedMet, type Need } from '../../model/needs/needs';
import { memberOutagesIn } from '../../run/applications';
import { subjectKey, type Run } from '../../run/trace';
import { distinct } from '../../util/arrays';
import { untestedSubjects } from '../result/statuses';

/** An application, guest cluster or NLB cluster that has no outage, although some of its members have. */
export interface KeptRunning {
  readonly name: string;
  readonly lost: readonly Member[];
  /** The alternatives to them that ran all the time. */
  readonly remaining: readonly Member[];
}

function remainingIn(need: Need<Member>, works: (member: Member) => boolean): readonly Member[] {
  if (need.kind !== 'some') return [];
  const met = need.of.filter((part) => isNeedMet(part, works));
  const hasLostAlternative = met.length < need.of.length && met.length >= need.enough;
  return hasLostAlternative ? elementsIn(met).filter(works) : met.flatMap((part) => remainingIn(part, works));
}

export function keptRunningIn(cluster: Cluster, run: Run): readonly KeptRunning[] {
  const outagesOf = memberOutagesIn(cluster, run);
  const untested = new Set(untestedSubjects(cluster, run).map(subjectKey));
  const works = (member: Member): boolean => outagesOf(member).length === 0 && !untested.has(subjectKey(member));
  return [...cluster.applications.all, ...cluster.guestClusters.all, ...cluster.nlbClusters.all]
    .filter(works)
    .flatMap((holder) => {
      const need = needOfMember(cluster, holder);
      const lost = distinct(elementsIn([need])).filter((member) =>
        outagesOf(member).some(({ began }) => began !== null),
      );
      // Alternatives that are down one after the other were never missing together.
      return lost.length > 0 && isNeedMet(need, works)
        ? { name: holder.name, lost, remaining: distinct(remainingIn(need, works)) }
        : [];
    });
}
