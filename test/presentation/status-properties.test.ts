import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { faultAction, possibleFaults } from '../../src/analysis/failures/faults';
import { rolesOf } from '../../src/analysis/failures/unknown-files';
import { runResult } from '../../src/analysis/result/result';
import { inputOfActions } from '../../src/cli/commands/common';
import { soleMachineOf } from '../../src/diagram/ids';
import type { Cluster } from '../../src/model/cluster';
import { isOtherRole } from '../../src/model/elements';
import { allGroups } from '../../src/model/guest-clusters';
import { faultKinds } from '../../src/model/kinds';
import { phasesOf } from '../../src/presentation/timeline/phases';
import { timelineRows } from '../../src/presentation/timeline/rows';
import { isOffByDesign, memberOfSubject } from '../../src/run/applications';
import { firstStepOfOutage } from '../../src/run/status/outage-steps';
import { machineSubject } from '../../src/run/subjects';
import { eventOf, subjectKey, subjectOf, type Outage, type Run, type Subject } from '../../src/run/trace';
import { simulate } from '../../src/simulation/simulate';
import { runToEnd } from '../../src/util/slices';
import { anyDesign } from '../analysis/any-design';
import { examples, exampleText } from '../diagram/examples';
import { clusterOf } from '../support/design';
import { hasFixedCases, propertyRuns } from '../support/property-runs';
import { displays, readDisplays } from './displays';

function singleFailures(cluster: Cluster): readonly string[] {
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

/** Returns the readings that contradict the run, and each display with what it has shown. */
async function compareWithRuns(text: string) {
  const cluster = clusterOf(text);
  const contradictions: string[] = [];
  const seen = new Set<string>();
  for (const failure of singleFailures(cluster)) {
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
        seen.add(`${display}: ${expected}`);
        if (impression !== expected && !(impression === 'down' && isAboutToBeRecorded(run, key, step)))
          contradictions.push(`${failure}, step ${step}: ${key} is ${expected}; ${display}: ${shown}`);
      }
    }
  }
  return { contradictions, seen };
}

describe('at every phase of every single failure, all displays agree with the outages and with what is not tested', () => {
  it.runIf(hasFixedCases).each(examples)('in the example %s', async (name) => {
    const { contradictions } = await compareWithRuns(exampleText(name));
    expect(contradictions).toEqual([]);
  });

  it.runIf(hasFixedCases)(
    'if a scale-out file server loses its owner in the instant in which a role moves',
    async () => {
      const { contradictions } = await compareWithRuns(`cluster C { version = "2022" }
      site East  site West  switch InEast { site = East }  switch InWest { site = West  uplinks = [InEast] }
      network LAN { virtual_switches = [External] }  network Heartbeat { role = cluster }
      defaults { node { memory = 32GB  site = East  adapter NIC { switch = InEast  networks = [LAN] } } }
      node A { adapter NIC { switch = InWest } }  node B { site = West }  node D
      group Shares { owner = B  file_server SOFS { scale_out = true } }
      group V { owner = A  virtual_machine V { memory = 4GB  virtual_switches = [External] } }`);
      expect(contradictions).toEqual([]);
    },
  );

  it('in random designs', async () => {
    const checked = new Set<string>();
    await fc.assert(
      fc.asyncProperty(anyDesign, async (text) => {
        const { contradictions, seen } = await compareWithRuns(text);
        for (const reading of seen) checked.add(reading);
        expect(contradictions).toEqual([]);
      }),
      { numRuns: propertyRuns(25) },
    );
    const all = displays.flatMap((display) =>
      ['available', 'not tested', 'down'].map((shown) => `${display}: ${shown}`),
    );
    if (hasFixedCases) expect(checked).toEqual(new Set(all));
  });
});
