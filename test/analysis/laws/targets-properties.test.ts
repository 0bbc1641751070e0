/** The laws for recovery targets, on random designs with a tier and copies. */
import { assumptionsOf } from '../../../src/analysis/failures/assumptions';
import { targetsNotMet } from '../../../src/analysis/rules/design/target-not-met';
import { clusterReport } from '../../../src/presentation/report/content';
import { simulateForReport } from '../../../src/presentation/report/report';
import { assumptionsOfTargets } from '../../../src/presentation/targets/verdict';
import { writeAction } from '../../../src/run/input';
import { targetsView } from '../../../src/presentation/targets/table';
import { runToEnd } from '../../../src/util/slices';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { repairTimeOf } from '../../../src/analysis/recovery/rates';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { targetStatuses, worstStatus, type TargetStatus } from '../../../src/analysis/recovery/option';
import { checkTargets } from '../../../src/analysis/targets/targets';
import { locationKinds } from '../../../src/model/kinds';
import { joinedDowntime } from '../../../src/run/joined-outages';
import { groupBy, sumBy } from '../../../src/util/arrays';
import { expectCompared } from '../../support/compared';
import { designOf, clusterOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { answersOf } from '../../support/questions';
import { remediesOfTargets } from '../../support/remedies';
import { targetsVerdictOf } from '../../support/targets';
import { anyDesignWithTargets } from './any-targets';
import { assumed, errorsIn, newNames, omissionsIn, renamed, reordered } from './changes';
import { shuffled } from './verdicts';

/** A design counts as compared if `check` expects anything of it. */
function law(title: string, runs: number, check: (text: string, choices: readonly number[]) => void): void {
  it(title, () => {
    let compared = 0;
    const property = fc.property(anyDesignWithTargets, ([text, choices]) => {
      const before = expect.getState().assertionCalls;
      check(text, choices);
      if (expect.getState().assertionCalls > before) compared += 1;
    });
    fc.assert(property, { numRuns: propertyRuns(runs) });
    expectCompared(compared, Math.floor(runs / 2));
  });
}

function rowsWith(text: string, wanted: TargetStatus): readonly string[] {
  return targetsVerdictOf(text).results.flatMap(({ holder, scope, status }) =>
    status === wanted ? `${holder.name} ${scope}` : [],
  );
}

function figuresOf(text: string): readonly string[] {
  return targetsVerdictOf(text).results.map(({ holder, scope, status, downtime, dataLoss }) =>
    [holder.name, scope, status, downtime.option.method, downtime.option.downtime.ms, dataLoss.option.dataLoss.ms].join(
      ' ',
    ),
  );
}

law('renaming changes only names', 5, (text, choices) => {
  const names = newNames(text, choices);
  expect(figuresOf(renamed(text, names))).toEqual(figuresOf(text).map((row) => renamed(row, names)));
});

// The order of nodes and roles also decides who starts where, which the law about verdicts covers.
law('reordering loses and saves no data', 5, (text, choices) => {
  const copy = reordered(text, choices);
  if (new FailureSimulator(clusterOf(copy)).atRest.run.outages.length > 0) return;
  expect(new Set(rowsWith(copy, 'unrecoverable'))).toEqual(new Set(rowsWith(text, 'unrecoverable')));
});

/** The stated `mttr` of a site or rack also counts for what is in it and has none. */
function isLocationRepairedSooner(text: string, less: string): boolean {
  const before = clusterOf(text);
  const after = clusterOf(less);
  return possibleFaults(before, locationKinds).some(
    (fault) => repairTimeOf(after, [fault]).ms < repairTimeOf(before, [fault]).ms,
  );
}

function nodesNamedIn(text: string): number {
  return assumptionsOf(clusterOf(text), ['node']).withoutSiteNetworks.length;
}

/** Returns the questions and assumptions that `targets` prints in a terminal without `--verbose`. */
function visibleCaveats(text: string): string {
  const cluster = clusterOf(text);
  const shown = assumptionsOfTargets(cluster, targetsVerdictOf(text)).filter(({ isShown }) => isShown);
  return [
    ...answersOf(cluster).ofTargets.map(({ question }) => question),
    ...shown.map((assumption) => assumption.text),
  ].join();
}

law('no target is met because a fact is left out', 8, (text, choices) => {
  const byAttribute = groupBy(shuffled(omissionsIn(text), choices), ({ what }) => what);
  const met = rowsWith(text, 'met');
  for (const [{ what, text: less }] of shuffled([...byAttribute.values()], choices).slice(0, 3)) {
    if (what.endsWith('.mttr') && isLocationRepairedSooner(text, less)) continue;
    const isNamed = what === 'server.memory' || (assumed.test(what) && visibleCaveats(less) !== visibleCaveats(text));
    const namesNode = nodesNamedIn(less) > nodesNamedIn(text);
    if (!isNamed && !namesNode && errorsIn(less) <= errorsIn(text))
      expect(
        rowsWith(less, 'met').filter((row) => !met.includes(row)),
        `without ${what}:\n${less}`,
      ).toEqual([]);
  }
});

law('a further copy makes nothing unrecoverable', 8, (text, choices) => {
  let next = 0;
  const more = text.replace(/protected_by = \[.*?\]/g, (list) =>
    (choices.at(--next) ?? 0) % 2 ? list : 'protected_by = [Away, Daily]',
  );
  expect(rowsWith(text, 'unrecoverable')).toEqual(expect.arrayContaining([...rowsWith(more, 'unrecoverable')]));
});

law('a downtime is the sum of its parts, and that of a plain run with the same actions', 15, (text) => {
  const simulator = new FailureSimulator(clusterOf(text));
  for (const {
    holder,
    downtime: { option },
  } of targetsVerdictOf(text).results) {
    if (option.downtime.ms === Infinity) continue;
    expect(sumBy(option.parts, ({ ms }) => ms)).toBe(option.downtime.ms);
    if (!['automatic', 'administrator', 'repair'].includes(option.method)) continue;
    const { outages, unlistedOutages } = simulator.run(option.actions ?? []);
    const last = (holder.kind === 'virtual_machine' ? holder.workloads[0] : undefined) ?? holder;
    const own = [...outages, ...unlistedOutages].filter(
      ({ subject }) => subject.kind === last.kind && subject.name === last.name,
    );
    const simulated = expect(
      joinedDowntime(own),
      `${holder.name}: ${option.actions?.map(writeAction).join('; ') ?? ''}`,
    );
    // A run gets all data back with a repair. A plan does not count on an alternative whose data may be destroyed.
    const hasAlternatives = holder.kind === 'application' && /needs = .* or /.test(text);
    if (hasAlternatives && option.method === 'repair') simulated.toBeLessThanOrEqual(option.downtime.ms);
    else simulated.toBe(option.downtime.ms);
  }
});

it('after a repair, an application does not wait for the rest of the role of its resource', () => {
  const downtimeWith = (agentTime: string): number | undefined =>
    targetsVerdictOf(`cluster C  node A { memory = 8GB  mttr = 8h }
      group SQL { generic_service Server  generic_service Agent { depends_on = Server  online_time = ${agentTime} } }
      application Office { needs = Server  tier = Top }  tier Top { rto = 1d }`).results[0]?.downtime.option.downtime
      .ms;
  expect(downtimeWith('2s')).toBeLessThan(Infinity);
  expect(downtimeWith('2m')).toBe(downtimeWith('2s'));
});

law('a remedy keeps every target that was met', 3, (text) => {
  for (const { title, text: changed } of remediesOfTargets(text)) {
    expect(rowsWith(changed, 'met'), title).toEqual(expect.arrayContaining([...rowsWith(text, 'met')]));
    expect(errorsIn(changed), title).toBeLessThanOrEqual(errorsIn(text));
  }
});

law('command, warnings and report give one answer', 3, (text) => {
  const design = designOf(text);
  const verdict = runToEnd(checkTargets(new FailureSimulator(design.cluster)));
  const { status, results, notJudged } = verdict;
  if (results.length === 0) return;
  const rows = targetsView(design.cluster, verdict).sections.flatMap((section) => section.rows);
  const warnings = runToEnd(targetsNotMet(design, new FailureSimulator(clusterOf(text))));
  expect([
    worstStatus(rows.flatMap((row) => (row.status === 'not judged' ? [] : row.status))),
    warnings.length === 0,
  ]).toEqual([status, status === 'met']);
  // The report calls no target met if the design has an error.
  if (errorsIn(text) > 0) return;
  const { sections } = clusterReport(runToEnd(simulateForReport(designOf(text), [])));
  const times = sections[0]?.sections?.[0]?.tables[0];
  const shown = times?.rows.map((row) => row.at(-1)) ?? [];
  expect(targetStatuses.find((one) => shown.includes(one))).toBe(status);
  // With more than eight rows of different figures, the report only has the worst of those that share a row.
  const figures = [...groupBy([...results, ...notJudged], ({ holder }) => holder).values()].map((own) =>
    JSON.stringify(
      own.map(({ targets, downtime, dataLoss }) => [
        targets.rto_ms,
        downtime.status,
        downtime.option.method,
        [downtime.option.downtime, dataLoss.option.dataLoss].map(({ ms, missing }) => [ms, missing !== undefined]),
      ]),
    ),
  );
  if (new Set(figures).size > 8) return;
  const cells = times?.rows.flat() ?? [];
  for (const { downtime } of rows.filter((row) => !/^(?:none|up to|off by design)/.test(row.downtime.text)))
    expect(cells.map((cell) => cell.split(', ')[0])).toContain(downtime.text);
});
