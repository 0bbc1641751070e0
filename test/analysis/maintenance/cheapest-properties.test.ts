/** On tiny designs, no other choice stops fewer machines than the plan, unless it stops more of those that a failure would spare. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { planMaintenance } from '../../../src/analysis/maintenance/planner';
import { inputOfActions } from '../../../src/cli/commands/common';
import { simulate } from '../../../src/simulation/simulate';
import { largestFirstBy } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';

const priorities = ['high', 'medium', 'low'] as const;

interface Machine {
  readonly name: string;
  readonly node: string;
  readonly gb: number;
  readonly priority: (typeof priorities)[number];
}

function placed(machine: Pick<Machine, 'gb' | 'priority'>, index: number): Machine {
  return { ...machine, name: `V${index}`, node: `H${(index % 3) + 1}` };
}

/** Each node runs up to two machines, which always fit on it. */
const anyMachines = fc
  .array(fc.record({ gb: fc.integer({ min: 8, max: 29 }), priority: fc.constantFrom(...priorities) }), {
    minLength: 4,
    maxLength: 6,
  })
  .map((all) => all.map(placed));

/** Stopping V2 would save two others, but a failure of the node would leave it running. */
const oneStopForTwo = (
  [
    [20, 'low'],
    [15, 'low'],
    [24, 'low'],
    [24, 'high'],
    [21, 'high'],
    [25, 'medium'],
  ] as const
).map(([gb, priority], index) => placed({ gb, priority }, index));

function designOf(machines: readonly Machine[]): string {
  return [
    'cluster C { version = "2022"  auto_balancer_mode = off  quorum { witness = "account" } }',
    'defaults { node { memory = 60GB  memory_reserve = 0GB } }  node H1  node H2  node H3',
    ...machines.map(
      ({ name, node, gb, priority }) =>
        `group ${name} { owner = ${node}  priority = ${priority}  virtual_machine ${name} { memory = ${gb}GB } }`,
    ),
  ].join('\n');
}

/** Returns every way to stop machines, and to move the others off H1. */
function allMeasures([machine, ...others]: readonly Machine[]): readonly (readonly string[])[] {
  if (!machine) return [[]];
  const { name, node } = machine;
  const moves = node === 'H1' ? ['H2', 'H3'].map((to) => [`1h move group ${name} to ${to} live`]) : [[]];
  return [[`0s offline group ${name}`], ...moves].flatMap((own) =>
    allMeasures(others).map((rest) => [...own, ...rest]),
  );
}

/** Counts the machines of each priority among some names, the highest first. */
function countsOf(machines: readonly Machine[], names: readonly string[]): readonly number[] {
  return priorities.map(
    (priority) => machines.filter((machine) => machine.priority === priority && names.includes(machine.name)).length,
  );
}

it('the plan for a node stops no more than the best of all measures', () => {
  const property = fc.property(anyMachines, (machines) => {
    const cluster = clusterOf(designOf(machines));
    const plan = runToEnd(planMaintenance(cluster, { of: ['node H1'], order: undefined, update_ms: 3_600_000 }));
    const failed = simulate(cluster, inputOfActions(['0s fail node H1'], '--at'));
    const offAnyway = failed.outages.map(({ subject }) => subject.name);
    const planned = plan.stopped.map(({ name }) => name);
    const compare = (left: readonly string[], right: readonly string[]): number =>
      largestFirstBy((names: readonly string[]) => countsOf(machines, names))(left, right);
    const beyondFailure = (names: readonly string[]) => names.filter((name) => !offAnyway.includes(name));
    const cheaper = allMeasures(machines).filter((actions) => {
      const { events, outages } = simulate(cluster, inputOfActions([...actions, '2h shutdown node H1'], '--at'));
      const off = outages.map(({ subject }) => subject.name);
      return (
        events.every(({ code }) => code !== 'refused') &&
        compare(planned, off) < 0 &&
        compare(beyondFailure(planned), beyondFailure(off)) <= 0
      );
    });
    expect(cheaper).toEqual([]);
  });
  fc.assert(property, { numRuns: propertyRuns(20), examples: [[oneStopForTwo]] });
});
