/** Holds the simulation and the findings to the description of needs in src/model/needs/. */
import { faultAction, type Fault } from '../../../src/analysis/failures/faults';
import type { Service } from '../../../src/analysis/failures/services';
import type { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { kindsWithSinglePointFindings } from '../../../src/analysis/rules/design/single-point-of-failure';
import { listSingleFaults } from '../../../src/analysis/tolerance/single-faults';
import type { Cluster } from '../../../src/model/cluster';
import { failsWith } from '../../../src/model/needs/failures';
import { areNeedsMet, type NeededElement } from '../../../src/model/needs/needs';
import { carriesClients } from '../../../src/model/networks';
import { writeAction } from '../../../src/run/input';
import { present } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { none, within, type Comparison } from '../law';
import type { Sample } from '../sample';

/** At once, much later, or while roles and virtual machines start on another node. */
const starts_ms = [0, 0, 5000, 20_000, 26_000, 260_000, 280_000, 600_000] as const;
const delays_ms = [0, 500, 1000, 1500, 2000, 2500, 3000, 3500, 4000] as const;

function elementOf(cluster: Cluster, { kind, name, machine, group }: Service): NeededElement | undefined {
  const nested = kind === 'guest_cluster' ? cluster.guestClusters : cluster.nlbClusters;
  return machine ?? group ?? nested.get(name.toLowerCase());
}

function needsAreMetAfter(
  simulator: FailureSimulator,
  faults: readonly Fault[],
  times_ms: readonly number[],
): Comparison {
  const { cluster, services } = simulator;
  const actions = faults.map((fault, at) => faultAction(fault, times_ms[at] ?? 0));
  const run = simulator.run(actions);
  const failed = new Set<NeededElement>(
    faults
      .map((fault) => failsWith(cluster, fault))
      .flatMap(({ nodes, devices, networks, storages }) => [...nodes, ...devices, ...networks, ...storages]),
  );
  const hasFailed = (element: NeededElement): boolean =>
    failed.has(element) ||
    faults.some(({ kind, key }) => kind !== 'adapter' && kind === element.kind && key === element.key);
  const down = run.outages.filter(({ to_ms }) => to_ms === null).map(({ subject }) => subject.name);
  // The members of a guest cluster can use another network than its address. The verdict then has to say "not tested".
  const working = cluster.networks.all
    .filter(carriesClients)
    .map((network) => areNeedsMet(cluster, [network], hasFailed));
  const hasLostSomeNetworks = working.includes(true) && working.includes(false);
  const isUntestedGuest = (service: Service): boolean =>
    service.kind === 'guest_cluster' &&
    hasLostSomeNetworks &&
    simulator.evaluate(run, faults).notTested.includes(service);
  const outliving = services
    .filter((service) => !down.includes(service.name) && !isUntestedGuest(service))
    .filter((service) => !areNeedsMet(cluster, present(elementOf(cluster, service)), hasFailed))
    .map(({ name }) => name);
  return none(`in service without their needs after ${actions.map(writeAction).join('; ')}`, outliving);
}

export function* noServiceOutlivesItsNeeds(sample: Sample) {
  for (const fault of sample.faults()) yield needsAreMetAfter(sample.simulator(), [fault], [0]);
  for (const first of [0, 16, 32, 48, 64]) {
    const positions = Array.from({ length: sample.pick([2, 3, 4], first) }, (_, step) => first + 1 + 3 * step);
    const faults = positions.flatMap((at) => sample.pick(sample.faults(), at) ?? []);
    const times_ms = positions.map((at) => sample.pick(starts_ms, at + 1) + sample.pick(delays_ms, at + 2));
    yield needsAreMetAfter(
      sample.simulator(),
      faults,
      times_ms.toSorted((left, right) => left - right),
    );
  }
}

export function* aFindingNamesEachSinglePointOfFailure(sample: Sample) {
  const { results } = runToEnd(listSingleFaults(sample.simulator(), kindsWithSinglePointFindings));
  const findings = [...sample.findings(), ...sample.simulatedFindings()];
  const mentioned = findings
    .filter(({ code }) => code === 'design/single-point-of-failure' || code === 'storage/site-missing')
    .flatMap(({ message }) => message.split(/\W+/));
  // A site, rack or link can be left to the finding about a storage in it, about quorum or about nodes.
  const hasOtherFinding = findings.some(
    ({ code, severity }) =>
      severity === 'error' || severity === 'warning' || (severity !== 'hint' && /^(quorum|design)\//.test(code)),
  );
  for (const { fault } of results.filter(({ lost }) => lost.length > 0)) {
    const isLocation = fault.kind === 'link' || failsWith(sample.cluster, fault).nodes.length > 0;
    if (isLocation && hasOtherFinding) continue;
    yield within(`the names of ${fault.name}`, fault.sites ?? [fault.array?.storage ?? fault.name], mentioned);
  }
}
