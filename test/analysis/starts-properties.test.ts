/** An answer is never better than that of the same design from any of its starts. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { sizeDesign } from '../../src/analysis/capacity/answers';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { patchNightOf } from '../../src/analysis/grid/patch-night';
import type { Maintenance } from '../../src/analysis/maintenance/plan';
import { planMaintenance } from '../../src/analysis/maintenance/planner';
import { verifyTolerance } from '../../src/analysis/tolerance/verify';
import { maintenanceSettingsOf } from '../../src/model/maintenance';
import { inputOfActions } from '../../src/cli/commands/common';
import { endState } from '../../src/run/state';
import { simulate } from '../../src/simulation/simulate';
import { runToEnd } from '../../src/util/slices';
import { expectCompared } from '../support/compared';
import { clusterOf, designOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { targetsVerdictOf } from '../support/targets';

const anyMachine = fc.record({
  gb: fc.constantFrom(4, 8, 12, 16, 24, 32, 40),
  priority: fc.constantFrom('medium', 'medium', 'medium', 'high', 'low'),
  node: fc.nat(3),
});

const anyChoices = fc.record({
  nodes: fc.constantFrom(3, 3, 4),
  level: fc.constantFrom(1, 1, 2, 3),
  moveFirst: fc.boolean(),
  machines: fc.array(anyMachine, { minLength: 5, maxLength: 8 }),
});

type Choices = typeof anyChoices extends fc.Arbitrary<infer T> ? T : never;

function textOf({ nodes, level, moveFirst, machines }: Choices, ownerOf?: (role: string) => string): string {
  const names = Array.from({ length: nodes }, (_, index) => `N${index}`);
  return [
    `cluster C { version = "2022"  auto_balancer_level = ${level}  move_first = ${moveFirst}`,
    `  maintenance_order = [${names.join(', ')}]  quorum { witness = "account" } }`,
    'tier Top { rto = 7m }',
    ...names.map((name) => `node ${name} { memory = 64GB }`),
    ...machines.map(({ gb, priority, node }, index) => {
      const owner = ownerOf?.(`V${index}`) ?? `N${node % nodes}`;
      return `group V${index} { owner = ${owner}  priority = ${priority}  tier = Top  virtual_machine V${index} { memory = ${gb}GB } }`;
    }),
  ].join('\n');
}

/** A design that starts without an outage, and the same with the owners on which its load balancer settles. */
const anyBalancedDesign = anyChoices
  .map((choices) => {
    const written = textOf(choices);
    const atRest = simulate(clusterOf(written), inputOfActions([], '--at'));
    const settled = textOf(choices, (role) => String(endState(atRest).get('group', role, 'owner')));
    const isBalanced = atRest.events.some(({ code }) => code === 'load_balancing');
    return { written, settled, isUsable: isBalanced && atRest.outages.length === 0 };
  })
  .filter(({ isUsable }) => isUsable);

/** What is wrong in an answer. */
type Problems = (text: string) => readonly string[];

const ofVerify: Problems = (text) => {
  const request = { failures: 1, kinds: ['node'], ordered: false } as const;
  const { counterexamples } = runToEnd(verifyTolerance(new FailureSimulator(clusterOf(text)), request));
  return counterexamples.flatMap(({ faults }) => faults.map(({ name }) => `loss of ${name}`));
};

const ofTargets: Problems = (text) =>
  targetsVerdictOf(text).results.flatMap(({ holder, scope, status }) =>
    status === 'met' ? [] : `${holder.name} ${scope}`,
  );

const ofCapacity: Problems = (text) => (runToEnd(sizeDesign(designOf(text), {})).limit ? ['too small'] : []);

function planOf(text: string): Maintenance {
  const cluster = clusterOf(text);
  return runToEnd(planMaintenance(cluster, maintenanceSettingsOf(cluster)));
}

const ofMaintenance: Problems = (text) => {
  const { isPossible, interrupted, missedRtos, steps, otherStart } = planOf(text);
  const down = [
    ...interrupted.map(({ service }) => service),
    ...(otherStart?.downLonger ?? []).map(({ member }) => member),
  ];
  const withoutReserve = [
    ...steps.filter(({ risk }) => risk).map(({ host }) => host),
    ...(otherStart?.hostsWithoutReserve ?? []),
  ];
  return [
    ...down.map(({ name }) => `${name} is down`),
    ...[...missedRtos, ...(otherStart?.missedRtos ?? [])].map(({ name }) => `${name} is late`),
    ...(isPossible ? withoutReserve.map((host) => `no reserve without ${host}`) : ['outage']),
  ];
};

const ofPatchNight: Problems = (text) => {
  const { isPossible, interruptions } = runToEnd(patchNightOf(clusterOf(text)));
  return [...(isPossible ? [] : ['outage']), ...[...interruptions.keys()].map(({ name }) => `${name} is down`)];
};

it.each([
  ['verify', ofVerify, 40],
  ['targets', ofTargets, 20],
  ['capacity', ofCapacity, 15],
  ['maintenance', ofMaintenance, 40],
  ['the patch night', ofPatchNight, 40],
])('%s has every problem that it has with the owners after load balancing', (_, problemsOf, runs) => {
  const property = fc.property(anyBalancedDesign, ({ written, settled }) => {
    const known = problemsOf(written);
    // A plan with an outage is red already, so second failures are only tried from one start.
    const isOpen = (problem: string): boolean => !(known.includes('outage') && problem.startsWith('no reserve'));
    expect(known).toEqual(expect.arrayContaining(problemsOf(settled).filter(isOpen)));
  });
  fc.assert(property, { numRuns: propertyRuns(runs) });
});

it('no answer is green if a simulation from any start loses a role', () => {
  let failures = 0;
  let drains = 0;
  const property = fc.property(anyBalancedDesign, ({ written }) => {
    const cluster = clusterOf(written);
    for (const start of ['0s', '6h']) {
      const runOf = (action: string) => simulate(cluster, inputOfActions([`${start} ${action}`], '--at'));
      if (runOf('fail node N0').outages.some(({ to_ms }) => to_ms === null)) {
        expect(ofVerify(written)).toContain('loss of N0');
        expect(ofTargets(written)).not.toEqual([]);
        expect(ofCapacity(written)).toEqual(['too small']);
        failures += 1;
      }
      const drained = endState(runOf('drain node N0'));
      const isLeftBehind = cluster.groups.all.some(({ name }) => drained.get('group', name, 'owner') === 'N0');
      if (isLeftBehind && !maintenanceSettingsOf(cluster).moveFirst) {
        expect(ofMaintenance(written)).toContain('outage');
        drains += 1;
      }
    }
  });
  fc.assert(property, { numRuns: propertyRuns(15) });
  expectCompared(failures, 5);
  expectCompared(drains, 2);
});
