import { describe, expect, it } from 'vitest';
import { contentOf, diagramOf, shapeOf } from './draw';
import { exampleText } from './examples';
import { twoNodes } from './two-nodes-2008';

const view = 'dependencies';
const lab = exampleText('three-node-lab');
const sql = exampleText('sql-and-file-server');
const guests = exampleText('guests');

/** A role with an address in each of two subnets, and a virtual machine that starts after it. */
const twoSubnets = `cluster C { version = "2022" }
network East { subnet = "10.0.0.0/24" }
network West { subnet = "10.1.0.0/24" }
node A { memory = 16GB }
storage SAN { }
disk Data { storage = SAN  volume "S:" { } }
group SQL {
  physical_disk Data
  ip_address IP1 { address = "10.0.0.5" }
  ip_address IP2 { address = "10.1.0.5" }
  network_name Name { depends_on = IP1 or IP2 }
  generic_service Engine { depends_on = Name and Data }
}
group APP { starts_after = [SQL]  virtual_machine APP { memory = 2GB } }`;

describe('the Dependencies view', () => {
  it.each([
    [
      sql,
      [
        'resource:SQL Server Agent',
        'resource:SQL Server',
        'resource:SQL Network Name (SQL01)',
        'resource:SQL IP Address 1 (SQL01)',
        'network:LAN',
      ],
    ],
    [lab, ['workload:Orders', 'resource:SQL-01', 'disk:CSV1', 'storage:Array']],
    [twoSubnets, ['resource:APP', 'group:SQL', 'storage:SAN']],
    [guests, ['group:Orders database', 'guest_cluster:SQL-FC', 'resource:SQL-1', 'disk:CSV1']],
  ])('runs downwards, case %#', async (text, chain) => {
    const diagram = await diagramOf(text, { view, unmerged: true });
    const shapes = chain.map((id) => shapeOf(diagram, id));
    expect(
      shapes.slice(1).filter(({ y }, index) => y <= (shapes[index]?.y ?? 0) + (shapes[index]?.height ?? 0)),
    ).toEqual([]);
  });

  it.each([
    [lab, 'resource:SQL-01', 'needs CSV1, CSV2 and Management'],
    [lab, 'cluster:LAB-CLUSTER', 'needs quorum, and Management or Cluster'],
    [twoSubnets, 'resource:Name', 'needs IP1 or IP2'],
    [twoSubnets, 'resource:APP', 'starts after SQL'],
    [twoSubnets.replace('IP1 or IP2', 'Data and (IP1 or IP2)'), 'resource:Name', 'needs Data and (IP1 or IP2)'],
    [twoSubnets.replace('IP1 or IP2', 'Nope'), 'absent:Nope/sql', 'not declared'],
    [guests, 'nlb_cluster:Web farm', 'needs 2 of 3'],
  ])('says what an element needs, case %#', async (text, id, words) => {
    expect(shapeOf(await diagramOf(text, { view }), id).accessibleName).toContain(words);
  });

  it('draws a dependency that is missing', async () => {
    const diagram = await diagramOf(twoNodes.replace('"VM1 Configuration" and LUN1', '"VM1 Configuration"'), { view });
    expect(shapeOf(diagram, 'resource:VM1')).toMatchObject({ findings: { severity: 'error' } });
    expect(JSON.stringify(diagram.drawing)).toContain('"missing"');
    expect(contentOf(diagram, 'group:VM1').map((one) => one.split(':')[0])).toEqual([
      'VM1',
      'AND',
      'VM1 Configuration',
      'LUN1',
    ]);
  });

  it.each([
    [lab, 'All 4 roles need Array and Management'],
    [sql, 'Both roles need SAN and LAN'],
    [exampleText('sixteen-hosts').replace('virtual_switches = ["Campus"]', ''), '8 of 16 roles need SAN-A'],
    [exampleText('guests'), 'All 6 roles need Array and Management'],
    ['node A { memory = 8GB }', 'The design has no roles'],
  ])('begins with a sentence, case %#', async (text, lead) => {
    expect((await diagramOf(text, { view })).sentence.lead).toBe(lead);
  });
});

describe('the dependents of the selected element', () => {
  it.each([
    ['a shared volume', lab, 'disk:CSV2', ['Shop', 'WEB-02', 'SQL-01', 'BUILD-01']],
    ['a VM', lab, 'resource:SQL-01', ['Orders', 'Shop']],
    ['a disk in a role', sql, 'disk:SQL Logs', ['SQL Server', 'SQL Server Agent']],
    ['a network', sql, 'network:LAN', ['SQL Server (MSSQLSERVER)', 'Files']],
    ['one of two addresses', twoSubnets, 'resource:IP1', []],
    ['one of two subnets', twoSubnets, 'network:East', []],
    ['a role that another starts after', twoSubnets, 'resource:Data', ['Engine']],
    ['one of two members', guests, 'resource:SQL-1', []],
    ['two of three members', guests, 'disk:CSV1', ['SQL-1', 'WEB-1', 'WEB-3', 'Web farm']],
  ])('%s', async (_, text, selected, names) => {
    const { dependents } = await diagramOf(text, { view, selected });
    expect([dependents?.count, dependents?.listed.map(({ name }) => name)]).toEqual([names.length, names]);
  });

  it('stay bright with what it needs, and the rest is dimmed', async () => {
    const { drawing, sentence } = await diagramOf(lab, { view, selected: 'disk:CSV2' });
    const dimmed = drawing.children.flatMap((child) =>
      typeof child !== 'string' && child.attributes['opacity'] ? [child.key] : [],
    );
    expect(dimmed.toSorted()).toEqual([
      'disk:CSV1',
      'gate:application:Shop/0',
      'gate:resource:WEB-01',
      'network:Management',
      'resource:WEB-01',
    ]);
    expect(sentence).toEqual({ lead: 'Shop needs CSV2', rest: ', as do 3 roles.' });
  });

  it('are empty for an element of another view', async () => {
    expect((await diagramOf(lab, { view, selected: 'node:LAB-01' })).dependents).toBeUndefined();
  });
});

describe('the roles of a guest cluster', () => {
  it.each([
    ['storage:Array', '6 of 6 roles and 1 guest role need Array', 'all 6 roles need it'],
    ['storage:Guest iSCSI', '1 guest role needs Guest iSCSI', '1 guest role needs it'],
  ])('are counted apart for %s', async (selected, lead, detail) => {
    const diagram = await diagramOf(exampleText('guests'), { view, selected });
    expect(diagram.sentence.lead).toBe(lead);
    expect(shapeOf(diagram, selected).accessibleName).toContain(detail);
  });
});
