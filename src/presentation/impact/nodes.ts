/** Gives each element of the impact graph its id, its icon and its words. */

import type { ImpactElement } from '../../analysis/impact/impact';
import { runResult } from '../../analysis/result/result';
import type { ShapeKind } from '../../diagram/diagram';
import { resourceKinds } from '../../diagram/labels';
import { describeEffect, type Effect, type ImpactNode } from '../../diagram/preview';
import { idOfSubject } from '../../diagram/subjects';
import type { Cluster } from '../../model/cluster';
import { findGroup } from '../../model/guest-clusters';
import { memberOutagesIn } from '../../run/applications';
import { historyOf } from '../../run/history';
import { totalDuration } from '../../run/outages';
import { lostResourcesOfPartialRole } from '../../run/partial-roles';
import { outagesOfSubject } from '../../run/status/outage-steps';
import { subjectKey, type Run, type Subject } from '../../run/trace';
import { present } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { subjectName, verbOf } from '../timeline/actions';

const interrupted: Effect = { level: 'interrupted' };
const staysDown: Effect = { level: 'down' };

function shapeKindOf(cluster: Cluster, { kind, name }: Subject): ShapeKind {
  const key = name.toLowerCase();
  if (kind === 'disk' && cluster.disks.get(key)?.values.shared_volume) return 'shared_volume';
  const resource = kind === 'resource' ? cluster.resources.get(key) : undefined;
  if (!resource) return kind;
  return resource.kind === 'resource' ? 'service' : resourceKinds[resource.kind];
}

function partOf({ subject, action, hasOutage }: ImpactElement): ImpactNode['part'] {
  if (action) return 'failed';
  if (subject.kind === 'application') return 'application';
  if (hasOutage) return 'service';
  return subject.kind === 'disk' ? 'disk' : 'step';
}

/** Returns when the workloads of a virtual machine serve, if that is after the machine. */
function withWorkloads(cluster: Cluster, run: Run, { kind, name }: Subject, effect: Effect): Effect | undefined {
  const machine = kind === 'virtual_machine' ? cluster.virtualMachines.get(name.toLowerCase()) : undefined;
  if (!machine?.workloads.length || effect.outage_ms === undefined) return undefined;
  const outage_ms = totalDuration(memberOutagesIn(cluster, run)(machine).filter(({ began }) => began !== null));
  return outage_ms > effect.outage_ms && outage_ms < Infinity ? { ...effect, outage_ms } : undefined;
}

/** Explains why the role of a guest cluster is back before the member that it ran on. */
function describeGuestFailover(cluster: Cluster, run: Run, { kind, name }: Subject): string | undefined {
  if (kind !== 'group' || findGroup(cluster, name.toLowerCase())?.guestCluster === undefined) return undefined;
  const ended = outagesOfSubject(run, { kind, name }).at(-1)?.ended ?? 0;
  const owner = historyOf(run).at(ended).get(kind, name, 'owner');
  return typeof owner === 'string' && owner !== run.initial.get(kind, name, 'owner') ? `on ${owner}` : undefined;
}

/** Says what happens to something without outages of its own, where its effect does not. */
function describeStep(run: Run, subject: Subject, { level }: Effect): string | undefined {
  if (subject.kind === 'cluster') return 'loses quorum';
  if (subject.kind === 'storage' && historyOf(run).changesOf(subject, 'state').length === 0) return 'no path';
  // An address can stay offline after its role has moved to another subnet.
  return subject.kind === 'resource' && level === 'interrupted' ? 'goes offline' : undefined;
}

/** `effects` are those of the other views, by id. */
export function impactNodes(
  cluster: Cluster,
  run: Run,
  elements: readonly ImpactElement[],
  effects: ReadonlyMap<string, Effect>,
): readonly ImpactNode[] {
  const { applications, affected } = runResult(cluster, run);
  const losingData = new Set(
    [...applications, ...affected].filter(({ mayLoseData }) => mayLoseData).map(({ subject }) => subjectKey(subject)),
  );

  function domainNode(): Omit<ImpactNode, 'part' | 'causes'> {
    const isLasting = run.outages.some(({ to_ms, waits }) => to_ms === null && waits.at(-1)?.why === 'no_domain');
    const effect = isLasting ? staysDown : interrupted;
    return { id: 'domain:', kind: 'server', name: 'Domain', effect, result: 'no controller', remark: '' };
  }

  function nodeOf(subject: Subject, { action, hasOutage, causes }: ImpactElement): Omit<ImpactNode, 'part' | 'causes'> {
    const id = idOfSubject(cluster, subject);
    const own = effects.get(id) ?? interrupted;
    const longer = withWorkloads(cluster, run, subject, own);
    const effect = longer ?? own;
    const lost = effect.level === 'partial' ? lostResourcesOfPartialRole(cluster, run, subject) : [];
    const losesGuestQuorum =
      subject.kind === 'guest_cluster' &&
      outagesOfSubject(run, subject).some(({ waits }) => waits.some(({ why }) => why === 'guest_quorum'));
    const remarks = [
      action && hasOutage && describeEffect(effect),
      longer && 'with workloads',
      subject.kind === 'resource' && causes.some((cause) => cause.subject.kind === 'group') && 'stops with its role',
      effect.level === 'interrupted' && describeGuestFailover(cluster, run, subject),
      lost.length > 0 && `without ${formatSome(lost, 2)}`,
      losesGuestQuorum && 'loses quorum',
      losingData.has(subjectKey(subject)) && 'may lose data',
    ];
    const ofStep = hasOutage ? undefined : describeStep(run, subject, effect);
    const result = action ? (verbOf(action)?.[0] ?? action.text) : ofStep;
    return {
      id,
      kind: shapeKindOf(cluster, subject),
      name: subjectName(subject),
      effect,
      result,
      remark: remarks.filter(Boolean).join(', '),
    };
  }

  const nodes = new Map<ImpactElement, ImpactNode>();
  for (const element of elements) {
    const { subject } = element;
    const causes = element.causes.flatMap((cause) => present(nodes.get(cause)));
    nodes.set(element, {
      ...(subject.kind === 'domain' ? domainNode() : nodeOf(subject, element)),
      part: partOf(element),
      causes,
    });
  }
  return [...nodes.values()];
}
