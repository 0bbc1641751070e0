import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { faultAction, possibleFaults } from '../../src/analysis/failures/faults';
import { inputOfActions } from '../../src/cli/commands/common';
import { soleMachineOf } from '../../src/diagram/ids';
import type { Cluster } from '../../src/model/cluster';
import { isOtherRole } from '../../src/model/elements';
import { allGroups } from '../../src/model/guest-clusters';
import { faultKinds } from '../../src/model/kinds';
import { phasesOf } from '../../src/presentation/timeline/phases';
import { timelineRows } from '../../src/presentation/timeline/rows';
import { isOffByDesign, memberOfSubject } from '../../src/run/applications';
import { machineSubject } from '../../src/run/subjects';
import { eventOf, subjectKey, type Run, type Subject } from '../../src/run/trace';
import { simulate } from '../../src/simulation/simulate';
import { runToEnd } from '../../src/util/slices';
import { anyDesign } from '../analysis/any-design';
import { examples, exampleText } from '../diagram/examples';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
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
  const current = [...run.outages, ...run.unlistedOutages].filter(({ from_ms, began, ended }) => {
    const hasBegun = timeOf(began) > from_ms ? from_ms <= timeOf(step) : (began ?? 0) <= step;
    return hasBegun && step < (ended ?? Infinity);
  });
  return new Set(current.map(({ subject }) => subjectKey(subject)));
}

/** Returns the readings that contradict the outages, and the displays that have shown an outage. */
async function compareWithOutages(text: string) {
  const cluster = clusterOf(text);
  const contradictions: string[] = [];
  const showingOutages = new Set<string>();
  for (const failure of singleFailures(cluster)) {
    const run = simulate(cluster, inputOfActions([`0s ${failure}`], '--at'));
    const rows = runToEnd(timelineRows(cluster, run));
    for (const step of new Set(phasesOf(run).map(({ stop }) => stop))) {
      const inOutage = servicesInOutage(run, step);
      for (const { display, subject, shown, looksAvailable } of await readDisplays(cluster, run, rows, step)) {
        const service = subject && serviceOf(cluster, subject);
        if (!service) continue;
        const hasOutage = inOutage.has(subjectKey(service));
        if (hasOutage) showingOutages.add(display);
        if (looksAvailable === hasOutage)
          contradictions.push(
            `${failure}, step ${step}: ${subjectKey(service)} has ${hasOutage ? 'an' : 'no'} outage; ${display}: ${shown}`,
          );
      }
    }
  }
  return { contradictions, showingOutages };
}

describe('at every phase of every single failure, all displays agree with the outages', () => {
  it.each(examples)('in the example %s', async (name) => {
    const { contradictions } = await compareWithOutages(exampleText(name));
    expect(contradictions).toEqual([]);
  });

  it('in random designs', async () => {
    const checked = new Set<string>();
    await fc.assert(
      fc.asyncProperty(anyDesign, async (text) => {
        const { contradictions, showingOutages } = await compareWithOutages(text);
        for (const display of showingOutages) checked.add(display);
        expect(contradictions).toEqual([]);
      }),
      { numRuns: propertyRuns(25), endOnFailure: true },
    );
    expect(checked).toEqual(new Set(displays));
  });
});
