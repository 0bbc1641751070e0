/** What the Dependencies view says about its selection: the result of the run that *Fail* would start. */

import { findRecoveryInSlices } from '../../../analysis/recovery/recovery';
import { runResult } from '../../../analysis/result/result';
import { inputOfFaults } from '../../../debug/actions';
import { frameOrCardId } from '../../../diagram/anchors';
import type { Dependent, ShapeKind } from '../../../diagram/diagram';
import { ids, machineId, parseId, resourceId, soleMachineOf } from '../../../diagram/ids';
import { groupOfElement, viewInputOf, type SelectedFailure } from '../../../diagram/views/input';
import type { Cluster } from '../../../model/cluster';
import { formatRounded } from '../../../model/duration';
import type { Resource } from '../../../model/elements';
import { allGroups } from '../../../model/guest-clusters';
import { sourceInRun } from '../../../presentation/diagram-source';
import { describeResult } from '../../../presentation/result/headline';
import { describeAfterOutage, describeLostResources, formatOutageTotal } from '../../../presentation/result/reasons';
import { describeAction, subjectName } from '../../../presentation/timeline/actions';
import { elementMenu } from '../../../protocol/element-menu';
import { historyInSlices } from '../../../run/history';
import { problemsOfInput } from '../../../run/input';
import { observedState } from '../../../run/observed';
import { downSubjectsOf, lostResourcesOfPartialRole, remainingServicesOf } from '../../../run/partial-roles';
import { endState } from '../../../run/state';
import { subjectOf, type Run, type Subject } from '../../../run/trace';
import { simulateInSlices } from '../../../simulation/simulate';
import { actionText } from '../side-bar/actions';

const maxListed = 50;

/** Kinds that can fail, but that the view does not draw. */
const notDrawn = ['node', 'site', 'rack', 'link', 'switch', 'adapter'];

const view = { view: 'dependencies', width: 0 } as const;

/** Returns the action of the button *Fail* of a selection; undefined if it has none. `show`: what is drawn alone. */
export function failureOfSelection(cluster: Cluster, selected: string, show?: string): string | undefined {
  const element = viewInputOf({ cluster }, { ...view, selected, show }).selected ?? selected;
  const { kind } = parseId(element);
  const canFail = !notDrawn.includes(kind) && elementMenu({ element, kind }, false).split(' ').includes('fail');
  return canFail ? actionText(cluster, { element, action: 'fail' }, []) : undefined;
}

function idOf(cluster: Cluster, { kind, name }: Subject): string {
  const machine = kind === 'virtual_machine' ? cluster.virtualMachines.get(name.toLowerCase()) : undefined;
  return machine ? machineId(machine) : `${kind}:${name}`;
}

/** A role that is one virtual machine is affected with it. */
function idsWithRole(cluster: Cluster, subject: Subject): readonly string[] {
  const id = idOf(cluster, subject);
  const group = subject.kind === 'virtual_machine' ? groupOfElement(cluster, id) : undefined;
  return group && soleMachineOf(group) ? [id, frameOrCardId(group)] : [id];
}

/** Returns the ids of what stops serving at any time. */
function lostIn(cluster: Cluster, run: Run): ReadonlySet<string> {
  const source = sourceInRun(cluster, [], run);
  const { failedDisks, unreachableStorages } = viewInputOf(source, view);
  const [lost, interrupted] = [new Set<string>(), new Set<string>()];
  for (const { subject, began } of [...run.outages, ...run.unlistedOutages]) {
    if (began === null) continue;
    for (const id of idsWithRole(cluster, subject)) lost.add(id);
    const group = subject.kind === 'workload' ? undefined : groupOfElement(cluster, idOf(cluster, subject));
    const guest = subject.kind === 'guest_cluster' ? cluster.guestClusters.get(subject.name.toLowerCase()) : undefined;
    for (const { key } of group ? [group] : (guest?.groups ?? [])) interrupted.add(key);
  }
  const isOnline = ({ name }: Resource, state = endState(run)): boolean =>
    observedState(cluster, state, { kind: 'resource', name }) === 'online';
  for (const { key, name, resources } of allGroups(cluster)) {
    for (const resource of resources) {
      const hasChanged = source.run?.changing.has(resource.key) === true;
      if (!(hasChanged || lost.has(ids.group(name))) || !isOnline(resource, run.initial)) continue;
      if (!isOnline(resource) || (hasChanged && interrupted.has(key))) lost.add(resourceId(resource));
    }
  }
  for (const { key, name } of cluster.disks.all) if (failedDisks.has(key)) lost.add(ids.disk(name));
  for (const { key, name } of cluster.storages.all) if (unreachableStorages.has(key)) lost.add(ids.storage(name));
  for (const { kind, subject } of run.events) if (kind === 'action') lost.add(idOf(cluster, subject));
  return lost;
}

function untestedIn(cluster: Cluster, run: Run): readonly Subject[] {
  const { applications, notTested } = runResult(cluster, run).outcome;
  return [
    ...applications.filter(({ isTested }) => !isTested).map(({ name }) => subjectOf('application', name)),
    ...notTested,
  ];
}

const listedKinds: readonly ShapeKind[] = [
  'application',
  'virtual_machine',
  'workload',
  'guest_cluster',
  'nlb_cluster',
];

/** Lists what stays down, what is not tested, and what comes back. */
function consequencesIn(cluster: Cluster, run: Run): readonly Dependent[] {
  const { applications, affected } = runResult(cluster, run);
  const row = (subject: Subject, detail: string): Dependent => ({
    element: idOf(cluster, subject),
    kind: listedKinds.find((kind) => kind === subject.kind) ?? 'group',
    name: subject.name,
    detail,
  });
  const rowsOf = (staysDown: boolean): readonly Dependent[] =>
    [...applications, ...affected]
      .filter(({ outage_ms }) => (outage_ms === Infinity) === staysDown)
      .flatMap((one) => downSubjectsOf(cluster, run, one.subject).map((subject) => ({ ...one, subject })))
      .map(({ subject, outages, outage_ms, mayLoseData }) => {
        if (outages.every(({ began }) => began === null)) return row(subject, 'down before the failure');
        const lost = lostResourcesOfPartialRole(cluster, run, subject);
        const length = staysDown
          ? formatOutageTotal(outage_ms, lost.length > 0) +
            describeAfterOutage(remainingServicesOf(cluster, run, subject)) +
            describeLostResources(lost)
          : `back after ${formatRounded(outage_ms)}`;
        return row(subject, mayLoseData ? `${length}, data may be lost` : length);
      });
  const seen = new Set<string>();
  return [
    ...rowsOf(true),
    ...untestedIn(cluster, run).map((subject) => row(subject, 'not tested')),
    ...rowsOf(false),
  ].filter(({ element }) => !seen.has(element) && seen.add(element));
}

/** Simulates an action in slices. Returns null if its element is not declared, or does not run. */
export function* failureOutcome(
  cluster: Cluster,
  action: string,
): Generator<unknown, SelectedFailure | null, undefined> {
  const input = inputOfFaults([action]);
  if (problemsOfInput(cluster, input).length > 0) return null;
  const run = yield* simulateInSlices(cluster, input);
  yield* historyInSlices(run);
  const event = run.events.find(({ kind }) => kind === 'action');
  if (!event || runResult(cluster, run).refused.length > 0) return null;
  yield;
  const { mark, headline, sentence } = describeResult(cluster, run, yield* findRecoveryInSlices(cluster, run));
  const consequences = consequencesIn(cluster, run);
  yield;
  return {
    sentence: { lead: `If ${describeAction(event)}: ${headline}`, rest: '.' },
    // The view dims the rest, which would make what is not tested look unaffected.
    lost: new Set([...lostIn(cluster, run), ...untestedIn(cluster, run).flatMap((one) => idsWithRole(cluster, one))]),
    dependents: {
      name: subjectName(event.subject),
      reason: mark === 'green' ? undefined : sentence,
      count: consequences.length,
      listed: consequences.slice(0, maxListed),
    },
  };
}
