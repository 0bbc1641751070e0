/** Lists the services and applications that a failure affects, briefly enough to be read without scrolling. */

import { runResult } from '../../../analysis/result/result';
import { untestedSubjects } from '../../../analysis/result/statuses';
import type { ConsequenceGroup } from '../../../diagram/diagram';
import { describeAffectedCount, effectLevels, mergeEffects, type Effect } from '../../../diagram/preview';
import type { Cluster } from '../../../model/cluster';
import { lostResourcesOfPartialRole } from '../../../run/partial-roles';
import { downSubjectsOf } from '../../../run/status/statuses';
import type { Run, Subject, SubjectKind } from '../../../run/trace';
import { groupBy, unique } from '../../../util/arrays';
import { formatCount, formatSome } from '../../../util/text';
import { idOfSubject } from './failure-effects';

const maxListed = 50;

/** In the order of the list. Virtual machines come late, because they can be many. */
const nouns: readonly (readonly [SubjectKind, string])[] = [
  ['application', 'application'],
  ['guest_cluster', 'guest cluster'],
  ['nlb_cluster', 'NLB cluster'],
  ['group', 'role'],
  ['virtual_machine', 'VM'],
  ['workload', 'workload'],
];

interface Consequence {
  readonly subject: Subject;
  readonly element: string;
  readonly mayLoseData: boolean;
}

function consequencesIn(cluster: Cluster, run: Run): readonly Consequence[] {
  const { applications, affected } = runResult(cluster, run);
  const withOutage = [...applications, ...affected].flatMap(({ subject, mayLoseData }) =>
    downSubjectsOf(cluster, run, subject).map((part) => ({ subject: part, mayLoseData })),
  );
  const untested = untestedSubjects(cluster, run).map((subject) => ({ subject, mayLoseData: false }));
  return unique(
    [...withOutage, ...untested].map((entry) => ({ ...entry, element: idOfSubject(cluster, entry.subject) })),
    ({ element }) => element,
  );
}

/** Returns a text such as "11 VMs stay down". Without an effect, the outages began before the failure. */
function titleOf(count: number, noun: string, effect: Effect | undefined): string {
  if (effect) return describeAffectedCount(effect, noun);
  return `${formatCount(count, noun)} ${count === 1 ? 'is' : 'are'} down before the failure`;
}

function remarkOn({ subject, mayLoseData }: Consequence, cluster: Cluster, run: Run): string {
  const lost = lostResourcesOfPartialRole(cluster, run, subject);
  const remarks = lost.length > 0 ? [`without ${formatSome(lost)}`] : [];
  if (mayLoseData) remarks.push('data may be lost');
  return remarks.join('; ');
}

/** Returns a group for each effect and kind of element, the worst first. */
export function consequenceGroups(
  cluster: Cluster,
  run: Run,
  effects: ReadonlyMap<string, Effect>,
): readonly ConsequenceGroup[] {
  const byLevel = groupBy(consequencesIn(cluster, run), ({ element }) => effects.get(element)?.level);
  const groups: ConsequenceGroup[] = [];
  for (const level of [...effectLevels, undefined]) {
    for (const [kind, noun] of nouns) {
      const members = byLevel.get(level)?.filter(({ subject }) => subject.kind === kind) ?? [];
      if (members.length === 0) continue;
      groups.push({
        level,
        title: titleOf(members.length, noun, mergeEffects(members.map(({ element }) => effects.get(element)))),
        count: members.length,
        listed: members.slice(0, maxListed).map((member) => ({
          element: member.element,
          name: member.subject.name,
          remark: remarkOn(member, cluster, run),
        })),
      });
    }
  }
  return groups;
}
