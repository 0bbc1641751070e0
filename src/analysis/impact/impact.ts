/** The impact of a run: a graph without cycles, in which each outage leads through its causes to what has failed. */

import { applicationsInOrder } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { isOtherRole } from '../../model/elements';
import { subjectKey, type Run, type TraceEvent } from '../../run/trace';
import { distinct, present } from '../../util/arrays';
import { Causes, domain, type Cause } from './causes';
import { createFaultFinder } from './faults';
import { Losses } from './losses';

export interface ImpactElement {
  readonly subject: Cause;
  /** Set for what has failed. */
  readonly action: TraceEvent | undefined;
  readonly hasOutage: boolean;
  readonly causes: readonly ImpactElement[];
  /** The actions that it leads to. */
  readonly origins: ReadonlySet<TraceEvent>;
}

const infrastructureKinds: readonly Cause['kind'][] = ['disk', 'storage', 'network', 'cluster'];

/** Longer chains of causes are not followed, because they can be too long for recursion. */
const maxDepth = 100;

/** Returns the elements of the graph, each after its causes. */
export function* impactOf(cluster: Cluster, run: Run): Generator<unknown, readonly ImpactElement[], undefined> {
  const losses = new Losses(cluster, run);
  const finder = new Causes(losses);
  const faultsBehind = yield* createFaultFinder(losses);
  const failed = losses.actions.map((action) => losses.subjectOf(action));
  const elements = new Map<string, ImpactElement>();
  const visiting = new Set<string>();

  function causesOf(subject: Cause): readonly ImpactElement[] {
    const steps = visiting.size > maxDepth ? [] : finder.stepsOf(subject).flatMap(visit);
    const isReached = ({ action }: ImpactElement): boolean =>
      steps.some(({ origins }) => action && origins.has(action));
    const direct =
      subject.kind === 'domain' || subject.kind === 'application' ? [] : faultsBehind(subject).flatMap(visit);
    const causes = [...steps, ...direct.filter((element) => !isReached(element))];
    return distinct(causes.length > 0 ? causes : failed.flatMap(visit));
  }

  /** A service that has failed itself can also lack what another fault has taken. */
  function furtherCausesOf(subject: Cause): readonly ImpactElement[] {
    if (failed.every((other) => subjectKey(other) === subjectKey(subject))) return [];
    const steps = finder.stepsOf(subject).filter(({ kind }) => infrastructureKinds.includes(kind));
    return distinct(steps.flatMap(visit));
  }

  /** Returns nothing for an element that would close a cycle. */
  function visit(subject: Cause): readonly ImpactElement[] {
    const key = subjectKey(subject);
    if (elements.has(key) || visiting.has(key)) return present(elements.get(key));
    const action = subject.kind === 'domain' ? undefined : losses.actionOn(subject);
    visiting.add(key);
    const causes = action ? furtherCausesOf(subject) : causesOf(subject);
    visiting.delete(key);
    const hasOutage = subject.kind !== 'domain' && losses.outagesOf(subject).length > 0;
    const origins = new Set([...present(action), ...causes.flatMap((cause) => [...cause.origins])]);
    const element = { subject, action, hasOutage, causes, origins };
    elements.set(key, element);
    return [element];
  }

  const lost = [
    ...cluster.virtualMachines.all,
    ...cluster.groups.all.filter(isOtherRole),
    ...cluster.guestClusters.all.flatMap((guest) => [guest, ...guest.groups]),
    ...cluster.nlbClusters.all,
    ...applicationsInOrder(cluster),
  ].flatMap((member) => finder.lostPartsOf(member));
  // The domain comes first, so that it leads to its controllers even if these wait for it.
  const lacksDomain = lost.some((subject) => finder.waitsFor(subject, 'no_domain'));
  for (const subject of [...failed, ...(lacksDomain ? [domain] : []), ...lost]) visit(subject);
  return [...elements.values()];
}
