/** Wherever a proof or a shortcut takes the place of a run, the run gives the same result. */
import { downAtEnd } from '../../../src/analysis/availability/single-failure';
import { structureFunctionOf } from '../../../src/analysis/availability/structure-function';
import { faultCombinations } from '../../../src/analysis/failures/combinations';
import { faultAction, faultsKey, possibleFaults, waysOf, type Fault } from '../../../src/analysis/failures/faults';
import { SurvivalProof } from '../../../src/analysis/failures/proof';
import { FailureSimulator, timeAfter } from '../../../src/analysis/failures/simulator';
import { spareDevicesAfter } from '../../../src/analysis/failures/spare-cabling';
import { keepsRunning, type RecoveryOption } from '../../../src/analysis/recovery/option';
import { RecoveryPlan } from '../../../src/analysis/recovery/plan/plan';
import { SimulatedRecovery } from '../../../src/analysis/recovery/simulated';
import { timedRecovery } from '../../../src/analysis/recovery/timed-runs';
import { runResult } from '../../../src/analysis/result/result';
import type { Cluster } from '../../../src/model/cluster';
import { dataHoldersOf } from '../../../src/model/copies';
import { tierHoldersOf } from '../../../src/model/tiers';
import { endState } from '../../../src/run/state';
import type { Run } from '../../../src/run/trace';
import { simulate } from '../../../src/simulation/simulate';
import { distinct, groupBy } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { Oracle } from '../../analysis/oracle';
import { same, within } from '../law';
import type { Sample } from '../sample';

/** Returns twelve sets of up to five faults. */
function randomSets(sample: Sample, faults: readonly Fault[]): readonly (readonly Fault[])[] {
  return Array.from({ length: 12 }, (_, set) => {
    const length = sample.pick([1, 2, 3, 4, 5], 6 * set);
    return distinct(Array.from({ length }, (_, at) => sample.pick(faults, 6 * set + at + 1) ?? []).flat());
  });
}

/** A set that is proved to add no loss only takes down what those of its faults that are not nodes take down alone. */
export function* whatIsProvedToAddNoLossAddsNone(sample: Sample) {
  const losesDomain = sample.pick([false, true], 79) && !sample.cluster.settings?.values.domain_controllers;
  const cluster = losesDomain ? { ...sample.cluster, domainLoss: 'permanent' as const } : sample.cluster;
  const oracle = losesDomain ? new Oracle(cluster) : sample.oracle();
  const proofs = SurvivalProof.fromStarts(losesDomain ? new FailureSimulator(cluster) : sample.simulator());
  const nodes = possibleFaults(cluster, ['node']);
  const sets = [...faultCombinations(nodes, 1), ...faultCombinations(nodes, 3), ...randomSets(sample, sample.faults())];
  for (const set of sets.filter((faults) => proofs?.every((proof) => proof.addsNoLoss(faults)))) {
    const downAlone = set.filter(({ kind }) => kind !== 'node').flatMap((fault) => [...oracle.down([fault])]);
    yield within(`down after ${faultsKey(set)}`, [...oracle.down(set)], downAlone);
  }
}

export function* aStructureFunctionGivesTheResultOfARun(sample: Sample) {
  const sets = randomSets(sample, sample.faults());
  for (const service of sample.simulator().services) {
    const structure = structureFunctionOf(sample.simulator(), service);
    for (const alike of groupBy(sets, (set) => set.map(structure.classOf).toSorted().join('\n')).values()) {
      const survives = structure.survives(alike[0]);
      for (const set of alike) {
        const what = `${service.name} survives ${faultsKey(set)}`;
        if (set !== alike[0]) yield same(`${what}, as all faults of its class`, structure.survives(set), survives);
        if (survives !== undefined) yield same(what, survives, !sample.oracle().down(set).has(service.name));
      }
    }
  }
}

/** No verdict reads the state of these. */
const cabling: readonly string[] = ['switch', 'adapter', 'network'];

/** Returns all that verdicts, marks and recovery plans take from a run. */
function factsOf(cluster: Cluster, run: Run) {
  const { outages, unlistedOutages, choices, bounded, initial } = run;
  const end = endState(run);
  const lastingChanges = run.events
    .flatMap(({ changes }) => changes)
    .filter(({ subject }) => !cabling.includes(subject.kind))
    .filter(({ subject: { kind, name, cluster: guest }, property }) => {
      return end.get(kind, name, property, guest) !== initial.get(kind, name, property, guest);
    });
  return { outages, unlistedOutages, choices, bounded, lastingChanges, concerns: runResult(cluster, run).concerns };
}

export function* aDeviceThatIsProvedHarmlessChangesNothing({ cluster, simulator }: Sample) {
  const devices = possibleFaults(cluster, ['switch', 'adapter']);
  for (const fault of devices.filter((device) => simulator().isProvedHarmless(device))) {
    const [{ run }] = simulator().outcomes([fault]);
    for (const way of waysOf(fault)) {
      const simulated = simulate(cluster, { ...run.input, actions: [faultAction(way, 0)] });
      yield same(`the run without ${fault.name}`, factsOf(cluster, simulated), factsOf(cluster, run));
    }
  }
}

export function* aDeviceThatIsSpareAfterAFaultKeepsNothingDown({ cluster, simulator, faults }: Sample) {
  const devices = possibleFaults(cluster, ['switch', 'adapter']);
  for (const first of faults()) {
    const spare = devices.filter((device) => device.key !== first.key).filter(spareDevicesAfter(cluster, first));
    if (spare.length === 0) continue;
    const { run, actions } = simulator().failAt([first], 0);
    if (run.bounded || run.repeatsFrom_ms !== undefined) continue;
    for (const second of spare) {
      const both = simulator().run([...actions, faultAction(second, timeAfter(run))]);
      yield within(`down after ${first.name}, then ${second.name}`, [...downAtEnd(both)], [...downAtEnd(run)]);
    }
  }
}

class RecoveryWithoutShortcuts extends SimulatedRecovery {
  override mayAffect(): boolean {
    return true;
  }

  override isRepairedBy(): boolean {
    return false;
  }
}

function figuresOf({ method, downtime, dataLoss }: RecoveryOption): string {
  return [method, downtime.ms, downtime.missing?.kind, dataLoss.ms, dataLoss.missing?.kind].join(' ');
}

export function* theShortcutsOfARecoveryPlanChangeNoFigure(sample: Sample) {
  const { cluster } = sample;
  const simulator = sample.simulator();
  const members = distinct([...dataHoldersOf(cluster), ...cluster.applications.all, ...tierHoldersOf(cluster).keys()]);
  for (const outcome of sample.faults().flatMap((fault) => simulator.outcomes([fault]))) {
    const recovery = runToEnd(timedRecovery(simulator, outcome, 0));
    const plan = new RecoveryPlan(new SimulatedRecovery(simulator, outcome, recovery));
    const full = new RecoveryPlan(new RecoveryWithoutShortcuts(simulator, outcome, recovery));
    const failure = outcome.actions.map((action) => action.text).join(', ');
    yield same(`the domain after ${failure}`, plan.domainBack?.ms, full.domainBack?.ms);
    for (const member of members) {
      const option = plan.mayAffect(member) ? plan.of(member) : keepsRunning;
      yield same(`${member.name} after ${failure}`, figuresOf(option), figuresOf(full.of(member)));
    }
  }
}
