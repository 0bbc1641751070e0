/** Holds the simulation and the verdicts to the description of needs in src/model/needs/, on random designs. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { assumptionsOf, evenlyDividedLinks } from '../../src/analysis/failures/assumptions';
import { faultAction, possibleFaults, type Fault } from '../../src/analysis/failures/faults';
import type { Service } from '../../src/analysis/failures/services';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { kindsWithSinglePointFindings } from '../../src/analysis/rules/design/single-point-of-failure';
import { simulationFindings } from '../../src/analysis/rules/rules';
import { listSingleFaults } from '../../src/analysis/tolerance/single-faults';
import { checkDesign } from '../../src/checks/check';
import type { Cluster } from '../../src/model/cluster';
import { faultKinds } from '../../src/model/kinds';
import { describeArray, findArray } from '../../src/model/mirrors';
import { failsWith } from '../../src/model/needs/failures';
import { areNeedsMet, type NeededElement } from '../../src/model/needs/needs';
import { carriesClients } from '../../src/model/networks';
import { runToEnd } from '../../src/util/slices';
import { expectCompared } from '../support/compared';
import { clusterOf, designOf } from '../support/design';
import { hasFixedCases, propertyRuns } from '../support/property-runs';
import { anyDesign, anyDesignWithInfrastructure } from './any-design';

const designs = fc.oneof(anyDesign, anyDesignWithInfrastructure);

/** At once, much later, or while roles and virtual machines start on another node. In ms. */
const anyTime = fc
  .tuple(fc.constantFrom(0, 0, 5000, 20_000, 26_000, 260_000, 280_000, 600_000), fc.nat(8))
  .map(([start, halves]) => start + halves * 500);

function elementOf(cluster: Cluster, { kind, name, machine, group }: Service): NeededElement | undefined {
  const nested = kind === 'guest_cluster' ? cluster.guestClusters : cluster.nlbClusters;
  return machine ?? group ?? nested.get(name.toLowerCase());
}

/** Returns the services that are in service at the end of a run although their needs are not met. */
function outlivingTheirNeeds(simulator: FailureSimulator, faults: readonly Fault[], times_ms: readonly number[]) {
  const { cluster, services } = simulator;
  const run = simulator.run(faults.map((fault, at) => faultAction(fault, times_ms[at] ?? 0)));
  const failed = new Set<NeededElement>(
    faults
      .map((fault) => failsWith(cluster, fault))
      .flatMap(({ nodes, devices, networks, storages }) => [...nodes, ...devices, ...networks, ...storages]),
  );
  const hasFailed = (one: NeededElement): boolean =>
    failed.has(one) || faults.some(({ kind, key }) => kind !== 'adapter' && kind === one.kind && key === one.key);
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
  return services
    .filter((service) => !down.includes(service.name) && !isUntestedGuest(service))
    .filter((service) => !areNeedsMet(cluster, [elementOf(cluster, service) ?? []].flat(), hasFailed))
    .map(
      ({ name }) => `${name} after ${run.input.actions.map(({ time_ms, text }) => `${time_ms}ms ${text}`).join(', ')}`,
    );
}

/** Returns the top-level declarations; the generators indent the further lines of each. */
function declarationsOf(text: string): readonly string[] {
  return text.split(/\n(?! )/);
}

describe('the description of needs', () => {
  it.runIf(hasFixedCases)('knows a generator that writes every kind that can fail', () => {
    const written = fc.sample(designs, 100).flatMap((text) => possibleFaults(clusterOf(text), faultKinds));
    expect(new Set(written.map(({ kind }) => kind))).toEqual(new Set(faultKinds));
  });

  it('is met by every service that is in service after any single fault, and after random ones that follow each other', () => {
    const sequence = fc.array(fc.tuple(fc.nat(), anyTime), {
      minLength: 2,
      maxLength: 4,
    });
    const property = fc.property(designs, fc.array(sequence, { minLength: 5, maxLength: 5 }), (text, sequences) => {
      const simulator = new FailureSimulator(clusterOf(text));
      const all = possibleFaults(simulator.cluster, faultKinds);
      expect(all.flatMap((fault) => outlivingTheirNeeds(simulator, [fault], [0]))).toEqual([]);
      for (const steps of sequences) {
        const faults = steps.flatMap(([pick]) => all[pick % all.length] ?? []);
        const times_ms = steps.map(([, time_ms]) => time_ms).toSorted((one, other) => one - other);
        expect(outlivingTheirNeeds(simulator, faults, times_ms)).toEqual([]);
      }
    });
    fc.assert(property, { numRuns: propertyRuns(100) });
  });

  it('leaves no single point of failure without a finding', () => {
    const property = fc.property(designs, (text) => {
      const design = designOf(text);
      const { results } = runToEnd(
        listSingleFaults(new FailureSimulator(design.cluster), kindsWithSinglePointFindings),
      );
      const earlier = checkDesign(design);
      const findings = [...earlier, ...runToEnd(simulationFindings(design, earlier))];
      const about = findings
        .filter(({ code }) => code === 'design/single-point-of-failure' || code === 'storage/site-missing')
        .map(({ message }) => message);
      const wordsFor = ({ key, name, sites }: Fault): string => {
        const array = findArray(design.cluster, key);
        return array ? describeArray(array) : (sites?.join(' and ') ?? name);
      };
      const isUnnamed = (fault: Fault): boolean =>
        !about.some((message) => new RegExp(`\\b${wordsFor(fault)}\\b`, 'i').test(message));
      const unnamed = results
        .filter(({ fault, lost }) => lost.length > 0 && isUnnamed(fault))
        .map(({ fault }) => fault);
      // A site, rack or link can be left to the finding about a storage in it, about quorum or about nodes.
      const hasOthers = findings.some(({ code, severity }) => severity !== 'hint' && /^(quorum|design)\//.test(code));
      const isBroken = findings.some(({ severity }) => severity === 'error' || severity === 'warning');
      const isLocation = (fault: Fault): boolean =>
        fault.kind === 'link' || failsWith(design.cluster, fault).nodes.length > 0;
      expect(unnamed.filter((fault) => !(isLocation(fault) && (hasOthers || isBroken)))).toEqual([]);
    });
    fc.assert(property, { numRuns: propertyRuns(40) });
  });

  it('gives the same verdicts for declarations in another order, or names the assumption', () => {
    // Where memory is short, the order in which roles are placed decides.
    const roomy = designs.map((text) => text.replace(/(node H\d+ \{ memory = )\d+GB/g, '$1512GB'));
    const pairs = roomy.chain((text) => {
      const all = [...declarationsOf(text)];
      return fc.tuple(fc.constant(text), fc.shuffledSubarray(all, { minLength: all.length }));
    });
    let compared = 0;
    const property = fc.property(pairs, ([text, shuffled]) => {
      const simulators = [text, shuffled.join('\n')].map((one) => new FailureSimulator(clusterOf(one)));
      for (const kind of faultKinds) {
        const [one, other] = simulators.map((simulator) => {
          const named = assumptionsOf(simulator.cluster, [kind]).withUnsuitableHosts.map(({ name }) => name);
          return possibleFaults(simulator.cluster, [kind]).every((fault) =>
            simulator.fail([fault]).down.every(({ name }) => named.includes(name)),
          );
        });
        const isNamed = simulators.every(({ cluster }) => {
          if (kind === 'link' && evenlyDividedLinks(cluster).length > 0) return true;
          const { dependingOnWitnessOwner, nodeWithoutVote, withoutOwner, removesByNumber } = assumptionsOf(cluster, [
            kind,
          ]);
          if (removesByNumber) return true;
          return dependingOnWitnessOwner.length > 0 || nodeWithoutVote !== undefined || withoutOwner.length > 0;
        });
        if (isNamed) continue;
        if (kind === 'node') compared += 1;
        expect([kind, one]).toEqual([kind, other]);
      }
    });
    fc.assert(property, { numRuns: propertyRuns(40) });
    expectCompared(compared, 25);
  });
});
