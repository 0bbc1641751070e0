/** The laws of recovery targets, and of the grid that shows them for each failure. */
import { downtimesIn } from '../../../src/analysis/failures/caused-outages';
import { faultsKey, type Fault } from '../../../src/analysis/failures/faults';
import { lostApplications } from '../../../src/analysis/failures/outcome';
import type { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { doubtsOf, gravestCellFirst, isTurnedOff, type FailureCell } from '../../../src/analysis/grid/cells';
import { explainedCell, stopsNothing, type GridColumn } from '../../../src/analysis/grid/grid';
import { isBackByItself, isMissed, worstStatus } from '../../../src/analysis/recovery/option';
import { figureNames } from '../../../src/analysis/targets/misses';
import { checkTargets } from '../../../src/analysis/targets/targets';
import { isRequired } from '../../../src/analysis/tolerance/required';
import { blockingDoubtOf } from '../../../src/analysis/verdict/doubted-services';
import type { Mark } from '../../../src/analysis/verdict/verdict';
import { inputOfActions } from '../../../src/cli/commands/common';
import type { Member } from '../../../src/model/applications';
import { faultKinds } from '../../../src/model/kinds';
import { cardOf } from '../../../src/presentation/grid/card';
import { describeCell } from '../../../src/presentation/grid/cells';
import { serviceKeyOf } from '../../../src/presentation/grid/view';
import { memberOfSubject } from '../../../src/run/applications';
import { scopeOf } from '../../../src/run/failure-scope';
import { writeAction } from '../../../src/run/input';
import { joinedDowntime } from '../../../src/run/joined-outages';
import { simulate } from '../../../src/simulation/simulate';
import { sumBy, unique } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { holds, mentions, same, within } from '../law';
import type { Sample } from '../sample';

export function* aFurtherCopyMakesNothingUnrecoverable(sample: Sample) {
  const text = sample.text.replace(/protected_by = \[.*?\]/g, (list, offset: number) =>
    sample.pick([list, 'protected_by = [Away, Daily]'], offset),
  );
  yield within('unrecoverable', sample.copy(text).targetsWith('unrecoverable'), sample.targetsWith('unrecoverable'));
}

export function* aDowntimeIsTheSumOfItsPartsAndThatOfItsRun(sample: Sample) {
  for (const { holder, downtime } of sample.targets().results) {
    const {
      method,
      parts,
      actions = [],
      downtime: { ms },
    } = downtime.option;
    if (ms === Infinity) continue;
    yield same(
      `the parts of ${holder.name}`,
      sumBy(parts, (part) => part.ms),
      ms,
    );
    if (!['automatic', 'administrator', 'repair'].includes(method)) continue;
    const { outages, unlistedOutages } = sample.simulator().run(actions);
    const last = (holder.kind === 'virtual_machine' ? holder.workloads[0] : undefined) ?? holder;
    const simulated_ms = joinedDowntime(
      [...outages, ...unlistedOutages].filter(
        ({ subject }) => subject.kind === last.kind && subject.name === last.name,
      ),
    );
    const what = `${holder.name} after ${actions.map(writeAction).join('; ')}`;
    // A run gets all data back with a repair. A plan does not count on an alternative whose data may be destroyed.
    const hasAlternatives = holder.kind === 'application' && /needs = .* or /.test(sample.text);
    if (hasAlternatives && method === 'repair') yield holds(`${what} is back within ${ms} ms`, simulated_ms <= ms);
    else yield same(what, simulated_ms, ms);
  }
}

function failureCellsIn(columns: readonly GridColumn[]): readonly FailureCell[] {
  return columns
    .filter(({ kind }) => kind !== 'patch_night')
    .flatMap(({ cells }) => [...cells.values()])
    .filter((cell) => cell.kind === 'failure');
}

function nameOf({ service, faults }: FailureCell): string {
  return `${serviceKeyOf(service)} after ${faultsKey(faults) || 'no failure'}`;
}

export function* theWorstCellOfARowIsTheFigureOfTargets({ cluster, grid, targets }: Sample) {
  const covered = failureCellsIn(grid().columns.filter(({ kind }) => kind !== 'network' && kind !== 'combination'));
  const { results, kinds } = targets();
  // If a design names no storage, `targets` calls a disaster unknown, and the grid has no column for one.
  for (const result of results.filter(({ scope }) => kinds[scope].length > 0)) {
    const { holder, scope } = result;
    const row = covered.filter((cell) => cell.service === holder && (cell.scope === scope || cell.faults.length === 0));
    // `targets` also doubts a role for a class of failures that stop nothing.
    const isUntried = result.downtime.option.downtime.missing?.kind === 'no_disaster';
    if (row.length === 0 && (isUntried || doubtsOf(cluster).has(holder))) continue;
    for (const figure of figureNames) {
      const status = worstStatus(row.map((cell) => cell[figure].status));
      // With one color, the grid orders cells by their figures alone.
      const [worst] = row
        .filter((cell) => cell[figure].status === status)
        .map((cell) => ({
          ...cell,
          tone: 'red' as const,
          figures: { ...cell.figures, downtime: cell.figures[figure] },
        }))
        .toSorted(gravestCellFirst);
      const expected = [result[figure].status, result[figure].option[figure].ms];
      yield same(`${figure} of ${holder.name}, ${scope}`, [status, worst?.figures.downtime.ms ?? 0], expected);
    }
  }
}

function missingTargetsAfter(simulator: FailureSimulator, fault: Fault): readonly string[] {
  const { results, faults } = runToEnd(checkTargets(simulator, (tried) => faultsKey([tried]) === faultsKey([fault])));
  const scope = scopeOf(simulator.cluster, fault);
  const missed = results.filter((result) => faults.length > 0 && result.scope === scope && isMissed(result.status));
  return missed.map(({ holder }) => serviceKeyOf(holder));
}

function redIn(column: GridColumn | undefined): readonly Member[] {
  return [...(column?.cells.values() ?? [])].filter(({ tone }) => tone === 'red').map(({ service }) => service);
}

export function* aCellIsRedForAMissedTargetOrARequiredFailure({ cluster, grid, simulator }: Sample) {
  for (const column of grid().columns) {
    const { faults, key } = column;
    const [fault, second] = faults;
    if (!fault) continue;
    const missing = second ? [] : missingTargetsAfter(simulator(), fault);
    const outcomes = isRequired(cluster, faults) ? simulator().outcomes(faults) : [];
    const downtimes = outcomes.map(({ run }) => downtimesIn(cluster, run, undefined));
    const running = redIn(column).filter((member) => downtimes.every((downtimeOf) => downtimeOf(member) < Infinity));
    yield within(`missed after ${key}, and red`, missing, redIn(column).map(serviceKeyOf));
    yield within(`red after ${key} although back, and missed`, running.map(serviceKeyOf), missing);
  }
}

export function* whatVerifyKeepsDownIsRed({ cluster, grid, required }: Sample) {
  const { counterexamples } = required();
  for (const outcome of counterexamples) {
    const { faults, down } = outcome;
    const column = grid().columns.find(({ key }) => key === (faultsKey(faults) || 'at rest'));
    // Of several failures at once, only one combination has a column.
    if (!column && faults.length > 1) continue;
    const members = [
      ...down.flatMap((service) => memberOfSubject(cluster, service) ?? []),
      ...lostApplications(outcome).flatMap(({ name }) => cluster.applications.get(name.toLowerCase()) ?? []),
    ];
    yield within(
      `down after ${faultsKey(faults)}, and red`,
      members.map(serviceKeyOf),
      redIn(column).map(serviceKeyOf),
    );
  }
}

export function* whatIsNotTestedOrNotKnownIsNeverHarmless(sample: Sample) {
  const { columns } = sample.grid();
  const harmless = columns.filter(stopsNothing).map(({ key }) => key);
  const isFlagged = (tone: Mark | undefined): boolean => tone === 'amber' || tone === 'red';
  for (const { faults } of sample.verify(faultKinds).untested)
    yield holds(`the column ${faultsKey(faults)} is shown`, !harmless.includes(faultsKey(faults)));
  for (const cell of failureCellsIn(columns))
    if (figureNames.some((figure) => cell[figure].option[figure].missing ?? cell[figure].doubt))
      yield holds(`the unknown ${nameOf(cell)} is amber or red`, isFlagged(cell.tone));
  for (const { faults, cells, key } of columns.filter((column) => column.faults.length > 0)) {
    for (const service of sample.simulator().fail(faults).notTested) {
      const member = memberOfSubject(sample.cluster, service);
      yield holds(`${service.name} after ${key} is amber or red`, isFlagged(member && cells.get(member)?.tone));
    }
  }
}

export function* aCardHasTheFiguresOfItsCellAndARunThatShowsThem(sample: Sample) {
  const { cluster, design } = sample;
  const cells = sample
    .grid()
    .columns.flatMap(({ key, cells: own }) => [...own.values()].map((cell) => ({ cell, key })));
  const scenarios: string[] = [];
  for (const { cell, key } of sample.shuffled(cells).slice(0, 15)) {
    const { service, tone, figures } = cell;
    const name = `${service.name} after ${key}`;
    const card = runToEnd(cardOf(cluster, { service: serviceKeyOf(service), column: key }, design));
    yield mentions(card?.title ?? '', describeCell(cell, isTurnedOff(cluster, service)));
    scenarios.push(card?.scenario ?? '');
    if (cell.kind !== 'failure') continue;
    const explained = runToEnd(explainedCell(cluster, cell.faults, service));
    yield same(name, [explained.tone, explained.figures], [tone, figures]);
    const { option } = cell.downtime;
    if (cell.faults.length === 0 || option.method !== 'automatic' || !isBackByItself(option)) continue;
    // If the cell is about lost data, its card can show another way in which the failure goes.
    if (cell.dataLoss.status !== 'met') continue;
    const run = simulate(cluster, inputOfActions(card?.actions ?? [], '--at'));
    yield same(
      `the run of ${name}`,
      downtimesIn(cluster, run, sample.simulator().atRest.run)(service),
      figures.downtime.ms,
    );
  }
  // A design gets one scenario at a time, so their names only have to differ from those that it has.
  const added = unique(scenarios, (scenario) => scenario.split('\n')[0]);
  yield within('errors with the scenarios', sample.copy([sample.text, ...added].join('\n')).errors(), sample.errors());
}

export function* thePatchNightOfTheGridIsThatOfMaintenance({ cluster, grid, maintenance, simulator }: Sample) {
  const plan = maintenance();
  const cells = grid()
    .columns.filter(({ kind }) => kind === 'patch_night')
    .flatMap((column) => [...column.cells.values()]);
  const nights = cells.filter((cell) => cell.kind === 'night');
  yield holds(
    'no cell of the night is red',
    cells.every(({ tone }) => tone !== 'red'),
  );

  const totals = new Map<Member | undefined, number>();
  for (const { name, ms } of plan.applications) totals.set(cluster.applications.get(name.toLowerCase()), ms);
  for (const { service, ms, staysDown } of plan.interrupted) {
    const member = memberOfSubject(cluster, service);
    totals.set(member, (totals.get(member) ?? 0) + (staysDown ? Infinity : ms));
  }
  const outageAtRestOf = downtimesIn(cluster, simulator().atRest.run, undefined);
  const { downLonger = [], missedRtos = [] } = plan.otherStart ?? {};
  for (const [member, total_ms] of totals) {
    if (!member || doubtsOf(cluster).has(member)) continue;
    const interruption = nights.find(({ service }) => service === member)?.interruption;
    // The plan also lists an outage that is there before it begins.
    if (!interruption && outageAtRestOf(member) > 0) continue;
    // The plan names what is down for longer from its other start.
    const longer = downLonger.find((outage) => outage.member === member);
    if (longer && interruption?.isAfterSettling === !plan.isAfterSettling)
      yield same(`the longest outage of ${member.name}`, interruption.longest_ms, longer.ms);
    else yield same(`all outages of ${member.name}`, interruption?.total_ms ?? 0, total_ms);
  }
  for (const { service, tone, figures } of nights) {
    const missed = [...plan.missedRtos, ...missedRtos].find(
      ({ kind, name }) => kind === service.kind && name === service.name,
    );
    const longer = downLonger.find(({ member }) => member === service);
    if (missed) yield same(`the outage of ${service.name}`, figures.downtime.ms, Math.max(missed.ms, longer?.ms ?? 0));
    if (missed || !plan.isPossible || figures.downtime.ms === Infinity) yield same(service.name, tone, 'amber');
    else if (!blockingDoubtOf(cluster, service)) yield same(service.name, tone, 'green');
  }
}
