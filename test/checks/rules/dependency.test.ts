import { expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { createDocument } from '../../../src/language/document';
import { readDesign } from '../../../src/model/design';
import { base, good, machineOf, testPlaces, vm1, vm2, type Row } from './places';
import { fabric, goodGroup } from '../support';

const group = (resources: string): string => `${fabric}group G {\n${resources}\n}\n`;

const rows: readonly Row[] = [
  {
    code: 'dependency/cross-group',
    what: 'a disk of another group, reported once',
    text: base + vm1 + vm2.replace('" and LUN2', '" and LUN2 and «LUN1» and LUN1'),
    says: ['VM2 cannot depend on LUN1, which is in role VM1, not in VM2.'],
  },
  {
    code: 'dependency/cross-group',
    what: 'between a group and one of a guest cluster',
    text: `${base}${vm1}${vm2}group H { generic_service S { depends_on = «T» } }
guest_cluster GC { members = [VM1, VM2]  group G { generic_service T } }\n`,
    says: ['in role G, not in H'],
  },
  {
    code: 'dependency/cross-group',
    what: 'not in a circle of two groups',
    text: `${fabric}group G { generic_service S { depends_on = T } }\ngroup H { generic_service T { depends_on = S } }\n`,
    besides: 'dependency/cycle',
  },
  {
    code: 'dependency/cross-group',
    what: 'not if the disk has files of both groups',
    text:
      base +
      vm1 +
      vm2.replace('os.vhd" { size = 40GB }', 'os.vhd"\n    vhd "F:\\b.vhd"').replace('and LUN2', 'and LUN2 and LUN1'),
    besides: 'storage/shared-disk-groups',
  },
  {
    code: 'dependency/cross-group',
    what: 'not if a parent is on the disk',
    text:
      base +
      vm1 +
      vm2
        .replace('{ size = 40GB }', '{ kind = differencing  parent = "F:\\p.vhd" }')
        .replace('and LUN2', 'and LUN2 and LUN1'),
    besides: 'storage/differencing-parent',
  },
  {
    code: 'dependency/cross-group',
    what: 'not for the configuration of the virtual machine',
    text: `${base}${vm2
      .replace('VM2 Configuration" { path', 'C" { path')
      .replaceAll('"VM2 Configuration"', '"VM1 Configuration"')
      .replace(
        / {2}virtual_machine_configuration "C".*\n/,
        '',
      )}${vm1.replace(/ {2}virtual_machine VM1 \{[^}]*\}[^}]*\}\n/, '')}`,
    besides: 'vm/configuration-shared',
  },
  {
    code: 'dependency/cross-group',
    what: 'not for a name with two resources, one of them in the same group',
    text: `${fabric}group G { ip_address A }\ngroup H { ip_address A  network_name N { depends_on = A } }\n`,
    besides: 'language/duplicate-name',
  },

  {
    code: 'dependency/required-missing',
    what: 'a network name without an address',
    text: group('  ip_address A\n  «network_name N»'),
    says: ['N cannot come online: a network name must depend on an IP Address.'],
  },
  {
    code: 'dependency/required-missing',
    what: 'an address in only one branch of an or',
    text: group('  ip_address A\n  generic_service S\n  «network_name N» { depends_on = A or S }'),
  },
  {
    code: 'dependency/required-missing',
    what: 'all missing resources of a Windows type in one finding',
    text: `${fabric}disk D { storage = SAN1 }
group G {
  physical_disk D
  ip_address A
  network_name N { depends_on = A }
  «resource Queue» { type = "MSMQ"  depends_on = N }
  «resource Leases» { type = "dhcp service" }
}\n`,
    says: [
      'Queue cannot come online: a resource of type MSMQ must depend on an IP Address and a Physical Disk.',
      'a Physical Disk',
    ],
  },
  {
    code: 'dependency/required-missing',
    what: 'not with addresses of several subnets, a resource of the type, or a type without requirements',
    text: `${fabric}disk D { storage = SAN1 }
group G {
  physical_disk D
  ip_address A
  resource B { type = "IPv6 Address" }
  network_name N { depends_on = A or B }
  resource Other { type = "Print Spooler"  depends_on = D and N }
  resource Any { type = "My Type" }
  generic_service S
  file_share F
}\n`,
  },
  {
    code: 'dependency/required-missing',
    what: 'not if a name is undeclared',
    text: group('  ip_address Address\n  network_name N { depends_on = Adress }'),
    besides: 'dependency/unknown',
  },

  {
    code: 'dependency/redundant',
    what: 'named twice',
    text: machineOf(good.replace('and LUN1', 'and LUN1 and «lun1»')),
    says: ['named twice'],
  },
  {
    code: 'dependency/redundant',
    what: 'next to parentheses that need it in any case',
    text: group('  ip_address A\n  ip_address B\n  generic_service S { depends_on = «A» and ((A and B) or A) }'),
  },
  {
    code: 'dependency/redundant',
    what: 'another dependency already waits for it',
    text: group('  ip_address A\n  network_name N { depends_on = A }\n  generic_service S { depends_on = «A» and N }'),
    says: ['S does not have to depend on A: N already depends on it'],
  },
  {
    code: 'dependency/redundant',
    what: 'through other resources, in any case',
    text: group(
      '  ip_address A\n  ip_address B { depends_on = A }\n  network_name N { depends_on = (A and B) or B }\n  generic_service S { depends_on = N and «A» }',
    ),
  },
  {
    code: 'dependency/redundant',
    what: 'a disk with only the configuration of the virtual machine',
    text: machineOf(`    configuration = "VM1 Configuration"
    vhd "G:\\os.vhd"
    depends_on = "VM1 Configuration" and «LUN1» and LUN2`).replace(
      'physical_disk LUN1',
      'physical_disk LUN1\n  physical_disk LUN2',
    ),
  },
  {
    code: 'dependency/redundant',
    what: 'not what the virtual machine requires, or what only one branch needs',
    text: `${base}${vm1}${goodGroup('VM2', 'LUN2', 'G:')}group G {
  ip_address A
  ip_address B
  network_name N { depends_on = A or B }
  generic_service S { depends_on = A and N }
  generic_service T { depends_on = A or N }
}\n`,
  },
  {
    code: 'dependency/redundant',
    what: 'not in a circle',
    text: group(
      '  ip_address A { depends_on = B }\n  ip_address B { depends_on = A }\n  generic_service S { depends_on = A and B }',
    ),
    besides: 'dependency/cycle',
  },
  {
    code: 'dependency/redundant',
    what: 'not between disks',
    text: `${base}disk M { storage = SAN1  volume "F:\\M" }
group G { physical_disk LUN1  physical_disk LUN2 { depends_on = LUN1 }  physical_disk M { depends_on = LUN1 and LUN2 } }\n`,
  },

  {
    code: 'dependency/ambiguous',
    what: 'and next to or',
    text: machineOf(
      good.replace(
        '"VM1 Configuration" and LUN1',
        '«"VM1 Configuration" and LUN1 or "VM1 Configuration" and (LUN1 or LUN1)»',
      ),
    ),
    says: ['(VM1 Configuration and LUN1) or (VM1 Configuration and (LUN1 or LUN1))'],
  },
  {
    code: 'dependency/ambiguous',
    what: 'within parentheses',
    text: group('  ip_address A\n  ip_address B\n  generic_service S { depends_on = A and «(A and B or B)» }'),
  },
  {
    code: 'dependency/ambiguous',
    what: 'not with parentheses, or with one operator',
    text: group(
      '  ip_address A\n  ip_address B\n  generic_service S { depends_on = (A and B) or B }\n  generic_service T { depends_on = A or B or A }',
    ),
  },
];

testPlaces(rows);

it.each(['and', 'or'])('an expression of 20,000 names with %s between them is checked to its end', (operator) => {
  const names = Array.from({ length: 20_000 }, () => 'S').join(` ${operator} `);
  const text = group(`  generic_service S\n  generic_service T { depends_on = ${names} }`);
  const found = checkDesign(readDesign([createDocument('a.hacluster', text)]));
  expect(found.filter(({ code }) => code === 'dependency/redundant')).toHaveLength(19_999);
});
