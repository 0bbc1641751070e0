/** At every phase of a single failure, all displays agree with the outages and with what is not tested. */
import { faultAction, possibleFaults } from '../../../src/analysis/failures/faults';
import { rolesOf } from '../../../src/analysis/failures/unknown-files';
import { runResult } from '../../../src/analysis/result/result';
import { inputOfActions } from '../../../src/cli/commands/common';
import { soleMachineOf } from '../../../src/diagram/ids';
import type { Cluster } from '../../../src/model/cluster';
import { isOtherRole } from '../../../src/model/elements';
import { allGroups } from '../../../src/model/guest-clusters';
import { faultKinds } from '../../../src/model/kinds';
import { phasesOf } from '../../../src/presentation/timeline/phases';
import { timelineRows } from '../../../src/presentation/timeline/rows';
import { isOffByDesign, memberOfSubject } from '../../../src/run/applications';
import { firstStepOfOutage } from '../../../src/run/status/outage-steps';
import { machineSubject } from '../../../src/run/subjects';
import { eventOf, subjectKey, subjectOf, type Outage, type Run, type Subject } from '../../../src/run/trace';
import { simulate } from '../../../src/simulation/simulate';
import { runToEnd } from '../../../src/util/slices';
import { readDisplays } from '../../presentation/displays';
import { same } from '../law';
import type { Sample } from '../sample';

export function singleFailures(cluster: Cluster): readonly string[] {
  const resources = allGroups(cluster)
    .filter(isOtherRole)
    .flatMap((role) => role.resources);
  return [
    ...possibleFaults(cluster, faultKinds).map((fault) => faultAction(fault, 0).text),
    ...resources.map(({ name }) => `fail resource "${name}" permanently`),
    ...cluster.virtualMachines.all.slice(0, 2).map(({ name }) => `crash virtual_machine "${name}"`),
  ];
}

/** Returns the service whose outages are those of an element; undefined if the run records none for it. */
function serviceOf(cluster: Cluster, subject: Subject): Subject | undefined {
  if (subject.kind === 'server' || (subject.kind === 'resource' && !machineSubject(cluster, subject))) return undefined;
  const member = memberOfSubject(cluster, subject);
  const service = member?.kind === 'group' && !isOtherRole(member) ? soleMachineOf(member) : member;
  return service && !isOffByDesign(cluster, service) ? service : undefined;
}

/** Returns the keys of the services that have an outage at a step. */
function servicesInOutage(run: Run, step: number): ReadonlySet<string> {
  const timeOf = (id: number | null): number => eventOf(run.events, id ?? 0)?.time_ms ?? 0;
  const isLastOfInstant = eventOf(run.events, step + 1)?.time_ms !== timeOf(step);
  const hasBegun = (outage: Outage): boolean => {
    const { from_ms, began } = outage;
    if (timeOf(began) <= from_ms) return (began ?? 0) <= step;
    // The time of an outage that is noticed later does not say with which event of that instant it begins.
    if (from_ms === timeOf(step) && !isLastOfInstant) return firstStepOfOutage(run, outage) <= step;
    return from_ms <= timeOf(step);
  };
  const current = [...run.outages, ...run.unlistedOutages].filter(
    (outage) => hasBegun(outage) && step < (outage.ended ?? Infinity),
  );
  return new Set(current.map(({ subject }) => subjectKey(subject)));
}

/** Checks whether an outage of a service has begun at the time of a step, but a later event of that instant records it. */
function isAboutToBeRecorded(run: Run, key: string, step: number): boolean {
  const time_ms = eventOf(run.events, step)?.time_ms;
  return [...run.outages, ...run.unlistedOutages].some(
    ({ subject, began }) =>
      subjectKey(subject) === key && began !== null && began > step && eventOf(run.events, began)?.time_ms === time_ms,
  );
}

/** Returns the keys of what the result of a run calls not tested, with the roles and workloads in those services. */
function untestedServices(cluster: Cluster, run: Run): ReadonlySet<string> {
  const { notTested, applications } = runResult(cluster, run).outcome;
  const subjects = [
    ...notTested.flatMap((service) => [service, ...rolesOf(cluster, service), ...(service.machine?.workloads ?? [])]),
    ...applications.filter(({ isTested }) => !isTested).map(({ name }) => subjectOf('application', name)),
  ];
  return new Set(subjects.map(subjectKey));
}

export async function* displaysAgreeAfter(cluster: Cluster, failures: readonly string[]) {
  for (const failure of failures) {
    const run = simulate(cluster, inputOfActions([`0s ${failure}`], '--at'));
    const rows = runToEnd(timelineRows(cluster, run));
    const untested = untestedServices(cluster, run);
    for (const step of new Set(phasesOf(run, cluster).map(({ stop }) => stop))) {
      const inOutage = servicesInOutage(run, step);
      for (const { display, subject, shown, impression } of await readDisplays(cluster, run, rows, step)) {
        const service = subject && serviceOf(cluster, subject);
        if (!service) continue;
        const key = subjectKey(service);
        const withoutOutage = untested.has(key) ? 'not tested' : 'available';
        const expected = inOutage.has(key) ? 'down' : withoutOutage;
        const isEarly = impression === 'down' && impression !== expected && isAboutToBeRecorded(run, key, step);
        if (!isEarly) yield same(`${failure}, step ${step}: ${key} in ${display} (${shown})`, impression, expected);
      }
    }
  }
}

/** Each phase is drawn in eight ways, so a design gets only a few failures. */
export function allDisplaysAgreeWithTheOutages(sample: Sample) {
  return displaysAgreeAfter(sample.cluster, sample.shuffled(singleFailures(sample.cluster)).slice(0, 3));
}
