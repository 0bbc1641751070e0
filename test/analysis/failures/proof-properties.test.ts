import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { structureFunctionOf } from '../../../src/analysis/availability/structure-function';
import { faultCombinations } from '../../../src/analysis/failures/combinations';
import { faultKinds } from '../../../src/model/kinds';
import { possibleFaults, type Fault } from '../../../src/analysis/failures/faults';
import { SurvivalProof } from '../../../src/analysis/failures/proof';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { verifyTolerance } from '../../../src/analysis/tolerance/verify';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';
import { anyDesign } from '../any-design';
import { Oracle } from '../oracle';
import { clusters, clusterText } from '../random-cluster';

const address = 'ip_address Address { network = LAN }';

/** The resources of a role without virtual machines. Some cannot start on every node, or on none. */
const roleResources = [
  address,
  `${address}  network_name Name { depends_on = Address }`,
  'ip_address Address { network = LAN  possible_owners = [H1, H2] }',
  'ip_address Address { network = LAN  address = "10.9.9.9" }',
  `${address}  physical_disk Data  network_name Name { depends_on = Address }  file_server Files { depends_on = Data and Name }`,
  'generic_service Service { online_time = 10m }',
  'generic_service Service { online_time = 10m  pending_timeout = 1m }',
  String.raw`generic_application Tool { command_line = "C:\ClusterStorage\Volume1\tool.exe" }`,
  String.raw`generic_application Tool { command_line = "S:\tool.exe" }  physical_disk Data`,
];

function designWithRole(resources: string, networks: readonly string[], roleSetting: string): string {
  return String.raw`cluster C { version = "2022"  quorum { witness = "\\FILES\Witness" } }
network LAN { role = cluster_and_client  subnet = "10.0.0.0/24" }
network Office { role = cluster_and_client  subnet = "10.1.0.0/24" }
network Heartbeat { role = cluster }
${networks.map((setting, index) => `node H${index + 1} { memory = 64GB  ${setting} }`).join('\n')}
storage SAN
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
disk Data { storage = SAN  volume "S:" }
group VM { owner = H2  virtual_machine VM { memory = 8GB  vhd "C:\ClusterStorage\Volume1\vm.vhdx" } }
group Role { owner = H1  ${roleSetting}  ${resources} }`;
}

const withRoles = fc
  .tuple(
    fc.constantFrom(...roleResources),
    fc.array(fc.constantFrom('', '', '', '', 'networks = [Heartbeat, Office]'), { minLength: 1, maxLength: 4 }),
    fc.constantFrom('', '', 'priority = high', 'failover_threshold = 0', 'preferred_owners = [H2]'),
  )
  .map(([resources, networks, roleSetting]) => designWithRole(resources, ['', ...networks], roleSetting));

const anyMember = fc.record({
  owner: fc.integer({ min: 1, max: 4 }),
  volume: fc.constantFrom('Volume1', 'Volume1', 'Volume2'),
  setting: fc.constantFrom('', '', '', 'boot_time = 5s', 'boot_time = 20m', 'state = off'),
});

/** The witness of the guest cluster needs the domain. */
const withGuestWitness = fc
  .tuple(
    fc.array(anyMember, { minLength: 1, maxLength: 4 }),
    fc.constantFrom('2008R2', '2012', '2012R2', '2022'),
    fc.constantFrom(...roleResources.slice(0, 2)),
  )
  .map(([members, version, resources]) =>
    [
      designWithRole(resources, ['', '', '', '', ''], ''),
      'disk Second { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/Volume2" }',
      ...members.map(
        ({ owner, volume, setting }, index) =>
          `group M${index} { owner = H${owner}  virtual_machine M${index} { memory = 1GB  ${setting}  vhd "C:/ClusterStorage/${volume}/${index}.vhdx" } }`,
      ),
      String.raw`guest_cluster Inner { version = "${version}"  members = [${members.map((_, index) => `M${index}`).join(', ')}]
  quorum { witness = "\\FILES\Inner" }  group App { generic_service Store } }`,
    ].join('\n'),
  );

const designs = fc.oneof(anyDesign, clusters.map(clusterText), withRoles, withGuestWitness);

/** Sets of up to five faults by their positions. */
const picks = fc.array(fc.array(fc.nat(), { minLength: 1, maxLength: 5 }), { minLength: 12, maxLength: 12 });

function setsAt(faults: readonly Fault[], picked: readonly (readonly number[])[]): readonly (readonly Fault[])[] {
  return picked.map((positions) => [...new Set(positions.flatMap((at) => faults[at % faults.length] ?? []))]);
}

describe('shortcuts agree with simulate wherever they decide', () => {
  it('faults that are proved to add no loss take down only what those of them that are not nodes take down alone', () => {
    let proved = 0;
    fc.assert(
      fc.property(designs, picks, fc.boolean(), (text, picked, losesDomain) => {
        const written = clusterOf(text);
        const isTried = losesDomain && !written.settings?.values.domain_controllers;
        const cluster = isTried ? { ...written, domainLoss: 'permanent' as const } : written;
        const oracle = new Oracle(cluster);
        const proofs = SurvivalProof.fromStarts(new FailureSimulator(cluster));
        const nodes = possibleFaults(cluster, ['node']);
        const sets = [
          ...faultCombinations(nodes, 1),
          ...faultCombinations(nodes, 3),
          ...setsAt(possibleFaults(cluster, faultKinds), picked),
        ];
        for (const set of sets.filter((one) => proofs?.every((proof) => proof.addsNoLoss(one)))) {
          proved += 1;
          const more = [...oracle.down(set)].filter(
            (name) => !set.some((fault) => fault.kind !== 'node' && oracle.down([fault]).has(name)),
          );
          expect([set, more]).toEqual([set, []]);
        }
      }),
      { numRuns: propertyRuns(120) },
    );
    if (hasFixedCases) expect(proved).toBeGreaterThan(0);
  });

  it('the structure function of a service gives the result of a run, and the same for all faults of a class', () => {
    const decided = { true: 0, false: 0 };
    fc.assert(
      fc.property(designs, picks, (text, picked) => {
        const cluster = clusterOf(text);
        const [simulator, oracle] = [new FailureSimulator(cluster), new Oracle(cluster)];
        for (const service of simulator.services) {
          const structure = structureFunctionOf(simulator, service);
          const answers = new Map<string, boolean | undefined>();
          for (const set of setsAt(possibleFaults(cluster, faultKinds), picked)) {
            const survives = structure.survives(set);
            const pattern = set.map(structure.classOf).toSorted().join('\n');
            expect([set, survives]).toEqual([set, answers.has(pattern) ? answers.get(pattern) : survives]);
            answers.set(pattern, survives);
            if (survives === undefined) continue;
            expect([service.name, set, !oracle.down(set).has(service.name)]).toEqual([service.name, set, survives]);
            decided[`${survives}`] += 1;
          }
        }
      }),
      { numRuns: propertyRuns(120) },
    );
    if (hasFixedCases) expect(Math.min(decided.true, decided.false)).toBeGreaterThan(0);
  });
});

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
