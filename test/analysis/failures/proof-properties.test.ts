import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { faultCombinations } from '../../../src/analysis/failures/combinations';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { SurvivalProof } from '../../../src/analysis/failures/proof';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { verifyTolerance } from '../../../src/analysis/tolerance/verify';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';
import { address, designWithRole, withGuestWitness } from '../any-roles';
import { Oracle } from '../oracle';

it('the trial without a domain misses no fatal pair of faults by its proof', () => {
  let fatalPairs = 0;
  const kinds = ['node', 'disk', 'witness'] as const;
  const property = fc.property(withGuestWitness, fc.boolean(), (text, ordered) => {
    const cluster = { ...clusterOf(text), domainLoss: 'permanent' as const };
    const oracle = new Oracle(cluster);
    const request = { failures: 2, kinds, ordered };
    const { counterexamples } = runToEnd(verifyTolerance(new FailureSimulator(cluster), request));
    const harmless = possibleFaults(cluster, kinds).filter((fault) => oracle.survives([fault]));
    const pairs = [...faultCombinations(harmless, 2)].flatMap((pair) => (ordered ? [pair, pair.toReversed()] : [pair]));
    const fatal = pairs.filter((pair) => !(ordered ? oracle.survivesInOrder(pair) : oracle.survives(pair)));
    expect(counterexamples.map(({ faults }) => faults)).toEqual(expect.arrayContaining(fatal));
    fatalPairs += fatal.length;
  });
  fc.assert(property, { numRuns: propertyRuns(30) });
  if (hasFixedCases) expect(fatalPairs).toBeGreaterThan(0);
});

describe('the failure of a node with a role', () => {
  it.each<readonly [string, string, string, boolean]>([
    ['is proved if every node can start the role', address, '', true],
    ['is simulated if a node lacks its network', address, 'networks = [Heartbeat, Office]', false],
    [
      'is simulated if a resource starts too slowly',
      'generic_service Service { online_time = 10m  pending_timeout = 1m }',
      '',
      false,
    ],
  ])('%s', (_, resources, networks, isProved) => {
    const cluster = clusterOf(designWithRole(resources, ['', networks], ''));
    const [proof] = SurvivalProof.fromStarts(new FailureSimulator(cluster)) ?? [];
    expect(proof?.addsNoLoss(possibleFaults(cluster, ['node']).slice(0, 1))).toBe(isProved);
  });
});

describe('the failure of a node with a member of a guest cluster', () => {
  it.each([
    ['online_time = 2m', true],
    ['online_time = 2m  pending_timeout = 1m', false],
  ])('with %s in the guest cluster is proved: %s', (settings, isProved) => {
    const cluster = clusterOf(`${designWithRole(address, ['', ''], '')}
group Member { owner = H1  virtual_machine Member { memory = 1GB } }
guest_cluster Inner { members = [Member, VM]  group App { generic_service Service { ${settings} } } }`);
    const [proof] = SurvivalProof.fromStarts(new FailureSimulator(cluster)) ?? [];
    expect(proof?.addsNoLoss(possibleFaults(cluster, ['node']).slice(0, 1))).toBe(isProved);
  });
});
