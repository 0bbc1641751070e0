import { explainFailure, reasons, smallestSets } from '../../analysis';
import type { FailureEffects, Fault, Question } from '../../analysis';
import { outageSteps } from '../../interchange/report/outage-steps';
import { writeName, writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { sayMemory } from '../../model/memory';
import { listOf } from '../../model/words';
import type { ToleranceDetails } from '../../protocol/tolerance';
import { candidatesOf } from '../../run/placements';
import { endState } from '../../run/state';
import type { Run } from '../../run/trace';
import { figureOf } from '../figures';
import { linksTo } from '../verification/begun';
import type { LineOf } from '../verification/begun';
import { toneOf } from './grouping';
import type { Results } from './table';
import { clock, sentenceOf } from './words';

/** Most nodes whose free memory is listed, and most sets of failures. */
const most = { nodes: 6, sets: 8 } as const;

/** How long a scenario waits for a virtual machine, minutes, if its outage is not longer. */
const usualWait_min = 10;
const minute_ms = 60_000;

function actionOf({ kind, name }: Fault): string {
  return kind === 'witness' ? 'fail witness' : `fail ${kind} ${writeName(name)}`;
}

/** The memory that a group needed and what the nodes had, if that was the problem. */
function memoryText(run: Run, { group }: VirtualMachine): string | undefined {
  const placement = run.events.findLast(
    ({ kind, subject }) => kind === 'placement' && subject.name.toLowerCase() === group,
  );
  const short = (placement ? candidatesOf(placement) : []).filter(({ rejected_by }) => rejected_by === 'memory');
  const needed = short.find(({ needed_mb }) => needed_mb !== undefined)?.needed_mb;
  if (needed === undefined) return undefined;
  const free = short
    .toSorted((one, other) => (other.free_mb ?? 0) - (one.free_mb ?? 0))
    .slice(0, most.nodes)
    .map(({ node, free_mb }) => `${node} ${sayMemory(Math.max(0, free_mb ?? 0))}`);
  return `It needs ${sayMemory(needed)}. Free memory: ${listOf(free)}.`;
}

function ownerIn(run: Run, { group }: VirtualMachine, { groups }: Cluster): string | undefined {
  const owner = endState(run).get('group', groups.get(group)?.name ?? '', 'owner');
  return typeof owner === 'string' ? owner : undefined;
}

/** What the longest outage of a virtual machine consists of. */
function stepsOf(run: Run, { name }: VirtualMachine, outage_ms: number): ToleranceDetails['steps'] {
  const outage = run.outages.find(
    ({ subject, from_ms, to_ms }) =>
      subject.kind === 'virtual_machine' && subject.name === name && to_ms === from_ms + outage_ms,
  );
  return outage ? outageSteps(run, outage).map(({ after_ms, text }) => ({ time: clock(after_ms), text })) : [];
}

/** What the simulation shows about a virtual machine after some failures. */
function explain(
  cluster: Cluster,
  { run, lost, hasPlacement }: ReturnType<typeof explainFailure>,
  machine: VirtualMachine,
): readonly string[] {
  const own = lost.find(({ counted }) => counted.machine === machine);
  const owner = ownerIn(run, machine, cluster);
  if (!own) return owner === undefined ? [] : [`It runs on ${owner} afterwards.`];
  const others = lost.length - 1;
  const memory = own.why === 'memory' ? memoryText(run, machine) : undefined;
  return [
    `Reason: ${reasons[own.why]}.`,
    ...(memory === undefined ? [] : [memory]),
    ...(own.why === 'memory' && hasPlacement === true
      ? ['The remaining nodes have enough memory for all, but the placement policy of the cluster does not find it.']
      : []),
    ...(others > 0
      ? [`${figureOf(others, 'other virtual machine')} ${others === 1 ? 'does' : 'do'} not run either.`]
      : []),
  ];
}

/** A scenario that passes when the virtual machine survives the failures. */
function scenarioOf(
  cluster: Cluster,
  faults: readonly Fault[],
  machine: VirtualMachine,
  outage_ms: number | undefined,
): string {
  const what = faults.length === 0 ? 'No failure' : `Loss of ${listOf(faults.map(({ name }) => name))}`;
  const title = `${what}: ${machine.name}`;
  let name = title;
  for (let number = 2; cluster.scenarios.get(name.toLowerCase()); number += 1) name = `${title} (${String(number)})`;
  const wait = Math.max(usualWait_min, Math.ceil((outage_ms ?? 0) / minute_ms) + 1);
  const expected =
    outage_ms === undefined
      ? `no outage of ${writeName(machine.name)}`
      : `${writeName(machine.name)} online within ${String(wait)}m`;
  const actions = faults.map((fault) => `  at 0s ${actionOf(fault)}\n`);
  return `scenario ${writeString(name)} {\n${actions.join('')}  expect ${expected}\n}\n`;
}

function declared(cluster: Cluster, { kind, key }: Fault): Parameters<typeof linksTo>[1][number][1] | undefined {
  const { nodes, disks, storages, networks, sites, racks } = cluster;
  if (kind === 'witness') return undefined;
  return { node: nodes, disk: disks, storage: storages, network: networks, site: sites, rack: racks }[kind].get(key);
}

/** The smallest combinations that keep a virtual machine down, for reading. */
function setsOf({ faults }: Question, found: readonly FailureEffects[], machine: number): readonly string[] {
  const sets = smallestSets(found, machine).map((set) =>
    set.length === 0 ? 'no failure' : set.map((one) => faults[one]?.name ?? '').join(' + '),
  );
  const rest = sets.length - most.sets;
  return rest > 0 ? [...sets.slice(0, most.sets), `… and ${String(rest)} more`] : sets;
}

/** Explains what a failure does to the virtual machines of a column, by the example of the one that is affected most. */
export function detailsOf(
  { cluster, question, found }: Results,
  failure: FailureEffects,
  column: readonly number[],
  lineOf: LineOf,
): ToleranceDetails | null {
  const members = new Set(column);
  const effects = failure.effects.filter(({ machine }) => members.has(machine));
  const effect = effects.find(({ why }) => why !== undefined) ?? effects[0];
  const position = effect?.machine ?? column[0] ?? -1;
  const machine = question.machines[position]?.machine;
  const group = question.machines[position]?.group;
  if (!machine || !group) return null;
  const faults = failure.faults.flatMap((one) => question.faults[one] ?? []);
  const what =
    faults.length === 0
      ? 'Without a failure'
      : `${listOf(faults.map(({ name }) => name))} ${faults.length === 1 ? 'fails' : 'fail'}`;
  const fate = effect
    ? sentenceOf(machine.name, 1, toneOf(effect), effect.outage_ms)
    : `${machine.name} is not affected`;
  const elements = faults.flatMap((fault) => {
    const element = declared(cluster, fault);
    return element ? [[`${fault.kind} ${fault.name}`, element] as const] : [];
  });
  const simulated = explainFailure(cluster, faults);
  return {
    title: `${what}: ${fate}`,
    sentences: explain(cluster, simulated, machine),
    steps: effect && effect.why === undefined ? stepsOf(simulated.run, machine, effect.outage_ms) : [],
    actions: faults.map(actionOf),
    scenario: scenarioOf(cluster, faults, machine, effect?.outage_ms),
    links: linksTo(lineOf, [...elements, [`group ${group.name}`, group]]),
    machine: machine.name,
    sets: setsOf(question, found, position),
  };
}
