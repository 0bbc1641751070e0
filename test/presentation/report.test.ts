import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { reportedFailures } from '../../src/analysis/tolerance/report';
import { clusterReport } from '../../src/presentation/report/content';
import type { ReportDocument } from '../../src/presentation/report/document';
import { htmlReport, markdownReport } from '../../src/presentation/report/render';
import { runToEnd } from '../../src/util/slices';
import { headOf, machineGroup, nodeName } from '../simulation/support';
import { designOf as readText } from '../support/design';

function designOf(nodes: number, memory: readonly string[]): string {
  const groups = memory.map((size, index) =>
    machineGroup({ name: `VM${String(index + 1)}`, group: `owner = ${nodeName(index + 1)}`, memory: size }),
  );
  return [headOf({ nodes: nodes, version: '2022' }), ...groups].join('\n');
}

function withLargeHost(nodes: number): string {
  return designOf(nodes, ['4GB']).replace(/(node "HV-02" \{[^}]*?)32GB/, '$164GB');
}

const noDisk = expect.stringMatching(/^disk .+ (is|are) unavailable$/) as string;

const localMachine = 'virtual_machine "PRINT" { memory = 10GB  host = HV-02 }';

function reported(text: string): ReportDocument {
  const design = readText(text);
  return clusterReport({ design, failures: runToEnd(reportedFailures(new FailureSimulator(design.cluster))) });
}

function answerOf({ answers = [] }: ReportDocument, topic: string): string | undefined {
  return new Map(answers).get(topic);
}

function sectionsOf(report: ReportDocument): ReportDocument['sections'] {
  return report.sections.flatMap(({ sections = [] }) => sections);
}

function rowsOf(report: ReportDocument, title: string): readonly (readonly string[])[] {
  return sectionsOf(report)
    .filter((section) => section.title === title)
    .flatMap(({ tables }) => tables.flatMap(({ rows }) => rows));
}

describe('the report of a design', () => {
  it.each([
    ['Storage', 'Storage: VM1 stays down.'],
    ['Storage1', 'Storage Storage1: VM1 stays down.'],
  ])('does not repeat the kind in the name %s', (name, expected) => {
    expect(answerOf(reported(designOf(3, ['4GB']).replaceAll('SAN', name)), 'Single points of failure')).toBe(expected);
  });

  it.each<readonly [string, string, string, ReportDocument['mark']]>([
    ['enough memory', designOf(3, ['4GB', '4GB']), 'C survives any one node, but not the loss of SAN', 'amber'],
    [
      'too little memory',
      designOf(2, ['20GB', '20GB']),
      'C does not survive the loss of HV-01 or HV-02, nor of SAN',
      'red',
    ],
    [
      'too large to run at all',
      designOf(2, ['40GB']),
      'C is not fully online: VM1 does not run even without a failure',
      'red',
    ],
    ['no node', 'cluster "C" { version = "2022" }', 'C has no nodes', 'amber'],
    [
      'one outside the cluster',
      `${designOf(2, ['4GB'])}\n${localMachine}`,
      'C survives any one node except for 1 VM, but not the loss of SAN',
      'amber',
    ],
    ['one node', designOf(1, ['4GB']), 'C does not survive the loss of HV-01, nor of SAN', 'amber'],
  ])('gives a verdict: %s', (_, design, verdict, mark) => {
    expect(reported(design)).toMatchObject({ verdict, mark });
  });

  it.each<readonly [string, string, readonly string[]]>([
    [
      'why a failover takes minutes',
      designOf(2, ['4GB', '4GB']),
      [
        'When one of the 2 nodes fails, its virtual machines are back on the others after about 5 min 42 s, including 4 min in which Windows waits for the node to return.',
      ],
    ],
    [
      'how many stay down',
      designOf(2, ['29GB', '4GB']),
      ['If HV-01 fails, VM1 stays down because no node has enough free memory.'],
    ],
    [
      'what two nodes take down, with what only one can run',
      `${designOf(3, ['15GB', '15GB'])}\n${localMachine}`,
      [
        'Two nodes at once are too many. If HV-01 and HV-02 fail at once, 2 VMs stay down because the cluster has lost quorum.',
      ],
    ],
    [
      'that a node is paused',
      designOf(3, ['4GB']).replace('node "HV-03" {', 'node "HV-03" { state = paused '),
      ['HV-03 is paused and takes no virtual machines until it is resumed.'],
    ],
  ])('says %s', (_, design, sentences) => {
    expect(answerOf(reported(design), 'Failover today')).toContain(sentences.join(' '));
  });

  it('has the answers directly after the verdict', () => {
    const report = reported(designOf(3, ['4GB', '4GB']));
    expect(htmlReport(report, {}, '')).toMatch(
      /<\/h1>\s*<dl>\s*<dt>Failover today<\/dt>\s*<dd>When one of the 3 nodes /,
    );
    expect(markdownReport(report, '')).toMatch(/\.\*\*\n\n- \*\*Failover today:\*\* When one of the 3 nodes /);
  });

  it('names a role that is down without a failure in every row of what was tested', () => {
    const rows = rowsOf(reported(designOf(2, ['40GB', '4GB'])), 'What was tested');
    expect(rows).toContainEqual(['node HV-01', '0', 'no further outage', 'VM1 stays down']);
    expect(rows.filter((row) => !row.at(-1)?.includes('VM1 stays down'))).toEqual([]);
  });

  const withoutMachines = `${designOf(2, [])}\ngroup Files { generic_service Share }`;

  it.each([
    ['without virtual machines', withoutMachines, 'Memory of each node'],
    ['without findings', withoutMachines, 'Findings'],
    ['without a single point of failure', withoutMachines, 'Single points of failure'],
    ['without nodes', 'cluster "C" { version = "2022" }', 'What was tested'],
  ])('leaves out a chapter %s', (_, design, title) => {
    expect(sectionsOf(reported(design)).map((one) => one.title)).not.toContain(title);
  });

  it('leaves out a column without any text', () => {
    expect(markdownReport(reported(withoutMachines), '')).toContain('| Role | Node | Priority |\n');
  });

  const madeUp = `cluster C {
  # assumed: no growth
  quorum { witness = "\\\\FS\\W"  assumed = ["witness"] } }
defaults { node { memory = 64GB  adapter NIC { switch = S  networks = [LAN] } } }
node A
node B
network LAN
switch S  # assumed
server FS {
  # assumed: holds the witness
}
group V { virtual_machine V { memory = 1GB  assumed = ["memory"] } }`;

  it('names what is assumed on the first page', () => {
    expect(answerOf(reported(madeUp), 'Assumed')).toBe(
      'Confirm these before you order: no growth; Windows Server 2025; the witness \\\\FS\\W; switch S; server FS; the memory of VM V.',
    );
    expect(answerOf(reported(designOf(2, ['4GB'])), 'Assumed')).toBeUndefined();
  });

  it('marks what is assumed wherever it appears', () => {
    const report = reported(madeUp);
    const cells = [report.subtitle, ...sectionsOf(report).flatMap(({ title }) => rowsOf(report, title).flat())];
    expect(cells.filter((cell) => cell.includes('(assumed)'))).toEqual([
      'Windows Server 2025 (assumed), 2 nodes',
      'FS (assumed)',
      '1 Gbit/s (assumed)',
      'S (assumed)',
      '\\\\FS\\W (assumed)',
      'witness \\\\FS\\W (assumed)',
      'switch S (assumed)',
      'any one of 2 adapters (assumed)',
      'server FS (assumed)',
      'S (assumed)',
      'Block the access to the witness (assumed).',
      'Unplug adapter NIC on A (assumed).',
      'Turn off server FS (assumed).',
      '1 GB (assumed)',
    ]);
  });

  it.each<readonly [string, string, readonly string[]]>([
    [
      'few nodes',
      withLargeHost(2),
      ['HV-01|30 GB|4.1 GB|down|4.1 GB', 'All nodes|92 GB|4.1 GB|4.1 GB|4.1 GB', 'Free||87.9 GB|57.9 GB|25.9 GB'],
    ],
    ['many nodes', withLargeHost(9), ['HV-02|62 GB|0 MB|down|4.1 GB|HV-01', 'Free||297.9 GB|235.9 GB||']],
  ])('adds up the memory of %s', (_, design, rows) => {
    expect(rowsOf(reported(design), 'Memory of each node').map((row) => row.join('|'))).toEqual(
      expect.arrayContaining([...rows]),
    );
  });

  it('says what the longest failover consists of', () => {
    expect(rowsOf(reported(designOf(2, ['4GB'])), 'Longest failover')).toEqual([
      ['20 s', 'HV-01 missed 20 heartbeats and is removed from the cluster membership'],
      ['4 min 20 s', 'The resiliency period of VM1 on HV-01 ends'],
      ['4 min 42 s', 'VM1 is online on HV-02'],
      ['5 min 42 s', 'VM1 has booted and is available'],
    ]);
  });

  it.each<readonly [string, readonly string[], string, string]>([
    ['are too many', ['20GB', '4GB', '20GB', '20GB'], 'two nodes at once, such as HV-01 and HV-03', 'VM3 stays down'],
    ['can fail', ['4GB', '4GB', '4GB', '4GB'], 'any two nodes at once', 'no lasting outage'],
  ])('says whether two nodes %s', (_, memory, failure, outage) => {
    const [what, , out] = rowsOf(reported(designOf(memory.length, memory)), 'What was tested').at(-1) ?? [];
    expect([what, out]).toEqual([failure, outage]);
  });

  it.each([
    ['hyper-converged', ['network Management']],
    ['stretched-sites', ['network Management', 'storage Mirror']],
    ['node-in-reserve', ['network Clinic', 'storage SAN1']],
  ])('has the same single points of failure in both tables: %s', (name, points) => {
    const report = reported(readFileSync(`examples/${name}.hacluster`, 'utf8'));
    const listed = rowsOf(report, 'Single points of failure').map(([element = '', kind = '']) => `${kind} ${element}`);
    expect(listed.toSorted()).toEqual(points);
    const down = rowsOf(report, 'What was tested').filter(
      ([what = '', , out]) => /^(?:storage|any one of \d networks)/.test(what) && /stays? down/.test(out ?? ''),
    );
    const named = down.map(([what = '', , , why = '']) =>
      what.startsWith('storage') ? what : `network ${/^worst is (\w+)/.exec(why)?.[1] ?? ''}`,
    );
    expect(named.toSorted()).toEqual(points);
  });

  it('lists a storage as single point of failure, and not its disks', () => {
    expect(rowsOf(reported(designOf(3, ['4GB', '4GB'])), 'Single points of failure')).toEqual([
      ['SAN', 'storage', '2', 'VM1 and VM2', noDisk],
    ]);
  });

  it('names a file server with one possible owner as not protected, and counts the loss of its storage', () => {
    const design = `${designOf(2, ['4GB', '4GB'])}
disk Data { storage = SAN  volume "E:" { } }
group Files { owner = HV-01  physical_disk Data { possible_owners = [HV-01] }  generic_service Share { depends_on = Data } }`;
    const report = reported(design.replace('owner = HV-02', 'owner = HV-02  priority = no_auto_start'));
    expect(report.verdict).toBe('C survives any one node except for 1 role, but not the loss of SAN');
    expect(rowsOf(report, 'What was tested')).toContainEqual([
      'node HV-01',
      '2',
      'Files is not protected',
      'stays down with its own node',
    ]);
    expect(rowsOf(report, 'Single points of failure')).toEqual([['SAN', 'storage', '2', 'VM1 and Files', noDisk]]);
    expect(rowsOf(report, 'Roles without virtual machines')).toContainEqual(['Files', 'HV-01', 'medium', '']);
  });

  it('does not say that anything survives if the cluster restarts no virtual machine', () => {
    const report = reported(
      designOf(3, ['4GB', '4GB']).replace(/owner = \S+/g, '$& priority = no_auto_start state = online'),
    );
    expect(report.verdict).toBe('C does not survive the loss of HV-01 or HV-02, nor of SAN');
    expect(answerOf(report, 'Failover today')).not.toContain('Any two');
  });

  it('lists a network as not tested if no virtual machine names its switch', () => {
    const report = reported(`${designOf(2, ['4GB'])}\nnetwork LAN { }\nnetwork Heartbeat { role = cluster }`);
    expect(rowsOf(report, 'What was tested')).toContainEqual(['network LAN', '', 'not tested', 'see Assumptions']);
  });

  it.each<readonly [string, string, string, string]>([
    [
      'a virtual machine that one node alone can run',
      localMachine,
      'node HV-02',
      'it is not clustered, and its node is down',
    ],
    [
      'a file server without its storage',
      'disk Data { storage = SAN  volume "E:" }\ngroup Files { owner = HV-01  physical_disk Data  file_server FS { depends_on = Data } }',
      'storage SAN',
      noDisk,
    ],
  ])('gives only reasons that it knows: %s', (_, text, failure, why) => {
    const rows = rowsOf(reported(`${designOf(3, [])}\n${text}`), 'What was tested');
    expect(rows).toContainEqual([failure, expect.any(String), expect.stringMatching(/ stays down$/), why]);
  });

  it('counts a virtual machine whose node in the design has no path to its storage', () => {
    const machines = ['64GB', '64GB', '64GB', '56GB'].map(
      (memory, index) =>
        `group VM${String(index + 1)} { owner = N${String(4 - index)}  virtual_machine VM${String(index + 1)} { memory = ${memory}  vhd "\\\\fs\\vms\\${String(index)}.vhdx" { } } }`,
    );
    const report = reported(`cluster C { version = "2022"  quorum { witness = "\\\\dc\\w" } }
${[1, 2, 3, 4].map((index) => `node N${String(index)} { memory = 128GB }`).join('\n')}
storage FS { kind = smb  nodes = [N1, N2, N3] }
disk S1 { storage = FS  volume "\\\\fs\\vms" { } }
${machines.join('\n')}`);
    expect(report.verdict).toContain('VM1 does not run even without a failure');
  });

  it('says what was interrupted and for how long', () => {
    const rows = rowsOf(reported(designOf(3, ['4GB', '4GB'])), 'What was tested');
    expect(rows).toContainEqual(['node HV-03', '0', 'no outage', '']);
    expect(rows).toContainEqual([
      'node HV-01',
      '1',
      expect.stringMatching(/^back after \d/),
      expect.stringMatching(/^waits 4 min for/),
    ]);
    expect(rows).toContainEqual(['storage SAN', '2', '2 VMs stay down', noDisk]);
  });

  it('keeps names as text', () => {
    const evil = `<img src=x onerror=alert(1)>|**b** [x](http://e.example)`;
    const report = reported(
      designOf(2, ['4GB']).replaceAll('"VM1"', `"${evil}"`).replace('cluster "C"', `cluster "${evil}"`),
    );
    const html = htmlReport(report, {}, 'Made today.');
    expect(html).not.toMatch(/<img|<script|href="(?!#s\d)|src=(?!x onerror)/);
    expect(html).toContain('&lt;img src=x onerror=alert(1)&gt;');
    const markdown = markdownReport(report, 'Made today.');
    expect(markdown).not.toMatch(/(?<!\\)<img|(?<!\\)\*\*b|(?<!\\)\[x/);
    expect(markdown.split('\n').filter((line) => line.includes('onerror')).length).toBeGreaterThan(3);
  });
});
