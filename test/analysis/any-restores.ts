/** Random designs whose services come back from backups and replicas. */
import fc from 'fast-check';
import { realisticDesign, variants } from '../../bench/realistic-design';
import { anyDesignWithTargets } from './any-targets';

export const copies = {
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
  const name = `P${index}`;
  const kind = index === 0 ? 'machine' : choice.kind;
  const isMachine = ['machine', 'share', 'local'].includes(kind);
  const own = choice.copies.filter((copy) => isMachine || copy !== 'Live');
  const protection = `protected_by = [${own.join(', ')}]`;
  const startsAfter = isMachine && index > 0 && choice.startsAfter;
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

/** A design, and what the generator knows of its services. */
export const anyRestores = fc
  .tuple(
    anyDesignWithTargets.filter((text) => !/version = "20(08|12)/.test(text)),
    anyService,
    fc.array(anyService, { minLength: 2, maxLength: 6 }),
  )
  .map(([design, first, others]) => {
    const services = [first, ...others].map((choice, index) => serviceOf(choice, index, first));
    const controllers = services.filter(({ isController }) => isController).map(({ name }) => name);
    const base = design
      .replace(/domain_controllers = \[.*?\]/, '')
      .replace('cluster C {', controllers.length > 0 ? `$& domain_controllers = [${controllers.join(', ')}] ` : '$&');
    return { services, controllers, text: [base, ...surroundings, ...services.map(({ text }) => text)].join('\n') };
  });

/** These have guest databases that return with the restore of their virtual machines. */
export const anyRealisticDesign = fc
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
