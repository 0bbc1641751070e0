/** Properties of recovery plans. What they expect comes from the generator, and not from the model. */
import fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { realisticDesign, variants } from '../../../bench/realistic-design';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { keepsRunning, type RecoveryOption, later, statusOf, worstStatus } from '../../../src/analysis/recovery/option';
import { RecoveryPlan } from '../../../src/analysis/recovery/plan/plan';
import { SimulatedRecovery } from '../../../src/analysis/recovery/simulated';
import { timedRecovery } from '../../../src/analysis/recovery/timed-runs';
import { figureNames } from '../../../src/analysis/targets/misses';
import type { Cluster } from '../../../src/model/cluster';
import { dataHoldersOf } from '../../../src/model/copies';
import { faultKinds } from '../../../src/model/kinds';
import { tierHoldersOf } from '../../../src/model/tiers';
import { distinct, sumBy } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { planAfter } from '../../support/plan';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';
import { anyDesign } from '../any-design';
import { anyDesignWithTargets } from './any-targets';

const copies = {
  Slow: { server: 'Box1', mbps: 500 },
  Fast: { server: 'Box1', mbps: 2000 },
  Far: { server: 'Box2', mbps: 1000 },
  Live: { server: 'Box3', mbps: 0 },
} as const;

const anyService = fc.record({
  kind: fc.constantFrom('machine', 'machine', 'machine', 'share', 'local', 'server', 'guest', 'guest role'),
  array: fc.constantFrom('Left', 'Right'),
  gb: fc.constantFrom(50, 400, 3000),
  copies: fc.subarray(['Slow', 'Fast', 'Far', 'Live'] as const, { minLength: 1 }),
  priority: fc.constantFrom('high', 'medium', 'low'),
  tier: fc.constantFrom('Top', 'Lax'),
  startsAfter: fc.boolean(),
  isController: fc.boolean(),
});
type Choice = typeof anyService extends fc.Arbitrary<infer T> ? T : never;

/** The first service is a virtual machine. It has the share, and others start after it. */
function serviceOf(choice: Choice, index: number, first: Choice) {
  const { array, gb, priority, tier } = choice;
  const [name, kind] = [`P${index}`, index === 0 ? 'machine' : choice.kind];
  const isMachine = ['machine', 'share', 'local'].includes(kind);
  const own = choice.copies.filter((copy) => isMachine || copy !== 'Live');
  const [protection, startsAfter] = [
    `protected_by = [${own.join(', ')}]`,
    isMachine && index > 0 && choice.startsAfter,
  ];
  const machine = (label: string, folder: string): string =>
    `group ${label} { ${protection}  priority = ${priority}  tier = ${tier}  ${startsAfter ? 'starts_after = [P0]' : ''}
  virtual_machine ${label} { memory = 512MB  vhd "${folder}/${label}.vhdx" { size = ${gb}GB } } }`;
  const guest = (
    role: string,
  ): string => `${['a', 'b'].map((end) => machine(name + end, `C:/ClusterStorage/${array}`)).join('\n')}
storage ${name}Luns { kind = iscsi  mttr = 2h }
guest_cluster ${name} { members = [${name}a, ${name}b]  storage = [${name}Luns]  ${role} }`;
  const [text = '', ...places] = {
    machine: [machine(name, `C:/ClusterStorage/${array}`), `storage ${array}`],
    share: [
      machine(name, '//P0/Data'),
      `storage ${first.array}`,
      ...first.copies.map((copy) => `server ${copies[copy].server}`),
    ],
    local: [
      `virtual_machine ${name} { host = H1  memory = 512MB  ${protection}  vhd "C:/${name}.vhdx" { size = ${gb}GB } }`,
      'node H1',
    ],
    server: [`server ${name} { rack = Annex  ${protection}  data_size = ${gb}GB }`, 'rack Annex'],
    guest: [guest(''), `storage ${name}Luns`],
    'guest role': [guest(`group ${name}Role { ${protection}  generic_service ${name}Store }`), `storage ${name}Luns`],
  }[kind];
  return {
    name,
    kind,
    gb,
    startsAfter: startsAfter && kind !== 'local',
    isController: choice.isController && (kind === 'machine' || kind === 'server'),
    text: `${text}\napplication ${name}App { needs = ${name}  tier = ${tier} }`,
    places: [...places, ...own.map((copy) => `server ${copies[copy].server}`)],
  };
}

const surroundings = [
  'rack Annex { mttr = 9h }\ntier Lax { rto = 300d  rpo = 300d }',
  ...['Left', 'Right'].map(
    (name) => `storage ${name} { kind = sas  mttr = 3h }
disk ${name}Disk { storage = ${name}  shared_volume = true  volume "C:/ClusterStorage/${name}" }`,
  ),
  ...[1, 2, 3].map((number) => `server Box${number} { mttr = 4h }`),
  ...Object.entries(copies).map(([name, { server, mbps }]) =>
    mbps
      ? `backup ${name} { destination = ${server}  restore_speed = ${mbps}Mbps }`
      : `replication ${name} { destination = ${server} }`,
  ),
];

const anyCase = fc
  .tuple(
    anyDesignWithTargets.filter(([text]) => !/version = "20(08|12)/.test(text)),
    anyService,
    fc.array(anyService, { minLength: 2, maxLength: 6 }),
  )
  .map(([[design], first, others]) => {
    const services = [first, ...others].map((choice, index) => serviceOf(choice, index, first));
    const controllers = services.filter(({ isController }) => isController).map(({ name }) => name);
    const base = design
      .replace(/domain_controllers = \[.*?\]/, '')
      .replace('cluster C {', controllers.length > 0 ? `$& domain_controllers = [${controllers.join(', ')}] ` : '$&');
    return { services, controllers, text: [base, ...surroundings, ...services.map(({ text }) => text)].join('\n') };
  });

function optionsByName(cluster: Cluster, faults: readonly string[]): (name: string) => RecoveryOption {
  const plan = planAfter(cluster, faults);
  const members = [...dataHoldersOf(cluster), ...cluster.applications.all];
  return (name) =>
    members
      .filter((member) => member.name === name)
      .map(plan.of)
      .reduce(later);
}

it('nothing serves before what it needs, and no destination restores more than its speed allows', () => {
  const anyFaults = fc.subarray(['storage Left', 'storage Right', 'rack Annex'], { minLength: 1 });
  const property = fc.property(anyCase, anyFaults, ({ text, services, controllers }, faults) => {
    const optionOf = optionsByName(clusterOf(text), faults);
    const backAt = (name: string): number => optionOf(name).downtime.ms;
    const copied = services.filter(
      ({ name, kind }) => !kind.startsWith('guest') && optionOf(name).copy && !optionOf(name).downtime.missing,
    );
    for (const { name, kind } of copied)
      if (kind === 'share' && optionOf(name).method === 'backup')
        expect(backAt(name), name).toBeGreaterThanOrEqual(backAt('P0'));
    const withOwnCopy = copied.filter(({ name }) => !optionOf(name).waitsFor);
    for (const { name, startsAfter, isController } of withOwnCopy) {
      if (startsAfter) expect(backAt(name), name).toBeGreaterThanOrEqual(backAt('P0'));
      if (!isController && controllers.length > 0)
        expect(backAt(name), name).toBeGreaterThanOrEqual(Math.min(...controllers.map(backAt)));
    }
    const restores = withOwnCopy.flatMap(({ name, kind, gb }) => {
      const { server, mbps } = copies[optionOf(name).copy?.name as keyof typeof copies];
      return mbps && kind !== 'share' ? { server, end_ms: backAt(name), ms: (gb * 2 ** 30 * 8) / (mbps * 1000) } : [];
    });
    const repair_ms = (faults.includes('rack Annex') ? 9 : 3) * 3_600_000;
    for (const { server, end_ms } of restores) {
      const done = restores.filter((other) => other.server === server && other.end_ms <= end_ms);
      expect(repair_ms + sumBy(done, ({ ms }) => ms), server).toBeLessThanOrEqual(end_ms + 1);
    }
  });
  fc.assert(property, { numRuns: propertyRuns(100) });
});

it('no target is met if all places of the data and all copies fail together', () => {
  const property = fc.property(anyCase, ({ text, services }) => {
    const cluster = clusterOf(text);
    for (const { name, places } of services) {
      const option = optionsByName(cluster, places)(`${name}App`);
      const statuses = figureNames.map((figure) => statusOf(option, figure, { rto_ms: 1e12, rpo_ms: 1e12 }));
      expect(worstStatus(statuses), name).not.toBe('met');
    }
  });
  fc.assert(property, { numRuns: propertyRuns(20) });
});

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

/** These have guest databases that return with the restore of their virtual machines. */
const anyRealisticDesign = fc
  .tuple(
    fc.constantFrom(...variants),
    fc.constantFrom(1, 2, 4, 400),
    fc.constantFrom('0s', '20m'),
    fc.constantFrom('2012R2', '2019', '2022'),
  )
  .map(([variant, gbps, boot, version]) =>
    realisticDesign(variant, 4, 16)
      .replaceAll(/restore_speed = \w+/g, `restore_speed = ${gbps}Gbps`)
      .replace(/version = "\w+"/, variant === 'SAN' ? `version = "${version}"` : '$&')
      .replace('node {', `$& boot_time = ${boot} `),
  );

/** A repair does not bring back what is never restarted, however long the restore takes. */
const withoutRestarts = String.raw`cluster C { version = "2012R2" reaction_time = 15m domain_controllers = [V] quorum { witness = "\\FS\w" } }
site Main { mttr = 2h } site Away server DC { site = Away } server Vault { site = Away }
network LAN { role = cluster_and_client subnet = "10.0.0.0/24" }
node N1 { memory = 16GB site = Main boot_time = 0s }
node N2 { memory = 64GB site = Main boot_time = 0s }
node N3 { memory = 16GB site = Main boot_time = 0s }
storage Array { kind = sas site = Main mttr = 2h }
disk One { storage = Array shared_volume = true volume "C:/ClusterStorage/One" }
backup Daily { destination = Vault restore_speed = 1Gbps }
tier T { rto = 2d disaster_rpo = 1d disaster_rto = 12h }
group V { owner = N3 protected_by = [Daily] virtual_machine V { memory = 8GB vhd "C:/ClusterStorage/One/v.vhdx" { size = 50GB } } }
group M1 { owner = N1 protected_by = [Daily]  virtual_machine M1 { memory = 4GB restart_action = none vhd "C:/ClusterStorage/One/1.vhdx" { size = 500GB } } }
group M2 { owner = N2 protected_by = [Daily]  virtual_machine M2 { memory = 4GB boot_time = 20m vhd "C:/ClusterStorage/One/2.vhdx" { size = 500GB } } }
group M3 { owner = N3 protected_by = [Daily]  virtual_machine M3 { memory = 4GB boot_time = 20m vhd "C:/ClusterStorage/One/3.vhdx" { size = 500GB } } }
guest_cluster G { members = [M1, M2, M3] quorum { witness = "\\FS\g" } group App { tier = T  ip_address IP { address = "10.0.0.9" } network_name NN { depends_on = IP  } generic_service S { possible_owners = [M1]  restart_action = none } } }`;

it('the shortcuts of a plan change no figure', () => {
  const designs = fc.oneof(
    anyCase.map(({ text }) => text),
    anyDesignWithTargets.map(([text]) => text),
    anyDesign,
    anyRealisticDesign,
  );
  let leftOut = 0;
  const isRepairedBy = vi.spyOn(SimulatedRecovery.prototype, 'isRepairedBy');
  onTestFinished(() => isRepairedBy.mockRestore());
  const property = fc.property(designs, (text) => {
    const cluster = clusterOf(text);
    const simulator = new FailureSimulator(cluster);
    const members = distinct([
      ...dataHoldersOf(cluster),
      ...cluster.applications.all,
      ...tierHoldersOf(cluster).keys(),
    ]);
    for (const outcome of possibleFaults(cluster, faultKinds).flatMap((fault) => simulator.outcomes([fault]))) {
      const recovery = runToEnd(timedRecovery(simulator, outcome, 0));
      const plan = new RecoveryPlan(new SimulatedRecovery(simulator, outcome, recovery));
      const full = new RecoveryPlan(new RecoveryWithoutShortcuts(simulator, outcome, recovery));
      const failure = outcome.actions.map((action) => action.text).join(', ');
      expect(plan.domainBack?.ms, failure).toBe(full.domainBack?.ms);
      for (const member of members) {
        const option = plan.mayAffect(member) ? plan.of(member) : keepsRunning;
        expect(figuresOf(option), `${member.name} after ${failure}`).toBe(figuresOf(full.of(member)));
      }
      leftOut += members.filter((member) => !plan.mayAffect(member)).length;
    }
  });
  fc.assert(property, { numRuns: propertyRuns(60), examples: [[withoutRestarts]] });
  if (hasFixedCases) expect(leftOut).toBeGreaterThan(1000);
  if (hasFixedCases) expect(isRepairedBy).toHaveReturnedWith(true);
});
