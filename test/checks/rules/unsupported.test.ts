/** What Microsoft does not support: roles without a domain, files in a root, and storage on the Standard edition. */
import { expect, it } from 'vitest';
import { findingOf, findingsOf, fixed } from '../support';

function messagesOf(code: string, text: string): readonly string[] {
  return findingsOf(text).findings.flatMap((finding) => (finding.code === code ? finding.message : []));
}

const nodes = 'node A { memory = 64GB }\nnode B { memory = 64GB }';

it.each([
  ['[]', 'resource R { type = "SQL Server" }', 'a SQL Server failover cluster instance'],
  ['[]', 'file_server R { }', 'a clustered file server'],
  ['[]', 'file_server R { scale_out = true }', 'a clustered file server'],
  ['[]', 'resource R { type = "Scale Out File Server" }', 'a clustered file server'],
  ['[]', 'availability_group R { replica A  replica B }', undefined],
  ['[]', 'generic_service R { }', undefined],
  ['[DC]', 'resource R { type = "SQL Server" }', undefined],
])('with the domain controllers %s, %s is %s', (controllers, resource, kind) => {
  const text = `cluster C { domain_controllers = ${controllers} }\nserver DC\n${nodes}\ngroup G { ${resource} }`;
  const expected = kind ? [`Role G is ${kind}, which Microsoft does not support without a domain.`] : [];
  expect(messagesOf('domain/role-unsupported', text)).toEqual(expected);
});

it.each([
  ['F:\\os.vhdx', 1],
  ['f:/os.vhdx', 1],
  ['\\\\FS\\VMs\\os.vhdx', 1],
  ['\\\\?\\Volume{3f2504e0-4f89-11d3-9a0c-0305e82c3301}\\os.vhdx', 1],
  ['F:\\V\\os.vhdx', 0],
  ['\\\\FS\\VMs\\V\\os.vhdx', 0],
  ['C:\\ClusterStorage\\Volume1\\os.vhdx', 0],
])('the file %s has %i findings about a root', (path, count) => {
  const text = `cluster C\n${nodes}\ngroup V { virtual_machine V { memory = 1GB  vhd "${path}" } }`;
  expect(messagesOf('storage/files-in-root', text)).toHaveLength(count);
});

it('reports the files in a root of several virtual machines once, with a fix for all', () => {
  const design = (folderOf: (name: string) => string): string => {
    const roles = ['V', 'W'].map(
      (name) => `group ${name} { virtual_machine ${name} { memory = 1GB  vhd "F:\\${folderOf(name)}${name}.vhdx" } }`,
    );
    return ['cluster C', nodes, ...roles].join('\n');
  };
  const inRoot = design(() => '');
  expect(messagesOf('storage/files-in-root', inRoot)).toEqual([
    'Virtual machines have files in the root of a drive or share, where Hyper-V does not support them.',
  ]);
  const { document, finding } = findingOf(inRoot, 'storage/files-in-root');
  expect(finding.fixes.map((fix) => fixed(document, fix))).toEqual([design((name) => `${name}\\`)]);
});

it('does not offer to split a file in a root that two virtual machines share', () => {
  const roles = ['V', 'W'].map(
    (name) => `group ${name} { virtual_machine ${name} { memory = 1GB  vhd "F:\\a.vhds" } }`,
  );
  expect(findingOf(['cluster C', nodes, ...roles].join('\n'), 'storage/files-in-root').finding.fixes).toEqual([]);
});

const pool = 'storage P { kind = storage_spaces_direct }';
const replicas = (...sizes: string[]): string =>
  ['storage X  storage Y', ...sizes.map((size, at) => `disk D${at} { storage = X  ${size}  replica Y { } }`)].join(
    '\n',
  );
const beyondOne = 'Storage Replica beyond one volume of 2 TB';

it.each([
  ['2022', 'edition = Standard', pool, 'Storage Spaces Direct'],
  ['2022', 'edition = "Windows Server 2022 Std"', pool, 'Storage Spaces Direct'],
  ['2022', 'edition = Standard, Core', pool, 'Storage Spaces Direct'],
  ['2022', 'edition = [Standard, Core]', pool, 'Storage Spaces Direct'],
  ['2022', 'edition = Datacenter', pool, undefined],
  ['2022', '', pool, undefined],
  ['2022', 'edition = Datacenter', `${pool}\ndefaults { node { edition = Standard } }`, 'Storage Spaces Direct'],
  ['2022', 'edition = Standard', `${pool}\ndefaults { node { edition = Datacenter } }`, undefined],
  ['2022', 'edition = Standard', replicas('size = 2TB'), undefined],
  ['2022', 'edition = Standard', replicas(''), undefined],
  ['2022', 'edition = Standard', replicas('size = 3TB'), beyondOne],
  ['2022', 'edition = Standard', replicas('size = 1TB', 'size = 1TB'), beyondOne],
  ['2016', 'edition = Standard', replicas('size = 1TB'), 'Storage Replica'],
  ['2016', 'edition = Standard', replicas(), undefined],
])('Windows Server %s with %j and %j lacks %s', (version, edition, storage, feature) => {
  const text = `cluster C { version = "${version}"  ${edition} }\n${nodes}\n${storage}`;
  expect(messagesOf('version/edition', text)).toEqual(
    feature ? [`The Standard edition does not have ${feature}.`] : [],
  );
});
