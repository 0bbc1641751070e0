import { describe, expect, it } from 'vitest';
import { fieldsOf, FormUser, stepTo } from './form-user';

const small = String.raw`cluster C {
  version = "2022"
  quorum { model = node_and_file_share_majority  witness = "\\NAS\W" }
}
defaults {
  node {
    memory = 64GB
    adapter NIC { networks = [LAN]  switch = S1 }
  }
}
network LAN
switch S1
switch S2
node A
node B { processors = 16 }
storage SAN
disk CSV1 { storage = SAN  size = 2TB  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group VM1 {
  owner    = A
  priority = high

  virtual_machine VM1 {
    memory = 8GB # agreed
    vhd "C:\ClusterStorage\Volume1\VM1\os.vhdx" { size = 60GB }
  }
}
scenario Loss {
  at 0s fail node A # power
  expect VM1 online within 10m
}
`;

/** Returns the lines that are only in one of two texts. */
function changedLines(before: string, after: string): readonly string[] {
  const only = (sign: string, one: string, other: string): readonly string[] =>
    one.split('\n').flatMap((line) => (other.split('\n').includes(line) ? [] : [sign + line]));
  return [...only('-', before, after), ...only('+', after, before)];
}

const machine = ['resource:VM1'];

describe('the form of a selection', () => {
  it.each([
    [[], 'C', ['Name', 'Windows Server', 'Nodes that may fail', 'Witness', 'Domain controllers']],
    [machine, 'VM1', ['Name', 'Memory', 'Processors', 'Owner']],
    [['group:VM1', ...machine], 'VM1', ['Name', 'Memory', 'Processors', 'Owner']],
    [['resource:VM1 Configuration'], 'VM1', ['Name', 'Memory', 'Processors', 'Owner']],
    [['node:A', 'node:B'], '2 nodes', ['Memory', 'Memory reserve', 'Logical processors', 'Networks', 'Site']],
  ])('for %j is %s', async (elements, title, labels) => {
    const form = await (await FormUser.open(small)).select(elements).form();
    expect([form.title, form.fields.map(({ label }) => label)]).toEqual([title, labels]);
  });

  it.each([
    [machine, ['Disks']],
    [['node:A'], ['Adapters']],
    [['disk:CSV1'], ['Volumes']],
  ])('for %j has only %j outside “More settings”', async (elements, titles) => {
    const { sections } = await (await FormUser.open(small)).select(elements).form();
    expect(sections.filter(({ isSecondary }) => !isSecondary).map(({ title }) => title)).toEqual(titles);
  });

  it.each([
    [['node:A'], 'node.memory', { value: '64 GB', note: 'in defaults', isInherited: true }],
    [['node:A', 'node:B'], 'node.processors', { value: '', placeholder: 'different' }],
    [machine, 'group.failover_period', { value: '', placeholder: '6 h', note: 'Windows default' }],
    [machine, 'virtual_machine.configuration', { value: '', placeholder: 'VM1 Configuration', note: 'implied' }],
    [[], 'quorum.witness', { value: 'quorum.witness.share' }],
  ])('for %j shows %s with its origin', async (elements, key, expected) => {
    expect(await (await FormUser.open(small)).select(elements).field(key)).toMatchObject(expected);
  });

  it.each([
    [['node:A', 'disk:CSV1'], 'Select elements of one kind'],
    [['node:Gone'], 'not declared'],
  ])('says why %j has none', async (elements, reason) => {
    await expect((await FormUser.open(small)).select(elements).form()).rejects.toThrow(reason);
  });

  it('says at its line which expectation fails, and what was found', async () => {
    const user = await FormUser.open(
      `${small}scenario X { at 0s fail node A; expect A up at 5m; expect B up at 5m }\n`,
    );
    user.select(['scenario:X']);
    await expect
      .poll(async () => (await user.field('expect.0'))?.findings, { timeout: 60_000 })
      .toMatchObject([{ severity: 'error', message: expect.stringMatching(/^Failed: .*down/) as unknown }]);
    expect((await user.field('expect.1'))?.findings).toEqual([]);
    expect((await user.form()).findings).toMatchObject([
      {
        severity: 'error',
        message: expect.stringMatching(/^This scenario fails at “expect A up at 5m”: .*down/) as unknown,
      },
    ]);
  });

  it('shows a finding at its field, and applies its fix', async () => {
    const user = await FormUser.open(small.replace('processors = 16', 'memory_reserve = [4GB]'));
    const [finding] = (await user.select(['node:B']).field('node.memory_reserve'))?.findings ?? [];
    expect(finding).toMatchObject({ severity: 'error', fixes: ['Write 4GB'] });
    await user.change({ type: 'fix', message: finding?.message ?? '', title: 'Write 4GB' });
    expect(user.text).toContain('node B { memory_reserve = 4GB }');
  });
});

describe('a change in a form', () => {
  it.each([
    [machine, 'virtual_machine.memory', '24gb', ['-    memory = 8GB # agreed', '+    memory = 24GB # agreed']],
    [machine, 'virtual_machine.memory', '4096', ['-    memory = 8GB # agreed', '+    memory = 4096MB # agreed']],
    [machine, 'virtual_machine.boot_time', '1 min 30 s', ['+    boot_time = 90s']],
    [machine, 'group.state', 'offline', ['+  state    = offline']],
    [machine, 'group.failover_period', '3', ['+  failover_period = 3h']],
    [machine, 'group.priority', '', ['-  priority = high']],
    [['node:A'], 'node.mtbf', '5 years', ['-node A', '+node A { mtbf = 1825d }']],
    [['node:A'], 'node.memory', '1024', ['-node A', '+node A { memory = 1024GB }']],
    [['node:A', 'node:B'], 'node.memory', '96', ['-    memory = 64GB', '+    memory = 96GB']],
    [['adapter:A/NIC'], 'adapter.switch', 'S2', ['-node A', '+node A { adapter NIC { switch = S2 } }']],
    [
      ['adapter:A/NIC', 'adapter:B/NIC'],
      'adapter.switch',
      'S2',
      ['-    adapter NIC { networks = [LAN]  switch = S1 }', '+    adapter NIC { networks = [LAN]  switch = S2 }'],
    ],
    [[], 'rules.off', 'a/b', ['+  rules { off = ["a/b"] }']],
    [[], 'name', 'Main site', ['-cluster C {', '+cluster "Main site" {']],
    [
      ['scenario:Loss'],
      'at.0',
      'fail storage SAN',
      ['-  at 0s fail node A # power', '+  at 0s fail storage SAN # power'],
    ],
    [['scenario:Loss'], 'at.1', '5m repair node A', ['+  at 5m repair node A']],
    [['scenario:Loss'], 'at.1', 'repair A', ['+  at 11m repair node A']],
    [['scenario:Loss'], 'at.1', 'repair node A', ['+  at 11m repair node A']],
    [['scenario:Loss'], 'at.1', 'repair A at 20m', ['+  at 20m repair node A']],
    [['scenario:Loss'], 'at.1', '10m undrain B', ['+  at 10m resume node B']],
    [['scenario:Loss'], 'at.1', 'fail B', ['+  at 11m fail node B']],
    [['scenario:Loss'], 'expect.1', 'VM1 up in 5 min', ['+  expect VM1 serving within 5m']],
    [['scenario:Loss'], 'expect.1', 'no outage of VM1', ['+  expect no outage of VM1']],
    [['scenario:Loss'], 'expect.0', '', ['-  expect VM1 online within 10m']],
  ])('for %j of %s to “%s” is a small edit', async (elements, field, text, lines) => {
    const user = await FormUser.open(small);
    expect(await user.select(elements).set(field, text)).toBeUndefined();
    expect(changedLines(small, user.text)).toEqual(lines);
  });

  it.each([
    [machine, 'virtual_machine.memory', 'a lot', 'Type a size'],
    [machine, 'virtual_machine.memory', '1,024 GB', 'separator for thousands'],
    [machine, 'virtual_machine.memory', '4.096 MB', 'separator for thousands'],
    [machine, 'virtual_machine.boot_time', '1.200 s', 'separator for thousands'],
    [machine, 'virtual_machine.memory', '512', 'Add a unit: 512 MB or 512 GB'],
    [['scenario:Loss'], 'expect.0', 'VM1 ofline', 'ofline'],
    [['scenario:Loss'], 'at.1', 'fail B # too', 'without a comment'],
    [machine, 'virtual_machine.memory', '-4', 'must be'],
    [machine, 'virtual_machine.processors', '1.5', 'whole number'],
    [machine, 'virtual_machine.boot_time', '90', 'Add a unit'],
    [machine, 'virtual_machine.guest_os', 'a\nnode X', 'cannot be read'],
    [machine, 'virtual_machine.depends_on', 'VM1 Configuration and', 'cannot be read'],
    [machine, 'group.owner', 'Z', 'There is no Z'],
    [machine, 'name', '', 'cannot be empty'],
    [['node:A'], 'name', 'b', 'already exists'],
    [['node:A'], 'node.memory', '', 'required'],
    [['adapter:A/NIC'], 'adapter.switch', '', 'Others inherit'],
    [[], 'quorum.witness.share', 'NAS', 'Type a share'],
    [[], 'quorum.witness.disk', 'CSV1', 'There is no CSV1'],
    [['scenario:Loss'], 'at.0', 'fail node Z', 'There is no Z'],
    [['scenario:Loss'], 'expect.0', 'VM1 online } node X {', ''],
  ])('for %j of %s to “%s” is refused', async (elements, field, text, reason) => {
    const user = await FormUser.open(small);
    expect(await user.select(elements).set(field, text)).toContain(reason);
    expect(user.text).toBe(small);
  });

  it.each([
    ['quorum.witness', '', 'quorum { model = node_majority }'],
    ['quorum.witness.account', 'store1', 'quorum { model = node_and_cloud_majority  witness = "store1" }'],
    ['quorum.witness.disk', 'Witness', 'quorum { model = node_and_disk_majority  witness = Witness }'],
  ])('of %s lets the quorum model follow', async (field, text, quorum) => {
    const user = await FormUser.open(small);
    await user.set(field, text);
    expect(user.text).toContain(quorum);
    expect(user.text.includes('disk Witness {\n  storage = SAN\n  size    = 1GB')).toBe(field.endsWith('disk'));
  });

  it.each([
    ['[\n    A, # first\n    B\n  ]', 'B, A', '[B, A] # first'],
    ['[\n    A # first\n  ]', 'A, B', '[\n    A, B # first\n  ]'],
    ['[A, # first,\n    B]', 'A', '[A] # first,'],
    ['[A, /* first */ B]', 'B', '[/* first */ B]'],
  ])('keeps the comments in the list %j', async (list, text, expected) => {
    const user = await FormUser.open(small.replace('priority = high', `preferred_owners = ${list}`));
    await user.select(machine).set('group.preferred_owners', text);
    expect(user.text).toBe(small.replace('priority = high', `preferred_owners = ${expected}`));
  });

  it.each([
    ['{ at 0s fail node A }', 'expect.0', 'VM1 online', '{ at 0s fail node A; expect VM1 online }'],
    ['{ at 0s fail node A; }', 'at.1', 'repair A', '{ at 0s fail node A; at 10m repair node A; }'],
    ['{ expect VM1 online }', 'at.0', 'fail A', '{ at 0s fail node A; expect VM1 online }'],
    ['{}', 'at.0', 'fail A', '{ at 0s fail node A }'],
    ['{ at 1m fail node A; at 7m fail node B }', 'at.1', 'fail SAN', '{ at 1m fail node A; at 7m fail storage SAN }'],
    ['{ at 1m fail node A; at 7m fail node B }', 'at.1', '', '{ at 1m fail node A }'],
    ['{ at 1m fail node A }', 'at.1', 'repair A after 5 min', '{ at 1m fail node A; at 6m repair node A }'],
  ])('of the scenario %s sets %s to “%s”', async (before, field, text, after) => {
    const user = await FormUser.open(`${small}scenario X ${before}\n`);
    expect(await user.select(['scenario:X']).set(field, text)).toBeUndefined();
    expect(user.text).toBe(`${small}scenario X ${after}\n`);
  });

  it('of the path of a volume takes its files and mount points along', async () => {
    const disk = (name: string, path: string): string =>
      `disk ${name} { storage = SAN  volume "C:\\ClusterStorage\\${path}" }\n`;
    const text = small + disk('Logs', 'Volume1\\Logs') + disk('Other', 'Volume10');
    const user = (await FormUser.open(text)).select(['disk:CSV1'], stepTo('volume', 'C:\\ClusterStorage\\Volume1'));
    expect(await user.set('name', 'C:\\ClusterStorage\\Volume10')).toContain('Other already has');
    await user.set('name', 'C:\\ClusterStorage\\VMs');
    expect(user.text).toBe(text.replaceAll(/Volume1\b/g, 'VMs'));
  });

  it('writes out the short form when a virtual machine gets dependencies', async () => {
    const user = await FormUser.open(small);
    await user.select(machine).set('virtual_machine.depends_on', 'VM1 Configuration');
    expect(user.text).toContain('virtual_machine_configuration "VM1 Configuration"');
    expect(fieldsOf(await user.form()).flatMap(({ findings }) => findings)).toEqual([]);
  });

  it('confirms a value that an import has assumed', async () => {
    const user = await FormUser.open(small.replace('size = 2TB', 'size = 2TB  assumed = ["size"]'));
    expect((await user.select(['disk:CSV1']).field('disk.size'))?.note).toBe('assumed');
    await user.set('disk.size', '3 TB');
    expect(user.text).toBe(small.replace('2TB', '3TB'));
  });

  it('is made in the included file that declares the element', async () => {
    const part = 'file:///designs/part.hacluster';
    const user = await FormUser.open(`${small}include "part.hacluster"\n`, {
      [part]: 'node X {\r\n  memory = 8GB\r\n}\r\n',
    });
    await user.select(['node:X']).set('node.processors', '4');
    expect(user.texts.get(part)).toBe('node X {\r\n  memory = 8GB\r\n  processors = 4\r\n}\r\n');
  });

  it('renames a virtual machine with its role, and then offers to rename its folder', async () => {
    const user = await FormUser.open(small);
    await user.select(machine).set('name', 'SQL01');
    const [offer] = (await user.field('name'))?.findings ?? [];
    await user.change({ type: 'fix', message: offer?.message ?? '', title: offer?.fixes[0] ?? '' });
    expect(user.text).toBe(small.replaceAll('VM1', 'SQL01'));
    expect((await user.field('name'))?.findings).toEqual([]);
  });

  it.each([
    ['VM-08/os.vhdx', 'Other/os.vhdx', 'BACKUP/os.vhdx'],
    ['VMs/VM-08/Virtual Hard Disks/os.vhdx', 'VMs/Other/os.vhdx', 'VMs/BACKUP/Virtual Hard Disks/os.vhdx'],
    ['VMs/os.vhdx', 'VMs/other.vhdx', undefined],
    ['VM-08/os.vhdx', 'BACKUP/os.vhdx', undefined],
    ['BACKUP/Disks/os.vhdx', 'Other/os.vhdx', undefined],
    ['os.vhdx', 'Other/os.vhdx', undefined],
  ])('offers for the file %s, beside %s of another virtual machine, the path %s', async (own, other, expected) => {
    const vhd = (path: string): string => `vhd "C:/ClusterStorage/Volume1/${path}"`.replaceAll('/', '\\');
    const user = await FormUser.open(
      `${small.replace(/vhd ".*"/, vhd(own))}group VM2 { virtual_machine VM2 { ${vhd(other)} } }\n`,
    );
    await user.select(machine).set('name', 'BACKUP');
    const offer = (await user.field('name'))?.findings.find(({ fixes }) => fixes.includes('Rename the folder, too'));
    expect(offer !== undefined).toBe(expected !== undefined);
    if (offer) await user.change({ type: 'fix', message: offer.message, title: 'Rename the folder, too' });
    expect(user.text).toContain(vhd(expected ?? own));
    expect(user.text).toContain(vhd(other));
  });

  it('changes and deletes a row', async () => {
    const user = (await FormUser.open(small)).select(machine);
    const [row] = (await user.form()).sections.flatMap(({ rows }) => rows);
    expect(row).toMatchObject({ label: 'os.vhdx', field: { value: '60 GB', note: 'on CSV1' } });
    await user.set('vhd.size', '80', row?.step);
    expect(user.text).toBe(small.replace('60GB', '80GB'));
    await user.change({ type: 'delete', step: row?.step ?? stepTo('') });
    expect(changedLines(small, user.text)).toEqual([expect.stringMatching(/^- +vhd/)]);
  });

  it('is made in the defaults that were opened from the cluster', async () => {
    const user = await FormUser.open(small);
    await user.select([], stepTo('node')).set('node.memory', '128');
    expect(user.text).toBe(small.replace('64GB', '128GB'));
  });
});

describe('the form for a new element', () => {
  it('adds several alike, and then shows them', async () => {
    const user = (await FormUser.open(small)).startNew('virtual_machine');
    expect(await user.set('name', 'VM1')).toContain('already exists');
    expect(await user.set('count', '0')).toContain('whole number');
    expect(await user.set('new.memory', 'much')).toContain('Type a size');
    for (const [field, text] of Object.entries({ name: 'RDS-01', count: '3', 'new.memory': '6' }))
      await user.set(field, text);
    expect([(await user.field('count'))?.note, user.text]).toEqual(['RDS-01 to RDS-03', small]);
    await user.change({ type: 'submit' });
    expect([(await user.form()).title, (await user.field('virtual_machine.memory'))?.value]).toEqual([
      '3 virtual machines',
      '6 GB',
    ]);
  });

  it('adds a row to the form from which it was started', async () => {
    const user = (await FormUser.open(small)).select(machine).startNew('vhd', true);
    await user.set('new.size', '500');
    await user.change({ type: 'submit' });
    const disks = (await user.form()).sections.find(({ title }) => title === 'Disks');
    expect(disks?.rows.map(({ field }) => field?.value)).toEqual(['60 GB', '500 GB']);
  });

  it('adds the kind of witness that was chosen last', async () => {
    const user = (await FormUser.open(small.replace(/ +quorum.*\n/, ''))).startNew('quorum');
    await user.set('new.witness.disk', 'Witness');
    await user.set('new.witness.account', 'store1');
    await user.change({ type: 'submit' });
    expect((await user.field('quorum.witness.account'))?.value).toBe('store1');
  });
});
