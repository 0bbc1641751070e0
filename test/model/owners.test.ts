import { describe, expect, it } from 'vitest';
import { disksUsedBy } from '../../src/model/needs/storage';
import { groupOfDisk, nodesWithPath, possibleOwners, shouldRun } from '../../src/model/owners';
import { clusterOf } from '../support/design';

const cluster = clusterOf(`cluster C { }
node A { memory = 1GB }
node B { memory = 1GB }
node D { memory = 1GB }
storage All { }
storage Some { nodes = [d, A] }
disk D1 { storage = All  volume "F:" }
disk D2 { storage = Some  volume "G:" }
disk D3 { storage = Gone }
disk D4 { storage = All  volume "H:" }
group Any { physical_disk D1 }
group Two {
  physical_disk d2 { possible_owners = [D, A] }
  virtual_machine V {
    memory = 1GB
    possible_owners = [A, B, D]
    vhd "F:\\a.vhd" { kind = differencing  parent = "G:\\a.vhd" }
    vhd "F:\\b.vhd"
    vhd "K:\\c.vhd"
    passthrough_disk D3
  }
}
group None { ip_address X { possible_owners = [A] }  ip_address Y { possible_owners = [B] } }
group Subnets {
  ip_address N1 { possible_owners = [A] }
  ip_address N2 { possible_owners = [B, D] }
  network_name N { depends_on = N1 or N2 }
}
group Required {
  ip_address R1 { possible_owners = [A, D] }
  ip_address R2 { possible_owners = [B] }
  network_name R { depends_on = R1 or R2 }
  resource S { type = "File Server"  depends_on = R and r1 }
}
group Both {
  ip_address B1 { possible_owners = [A] }
  ip_address B2 { possible_owners = [A, B] }
  ip_address B3 { possible_owners = [B, D] }
  network_name BN { depends_on = (B1 and B2) or B3 }
}
group Free {
  ip_address F1 { possible_owners = [A] }
  ip_address F2
  network_name FN { depends_on = F1 or F2 }
}
group Higher {
  ip_address H1 { possible_owners = [A] }
  ip_address H2 { possible_owners = [B] }
  network_name HN1 { depends_on = H1 }
  network_name HN2 { depends_on = H2  possible_owners = [B, D] }
  resource HS { type = "SQL Server"  depends_on = HN1 or HN2 }
  resource HA { type = "SQL Server Agent"  depends_on = HS }
}
group Lower {
  ip_address L1 { possible_owners = [A] }
  ip_address L2 { possible_owners = [B] }
  network_name LN { depends_on = L1 or L2 }
  resource LS { type = "SQL Server"  possible_owners = [B, D]  depends_on = LN }
}
group Chain {
  ip_address C1 { possible_owners = [A] }
  network_name CN { depends_on = C1 }
  resource CS { type = "SQL Server"  depends_on = CN }
}
group Apart {
  ip_address P1 { possible_owners = [A] }
  ip_address P2 { possible_owners = [B] }
  network_name PN1 { depends_on = P1 }
  network_name PN2 { depends_on = P2 }
  resource PS { type = "SQL Server"  depends_on = PN1 and PN2 }
}
group Unknown {
  ip_address U1 { possible_owners = [A] }
  network_name UN { depends_on = U1 or Missing }
}
group Nobody { ip_address Z { possible_owners = [] } }
group Off { state = offline }
group Low { priority = no_auto_start }
group LowOn { priority = no_auto_start  state = online }
`);

function groupNamed(name: string) {
  const group = cluster.groups.get(name.toLowerCase());
  if (!group) throw new Error(`no group ${name}`);
  return group;
}

function diskNamed(name: string) {
  const disk = cluster.disks.get(name.toLowerCase());
  if (!disk) throw new Error(`no disk ${name}`);
  return disk;
}

const namesOf = (list: readonly { readonly name: string }[]): string => list.map(({ name }) => name).join(' ');

describe('nodes', () => {
  it.each([
    ['Any', 'A B D'],
    ['Two', 'A D'],
    ['None', ''],
    ['Subnets', 'A B D'],
    ['Required', 'A D'],
    ['Both', 'A B D'],
    ['Free', 'A B D'],
    ['Higher', 'A B'],
    ['Lower', 'B'],
    ['Chain', 'A'],
    ['Apart', ''],
    ['Unknown', 'A'],
    ['Nobody', ''],
  ])('that may own group %s: %s', (group, expected) => {
    expect(namesOf(possibleOwners(cluster, groupNamed(group)))).toBe(expected);
  });

  it.each([
    ['D1', 'A B D'],
    ['D2', 'A D'],
    ['D3', 'A B D'],
  ])('with a path to disk %s: %s', (disk, expected) => {
    expect(namesOf(nodesWithPath(cluster, diskNamed(disk)))).toBe(expected);
  });
});

it('finds the possible owners at the end of a chain of 20,000 dependencies', () => {
  const chain = Array.from({ length: 20_000 }, (_, at) => `resource R${at} { depends_on = R${at + 1} }`);
  const text = `node A { }\nnode B { }\ngroup G {\n${chain.join('\n')}\nresource R20000 { possible_owners = [B] }\n}`;
  const long = clusterOf(text);
  const group = long.groups.get('g');
  expect(group && namesOf(possibleOwners(long, group))).toBe('B');
});

it.each([
  ['D1', 'Any'],
  ['D2', 'Two'],
  ['D4', undefined],
])('disk %s is in group %s', (disk, group) => {
  expect(groupOfDisk(cluster, diskNamed(disk))?.name).toBe(group);
});

it('finds the disks of a machine, each once: files, parents and pass-through disks', () => {
  const machine = cluster.virtualMachines.get('v');
  expect(machine && namesOf(disksUsedBy(cluster, machine))).toBe('D1 D2 D3');
});

it.each([
  ['Any', true],
  ['Off', false],
  ['Low', false],
  ['LowOn', true],
])('group %s should run: %s', (group, expected) => {
  expect(shouldRun(groupNamed(group))).toBe(expected);
});

it('of two disks with the same drive letter, a virtual machine uses that of its group', () => {
  const cluster = clusterOf(`
disk Spare { volume "G:" }
disk Own { volume "G:" }
group G { physical_disk Own  virtual_machine V { vhd "G:\\v.vhdx" } }`);
  expect(cluster.virtualMachines.all.map((machine) => namesOf(disksUsedBy(cluster, machine)))).toEqual(['Own']);
});
