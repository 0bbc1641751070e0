/** Holds every command against plain `simulate` and against the others, on random designs. Capacity and maintenance have such tests too. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { estimateAvailability } from '../../src/analysis/availability/availability';
import { findCutSets } from '../../src/analysis/availability/cut-sets';
import { ratedFaults } from '../../src/analysis/recovery/rates';
import { faultCombinations, someSubset } from '../../src/analysis/failures/combinations';
import { faultKinds, type FaultKind } from '../../src/model/kinds';
import { faultsToCombine, isWholeMirror, possibleFaults, type Fault } from '../../src/analysis/failures/faults';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { simulationFindings } from '../../src/analysis/rules/rules';
import { nodeOutcomes, outagesAfter, staysDown } from '../../src/analysis/changes/node-outcomes';
import { reportedFailures } from '../../src/analysis/report/failures';
import { verifyTolerance } from '../../src/analysis/tolerance/verify';
import { checkDesign } from '../../src/checks/check';
import { blocksSimulation } from '../../src/checks/codes';
import { inputOfActions } from '../../src/cli/commands/common';
import { requiredKinds } from '../../src/model/must-survive';
import { clusterReport } from '../../src/presentation/report/content';
import { formatAction } from '../../src/presentation/verdict';
import type { Run } from '../../src/run/trace';
import { simulate } from '../../src/simulation/simulate';
import { runToEnd } from '../../src/util/slices';
import { designOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { anyDesignWithInfrastructure, anyPlainDesign } from './any-design';
import { downIn, Oracle } from './oracle';

function names(elements: readonly { readonly name: string }[]): string {
  return elements.map(({ name }) => name).join(' ');
}

/** Returns the sets for which a test is true, and for no part of them. */
function minimalSets(
  sets: readonly (readonly Fault[])[],
  fails: (set: readonly Fault[]) => boolean,
): readonly (readonly Fault[])[] {
  const found = new Map<string, readonly Fault[]>();
  for (const set of sets)
    if (!someSubset(set, (part) => found.has(names(part))) && fails(set)) found.set(names(set), set);
  return [...found.values()];
}

function minimal(sets: readonly (readonly Fault[])[], fails: (set: readonly Fault[]) => boolean): readonly string[] {
  return minimalSets(sets, fails).map(names);
}

function upToTwo(faults: readonly Fault[], ordered = false): readonly (readonly Fault[])[] {
  const inOrder = faults.flatMap((first) => faults.flatMap((second) => (first === second ? [] : [[first, second]])));
  return [[], ...faultCombinations(faults, 1), ...(ordered ? inOrder : faultCombinations(faults, 2))];
}

/** A design, and the kinds of faults that are combined in it: at the same time, and one after the other. */
interface Sample {
  readonly text: string;
  readonly kinds: readonly FaultKind[];
  readonly orderedKinds: readonly FaultKind[];
}

const plainSamples = anyPlainDesign.map((text): Sample => ({
  text,
  kinds: faultKinds,
  orderedKinds: ['node', 'witness', 'disk', 'network'],
}));

/** All pairs of all faults would take seconds for each design, so each gets a few kinds. */
const samplesWithInfrastructure = fc
  .tuple(anyDesignWithInfrastructure, fc.shuffledSubarray([...faultKinds], { minLength: 2, maxLength: 2 }))
  .map(([text, kinds]): Sample => ({ text, kinds: [...new Set([...kinds, 'switch'] as const)], orderedKinds: kinds }));

/** What has to hold for every design. All checks of a design share the runs of its oracle. */
const checks: Readonly<Record<string, (simulator: FailureSimulator, oracle: Oracle, sample: Sample) => void>> = {
  'the generator writes designs that can be simulated': (_simulator, _oracle, { text }) => {
    expect(
      checkDesign(designOf(text)).flatMap(({ code, message }) => (blocksSimulation(code) ? [message] : [])),
    ).toEqual([]);
  },

  'verify names exactly the smallest sets of faults that simulate does not survive': (simulator, oracle, { kinds }) => {
    const request = { failures: 2, kinds };
    const faults = possibleFaults(simulator.cluster, kinds);
    const expected = minimal(upToTwo(faults), (set) => !oracle.survives(set));
    const { counterexamples } = runToEnd(verifyTolerance(simulator, { ...request, ordered: false }));
    expect(counterexamples.map((one) => names(one.faults))).toEqual(expected);
  },

  'verify --ordered names exactly the shortest sequences that simulate does not survive': (
    simulator,
    oracle,
    { orderedKinds: kinds },
  ) => {
    const sequences = upToTwo(possibleFaults(simulator.cluster, kinds), true);
    const { counterexamples } = runToEnd(verifyTolerance(simulator, { failures: 2, kinds, ordered: true }));
    expect(counterexamples.map((one) => names(one.faults))).toEqual(
      minimal(sequences, (one) => !oracle.survivesInOrder(one)),
    );
  },

  'the actions of a counterexample, given to simulate, leave its services down': (simulator) => {
    for (const ordered of [false, true]) {
      for (const { actions, lost } of runToEnd(verifyTolerance(simulator, { failures: 2, kinds: ['node'], ordered }))
        .counterexamples) {
        const run = simulate(simulator.cluster, inputOfActions(actions.map(formatAction), '--at'));
        const down = downIn(run).map(({ name }) => name);
        expect(down).toEqual(expect.arrayContaining(lost.map(({ service }) => service.name)));
      }
    }
  },

  'cutsets names exactly the smallest sets of faults after which simulate leaves a service down': (
    simulator,
    oracle,
    { kinds },
  ) => {
    const sets = upToTwo(faultsToCombine(simulator.cluster, kinds));
    // The first and the last are mostly of different kinds.
    for (const { kind, name } of simulator.services.filter((_, at, all) => at === 0 || at === all.length - 1)) {
      const found = runToEnd(findCutSets(simulator, { of: { kind, name }, order: 2, kinds }));
      expect([name, found.sets.map(names)]).toEqual([name, minimal(sets, (set) => oracle.down(set).has(name))]);
    }
  },

  'availability covers every service, and every fault and pair in either order after which simulate leaves it down': (
    simulator,
    oracle,
  ) => {
    const kinds = ['node', 'storage', 'array', 'switch', 'server'] as const;
    const { subjects, unrated } = runToEnd(estimateAvailability(simulator, kinds));
    // The rates of a mirror are those of its arrays.
    const rated = possibleFaults(simulator.cluster, kinds).filter(
      (fault) => !unrated.some(({ name }) => name === fault.name) && !isWholeMirror(simulator.cluster, fault),
    );
    const services = subjects.filter(({ subject }) => subject.kind !== 'workload' && subject.kind !== 'application');
    expect(names(services.map(({ subject }) => subject))).toBe(names(simulator.services));
    const namesOf = (faults: readonly Fault[]): readonly string[] => faults.map(({ name }) => name);
    // A second fault only overlaps with the first until that is repaired.
    const minutesToRepair = (faults: readonly Fault[]): number =>
      (ratedFaults(simulator.cluster, faults)[0]?.mttr_ms ?? Infinity) / 60_000;
    for (const { subject, contributions } of services) {
      const counted = contributions.map(({ faults }) => namesOf(faults).toSorted().join());
      // With another owner of the witness, one fault of a pair can be enough. It then counts alone.
      const fatal = rated.filter((fault) => oracle.down([fault]).has(subject.name)).map(({ name }) => name);
      const isCounted = (set: readonly string[]): boolean =>
        counted.includes(set.toSorted().join()) || set.some((name) => fatal.includes(name) && counted.includes(name));
      // The figure is that of one start, the worse.
      const missing = oracle.starts.map((start) =>
        minimalSets(upToTwo(rated, true), (set) =>
          oracle.downInOrder(set, start, minutesToRepair(set)).has(subject.name),
        )
          .map(namesOf)
          .filter((set) => !isCounted(set)),
      );
      expect([subject.name, missing]).toEqual([subject.name, expect.arrayContaining([[]])]);
    }
  },

  'check, the report and compare agree with verify on the failure of nodes': (simulator, oracle, { text }) => {
    const { cluster } = simulator;
    const tolerates = (failures: number): boolean =>
      runToEnd(verifyTolerance(simulator, { failures, kinds: ['node'], ordered: false })).counterexamples.length === 0;
    const design = designOf(text);
    const earlier = checkDesign(design);
    const later = runToEnd(simulationFindings(design, earlier));
    const problems = [...earlier, ...later].filter(({ severity }) => severity === 'error' || severity === 'warning');
    const required = (requiredKinds(cluster) ?? []).map((kind) => possibleFaults(cluster, [kind]));
    const requiredSets = [
      ...upToTwo(possibleFaults(cluster, ['node'])).filter(({ length }) => length <= cluster.tolerates),
      ...required.flat().map((fault) => [fault]),
    ];
    const keepsServices = tolerates(cluster.tolerates) && required.flat().every((fault) => oracle.survives([fault]));
    const survives = keepsServices && !requiredSets.some((faults) => oracle.losesApplication(faults));
    const isSufficient = survives && required.every((faults) => faults.length > 0);
    // An arbiter beside an array is reported whether or not the design has to survive the loss of that place.
    const ofRequirements = later.filter(({ code }) => code !== 'storage/arbiter-beside-array');
    if (isSufficient) expect(ofRequirements.filter((one) => problems.includes(one))).toEqual([]);
    else expect(problems).not.toEqual([]);

    const report = clusterReport({ design: designOf(text), failures: runToEnd(reportedFailures(simulator)) });
    expect(report.mark === 'red').toBe(!survives && simulator.services.length > 0);
    if (report.mark === 'green') expect(isSufficient && tolerates(1)).toBe(true);
    const isSaid = JSON.stringify(report.cover).includes('unless both are nodes');
    expect(isSaid).toBe(tolerates(2) && cluster.nodes.all.length > 2 && simulator.services.length > 0);

    const outcomes = runToEnd(nodeOutcomes(cluster));
    for (const fault of possibleFaults(cluster, ['node'])) {
      const outages = [...(outagesAfter(outcomes, fault.name)?.values() ?? [])];
      const down = outages.filter(staysDown).map(({ service }) => service.name);
      expect(down.sort()).toEqual([...oracle.down([fault])].filter((name) => !oracle.down([]).has(name)).sort());
    }
  },
};

/** Lets the checks of a design share the runs of its simulator, too: many ask for the same faults. */
function sharingRuns(simulator: FailureSimulator): FailureSimulator {
  const [run, runs] = [simulator.run.bind(simulator), new Map<string, Run>()];
  simulator.run = (actions, events) => {
    const key = [...actions.map(formatAction), events].join();
    const known = runs.get(key) ?? run(actions, events);
    runs.set(key, known);
    return known;
  };
  return simulator;
}

describe('every command agrees with simulate and with the others', () => {
  it.each([
    ['on random designs', plainSamples, 40],
    ['with switches, replicas and domain controllers', samplesWithInfrastructure, 20],
  ])('%s', (_, samples, runs) => {
    const property = fc.property(samples, (sample) => {
      const { cluster } = designOf(sample.text);
      const [simulator, oracle] = [sharingRuns(new FailureSimulator(cluster)), new Oracle(cluster)];
      for (const [title, check] of Object.entries(checks)) {
        try {
          check(simulator, oracle, sample);
        } catch (cause) {
          throw new Error(`It is not true that ${title}.`, { cause });
        }
      }
    });
    fc.assert(property, { numRuns: propertyRuns(runs) });
  });
});
