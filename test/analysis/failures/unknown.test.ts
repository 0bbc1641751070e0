import { describe, expect, it } from 'vitest';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { untestedAmong } from '../../../src/analysis/failures/untested';
import { planMoves } from '../../../src/analysis/moves/moves';
import { simulationFindings } from '../../../src/analysis/rules/rules';
import { shareNeeds } from '../../../src/checks/share-needs';
import type { FaultKind } from '../../../src/model/kinds';
import { describeAssumption, designAssumptions, untestedFailures } from '../../../src/presentation/assumptions';
import { runToEnd } from '../../../src/util/slices';
import { wordsOf } from '../../checks/support';
import { replicaDesign } from '../../presentation/recovery/designs';
import { clusterOf, designOf } from '../../support/design';
import {
  cabledArray,
  controllerOn,
  erp,
  guests,
  onShareOf,
  orders,
  scaleOut,
  twoArrays,
  witnessOnStorage,
} from '../../support/needs';

/** One node with a team on two switches for LAN, and an adapter on a third for the network Extra. */
function cabled(extra: string, rest: string, version = '2022'): string {
  return `cluster HV { version = "${version}" }
switch One
switch Two
switch Third
network LAN { subnet = "10.0.0.0/24" }
network ${extra}
node A {
  memory = 64GB
  adapter NIC1 { switch = One  networks = [LAN] }
  adapter NIC2 { switch = Two  networks = [LAN] }
  adapter NIC3 { switch = Third  networks = [${extra.split(' ')[0] ?? ''}] }
}
${rest}`;
}

const onStorage = (storage: string): string => `storage Array { ${storage} }
disk Data { storage = Array  volume "F:" }
group Files { physical_disk Data  generic_service Server }`;

const vm = 'group ERP { virtual_machine ERP { memory = 8GB } }';

function untested(design: string, kinds: readonly FaultKind[]) {
  const cluster = clusterOf(design);
  return untestedAmong(cluster, possibleFaults(cluster, kinds));
}

describe('what is not tested', () => {
  // prettier-ignore
  it.each<[says: string, design: string, sets: readonly string[]]>([
    ['a network that nothing else uses', cabled('Fabric { role = none }', onStorage('')), ['Fabric', 'Third']],
    ['each network for SMB, whatever its name', cabled('Back { role = cluster }', onStorage('kind = smb')), ['LAN', 'One Two', 'Back', 'Third']],
    ['no network for its name', cabled('Array-SAS { role = cluster }', onStorage('kind = sas')), []],
    ['otherwise all networks together', cabled('Back { role = cluster }', onStorage('')), ['LAN Back']],
    ['none for Fibre Channel that is stated', cabled('Back { role = cluster }', onStorage('kind = fibre_channel')), []],
    ['none for SAS', cabled('Back { role = cluster }', onStorage('kind = sas')), []],
    ['not the network of another kind', cabled('Back { role = none }', `${onStorage('kind = sas')}\nstorage Other { kind = iscsi  networks = [Back] }`), []],
    ['nothing if the storage names its network', cabled('Fabric { role = none }', onStorage('networks = [Fabric]')), []],
    ['nothing for a pool', cabled('Fabric { role = none }', onStorage('kind = storage_spaces_direct')), []],
    ['a virtual switch that a virtual machine may be on', cabled('Guests { role = none  virtual_switches = [External] }', vm), ['Guests', 'Third']],
    ['nothing if it names that switch', cabled('Guests { role = none  virtual_switches = [External] }', vm.replace('8GB', '8GB  virtual_switches = [External]')), []],
    ['a network for SMB, with files on a server', cabled('SMB { role = none }', `server NAS\n${vm.replace('8GB', '8GB  vhd "\\\\NAS\\VMs\\erp.vhdx"')}`), ['SMB', 'Third']],
    ['a network that may have its virtual switch', cabled('Guests { role = none }', vm.replace('8GB', '8GB  virtual_switches = [External]')), ['Guests', 'Third']],
    ['each client network of an address without one', cabled('Front', 'group Web { ip_address Address }'), ['LAN', 'One Two', 'Front', 'Third']],
    ['nothing if there is only one', cabled('Back { role = cluster }', 'group Web { ip_address Address }'), []],
    ['one subnet before 2016', cabled('Twin { subnet = "10.0.0.0/24" }', 'group Job { generic_service Run }', '2012R2'), ['One Two', 'Third']],
    ['nothing for one subnet from 2016 on', cabled('Twin { subnet = "10.0.0.0/24" }', 'group Job { generic_service Run }', '2016'), []],
  ])('%s', (_, design, sets) => {
    const found = untested(design, ['network', 'switch']);
    expect(found.map(({ faults }) => faults.map(({ name }) => name).join(' ')).sort()).toEqual(sets.toSorted());
  });

  const twoSubnets = (role: string): string => `site N  site S  network LanN  network LanS
node A { site = N  networks = [LanN] }
node B { site = N  networks = [LanN] }
node C { site = S  networks = [LanS] }
storage SAN { kind = sas }
disk Data { storage = SAN  volume "F:" }
group G { ${role} }`;

  // prettier-ignore
  it.each<[role: string, kinds: readonly FaultKind[], sets: readonly string[]]>([
    ['ip_address IP', ['node', 'site'], ['A B', 'C', 'N', 'S']],
    ['ip_address IP { network = LanN }', ['node', 'site'], []],
    ['file_server F', ['disk', 'storage'], ['Data', 'SAN']],
    ['physical_disk Data  file_server F', ['disk', 'storage'], []],
  ])('for a role with %s', (role, kinds, sets) => {
    const found = untested(twoSubnets(role), kinds);
    expect(found.map(({ faults }) => faults.map(({ name }) => name).join(' ')).sort()).toEqual(sets);
  });

  it.each<[kind: FaultKind, names: readonly string[]]>([
    ['switch', ['X']],
    ['site', []],
  ])('for the %s of a storage without networks, which matters only while the storage works', (kind, sets) => {
    const design = `site N
network LAN
switch X { site = N }
node A { site = N  adapter NIC { switch = X  networks = [LAN] } }
storage SAN { site = N }
disk Data { storage = SAN  volume "F:" }
group G { physical_disk Data  file_server F }`;
    expect(untested(design, [kind]).flatMap(({ faults }) => faults.map(({ name }) => name))).toEqual(sets);
  });

  it('is reported once for each reason', () => {
    expect(
      untestedFailures(untested(cabled('Fabric { role = none }', onStorage('')), ['switch', 'adapter'])).map(
        describeAssumption,
      ),
    ).toEqual([
      'The loss of switch Third or of adapter NIC3 on A is not tested: Array names no network. Set networks in the storage.',
    ]);
  });
});

describe('what a verdict assumes', () => {
  const inRack = cabledArray('networks = [iSCSI]').replace('node A { site = North', 'node A { rack = R1');

  // prettier-ignore
  it.each<[kind: FaultKind, design: string, beginnings: readonly string[]]>([
    ['switch', cabledArray('networks = [iSCSI]'), ['Array counts as connected to every switch']],
    ['switch', cabledArray('networks = [iSCSI]  site = North'), []],
    ['switch', cabledArray('networks = [iSCSI]  switches = [SanNorth]'), []],
    ['rack', inRack, ['Array, SanNorth and SanSouth have no rack']],
    ['rack', inRack.replace('"account"', '"\\\\NAS\\Witness"'), ['Array, SanNorth and SanSouth have no rack', 'No failure affects the shares of NAS']],
    ['site', `${guests(orders)}site East`, ['No failure affects the shares of NAS']],
    ['node', guests(orders).replace('owner = B', ''), ['SQL2 has no owner, so it starts where']],
    ['node', twoArrays.replace('quorum { witness = "account" }', ''), ['Without a witness, one node has no vote: here B']],
    ['node', inRack, []],
    ['server', `${guests(orders).replace('"2022"', '"2022"  domain_controllers = [DC]')}server DC`, ['Without DC', 'Without a domain controller, no other node can take over the witness of HV and FCI.']],
    ['server', `${twoArrays.replace('"2022"', '"2022"  domain_controllers = [DC]')}server DC`, ['Without DC, no domain controller is left', 'Without a domain controller, no other node']],
    ['node', controllerOn('B'), ['Without a domain controller, no other node can take over the witness of ']],
    ['node', controllerOn('B', 'local_account = true'), []],
  ])('about each %s (%#)', (kind, design, beginnings) => {
    const sentences = designAssumptions(clusterOf(design), [kind]).map(describeAssumption);
    expect(sentences.map((sentence, at) => sentence.slice(0, beginnings[at]?.length))).toEqual(beginnings);
  });

  it.each([
    ['North', 1, true],
    ['South', 1, false],
    ['South', 2, true],
  ])(
    'about the owner of the witness, with a second domain controller in %s and %i failures: %s',
    (site, count, isNamed) => {
      const design = `${replicaDesign().replace('version', 'domain_controllers = [DC1, DC2]  version')}
server DC1 { site = North }
server DC2 { site = ${site} }`;
      const sentences = designAssumptions(clusterOf(design), ['site'], count).map(describeAssumption);
      expect(sentences.some((sentence) => sentence.includes('take over the witness'))).toBe(isNamed);
    },
  );

  it.each([
    ['the domain if the cluster lacks only its witness', controllerOn('B'), 'no_domain'],
    ['a share that is lost with its node', onShareOf('B', '').replace('owner = A', 'owner = B'), 'disk'],
  ])('blames %s', (_, design, why) => {
    const { down, whyDown } = new FailureSimulator(clusterOf(design)).fail([{ kind: 'node', key: 'b', name: 'B' }]);
    expect(down.map(whyDown)).toEqual([why]);
  });
});

describe('moves', () => {
  it('tell the shares of different hosts apart', () => {
    const other = erp('vhd "\\\\Two\\VMs\\web.vhdx"').replaceAll('ERP', 'Web');
    const design = onShareOf('One', `storage One { kind = smb }\nstorage Two { kind = smb  nodes = [A] }\n${other}`);
    const moves = [...planMoves(clusterOf(design)).each()];
    expect(moves.filter(({ why }) => why !== undefined).map(({ group }) => group.name)).toEqual(['Web']);
  });
});

describe('the advice for a lost quorum', () => {
  it.each([
    [controllerOn('B'), 'Add a domain controller that does not fail with it.'],
    [witnessOnStorage.replace('\\\\NAS', '\\\\A'), 'The witness is on A, which is part of this cluster'],
  ])('names the cause (%#)', (design, advice) => {
    const messages = runToEnd(simulationFindings(designOf(design), [])).map(wordsOf);
    expect(messages).toContainEqual(expect.stringContaining(advice));
  });
});

describe('paths to the shares of the design', () => {
  const on = (name: string, host: string): string =>
    `group ${name} { virtual_machine ${name} { memory = 1GB  vhd "\\\\${host}\\VMs\\${name}.vhdx" } }\n`;

  it.each([
    [onShareOf('SOFS', scaleOut), []],
    [`${twoArrays}${on('One', 'Two')}${on('Two', 'NAS')}`, []],
    [
      `${twoArrays}${on('One', 'Files')}guest_cluster Inner { members = [One]  group Files { file_server Files } }`,
      ['storage/share-cycle at "\\\\Files\\VMs\\One.vhdx"'],
    ],
    [`${twoArrays}${on('One', 'One')}`, ['storage/share-cycle at "\\\\One\\VMs\\One.vhdx"']],
    [
      `${twoArrays}${on('Zero', 'One')}${on('One', 'Two')}${on('Two', 'One')}`,
      ['storage/share-cycle at "\\\\Two\\VMs\\One.vhdx"'],
    ],
    [
      `${twoArrays}${scaleOut}${erp('vhd "\\\\SOFS\\VM\\a.vhdx"  vhd "\\\\SOFS\\vm\\b.vhdx"')}`,
      ['storage/unknown-share at "\\\\SOFS\\VM\\a.vhdx"'],
    ],
  ])('have one finding for each circle or unknown share (%#)', (design, expected) => {
    const found = shareNeeds(clusterOf(design)).map(
      ({ code, place: { declaration, span } }) => `${code} at ${declaration.text.slice(span.start, span.end)}`,
    );
    expect(found).toEqual(expected);
  });
});
