import { describe, expect, it } from 'vitest';
import { createDocument } from '../../src/language/document';
import type { Cluster } from '../../src/model/cluster';
import { createDesignReader, readDesign } from '../../src/model/design';
import { isDiskResource, type Resource } from '../../src/model/elements';
import type { Dependency } from '../../src/model/values';

const baseDesign = `cluster C { version = "2022"  quorum { witness = Witness } }
node A { memory = 64GB }
storage SAN { }
storage NAS { kind = smb }
storage Other { kind = third_party }
disk Witness { storage = SAN  volume "Q:" }
disk LUN1 { storage = SAN  volume "F:"  volume "F:\\Mounted" }
disk LUN2 { storage = SAN  volume { guid = "{6f1e1d0c-2f3b-4d0e-9a39-0d0ed1c1a001}" } }
disk LUN3 { storage = SAN }
disk Csv { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
disk Local { storage = SAN  clustered = false  volume "L:" }
disk Share { storage = NAS  volume "\\\\nas\\vms" }
disk Third { storage = Other  volume "T:" }
disk VM1 { storage = SAN  volume "V:" }
`;

function formatDependency(expression: Dependency | undefined): string {
  if (!expression) return '-';
  return expression.kind === 'resource'
    ? expression.ref.name
    : expression.operands.map(formatDependency).join(` ${expression.kind} `);
}

function formatResource(resource: Resource): string {
  const { name, values, isImplied } = resource;
  const path = resource.kind === 'virtual_machine_configuration' ? ` at ${resource.values.path?.text ?? '-'}` : '';
  const disk = isDiskResource(resource) && resource.disk.name !== name ? ` of ${resource.disk.name}` : '';
  return `${isImplied === true ? '+ ' : ''}${name}${disk}${path} <- ${formatDependency(values.depends_on)}`;
}

function resourcesOf({ groups }: Cluster, group: string): readonly string[] {
  return (groups.get(group)?.resources ?? []).map(formatResource);
}

const vm = (inner: string, name = 'VM1'): string => `virtual_machine ${name} { memory = 1GB  ${inner} }`;
const implied = (disks: string, path = 'F:\\VM1.vmcx', depends = 'LUN1'): readonly string[] => [
  `+ VM1 Configuration at ${path} <- ${depends}`,
  `VM1 <- VM1 Configuration${disks}`,
];

describe('a virtual machine in the short form', () => {
  it.each<readonly [string, string, readonly string[]]>([
    ['a disk', vm('vhd "F:\\a.vhdx"'), ['+ LUN1 <- -', ...implied(' and LUN1')]],
    ['a disk of the group', `physical_disk LUN1  ${vm('vhd "F:\\a.vhdx"')}`, ['LUN1 <- -', ...implied(' and LUN1')]],
    [
      'a volume known by its GUID, a parent, a pass-through disk',
      vm(
        'vhd "F:\\a.vhdx" { kind = differencing  parent = "\\\\?\\Volume{6f1e1d0c-2f3b-4d0e-9a39-0d0ed1c1a001}\\p.vhdx" }  passthrough_disk LUN3',
      ),
      ['+ LUN1 <- -', '+ LUN2 <- -', '+ LUN3 <- -', ...implied(' and LUN1 and LUN2 and LUN3')],
    ],
    [
      'a shared volume',
      vm('vhd "C:\\ClusterStorage\\Volume1\\VM1\\a.vhdx"'),
      implied('', 'C:\\ClusterStorage\\Volume1\\VM1\\VM1.vmcx', '-'),
    ],
    ['a share', vm('vhd "\\\\nas\\vms\\a.vhdx"'), implied('', '\\\\nas\\vms\\VM1.vmcx', '-')],
    ['a disk that is not clustered', vm('vhd "L:\\a.vhdx"'), implied('', 'L:\\VM1.vmcx', '-')],
    ['the witness', vm('vhd "Q:\\a.vhdx"'), implied('', 'Q:\\VM1.vmcx', '-')],
    ['a third-party disk', vm('vhd "T:\\a.vhdx"'), implied('', 'T:\\VM1.vmcx', '-')],
    ['no disk file', vm(''), implied('', '-', '-')],
    [
      'a disk with the name of the machine',
      vm('vhd "V:\\a.vhdx"'),
      ['+ VM1 Disk of VM1 <- -', ...implied(' and VM1 Disk', 'V:\\VM1.vmcx', 'VM1 Disk')],
    ],
    [
      'a written configuration that no machine names',
      `virtual_machine_configuration Own { path = "F:\\own.vmcx"  depends_on = LUN1 }  ${vm('vhd "F:\\a.vhdx"')}`,
      ['+ LUN1 <- -', 'Own at F:\\own.vmcx <- LUN1', 'VM1 <- Own and LUN1'],
    ],
    [
      'a written configuration that another machine names',
      `virtual_machine_configuration Own { path = "F:\\own.vmcx"  depends_on = LUN1 }  ${vm('', 'Z').replace('}', 'configuration = Own }')}  ${vm('vhd "F:\\a.vhdx"')}`,
      ['+ LUN1 <- -', 'Own at F:\\own.vmcx <- LUN1', 'Z <- -', ...implied(' and LUN1')],
    ],
    ['depends_on is written', vm('vhd "F:\\a.vhdx"  depends_on = LUN1'), ['VM1 <- LUN1']],
    ['configuration is written, perhaps misspelt', vm('vhd "F:\\a.vhdx"  configuraton = C'), ['VM1 <- -']],
  ])('implies the resources that the wizard creates: %s', (_, resources, expected) => {
    const { cluster } = readDesign([createDocument('a', `${baseDesign}group G { ${resources} }\n`)]);
    expect(resourcesOf(cluster, 'g')).toEqual(expected);
  });

  it('leaves a disk in the first group that needs it, and avoids declared names', () => {
    const text = `${baseDesign}group G { ${vm('vhd "F:\\a.vhdx"')} }
group H { ${vm('vhd "F:\\b.vhdx"', 'VM2')} }
group I { generic_service "VM2 Configuration" }
`;
    const { cluster } = readDesign([createDocument('a', text)]);
    expect(resourcesOf(cluster, 'h')).toEqual([
      '+ VM2 Configuration 2 at F:\\VM2.vmcx <- -',
      'VM2 <- VM2 Configuration 2',
    ]);
    expect(cluster.diskResources.get('lun1')?.group).toBe('g');
  });

  it.each([
    ['a disk gets its volume later', 'volume "F:"', 'volume "W:"'],
    ['a disk becomes a shared volume', 'disk LUN1 { ', 'disk LUN1 { shared_volume = true '],
    ['an earlier group takes the disk', 'group G { ', 'group G { physical_disk LUN1 '],
    ['a written resource takes the name', 'generic_service S', 'generic_service "VM2 Configuration"'],
  ])('is updated when another declaration changes: %s', (_, from, to) => {
    const text = `${baseDesign}group G { generic_service S }\ngroup H { ${vm('vhd "F:\\b.vhdx"', 'VM2')} }\n`;
    const reader = createDesignReader();
    const document = createDocument('a', text);
    const before = resourcesOf(reader.read([document]).cluster, 'h');
    const start = text.indexOf(from);
    const range = { start: document.positionAt(start), end: document.positionAt(start + from.length) };
    const changed = document.change(range, to);
    const after = resourcesOf(reader.read([changed]).cluster, 'h');
    expect(after).not.toEqual(before);
    expect(after).toEqual(resourcesOf(readDesign([createDocument('a', changed.text())]).cluster, 'h'));
    expect(resourcesOf(reader.read([document]).cluster, 'h')).toEqual(before);
  });
});
