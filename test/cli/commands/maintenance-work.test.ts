/** `hacluster maintenance --of`: its words, options and JSON. */
import { describe, expect, it } from 'vitest';
import { edited } from '../../support/infrastructure';
import { run } from '../run';

const machine = (name: string, owner: string, memory: string, volume = 1): string =>
  String.raw`group ${name} { owner = ${owner}  virtual_machine ${name} { memory = ${memory}  vhd "C:\ClusterStorage\V${volume}\disk-${name}.vhdx" { size = 100GB } } }`;

const rooms = String.raw`cluster C { version = "2022"  quorum { witness = "\\NAS\W" }  domain_controllers = [DC] }
site North
site South
switch SW1 { site = North }
switch SW2 { site = South }
server NAS { site = North  switch = SW1 }
server DC { site = South  switch = SW2 }
network LAN { subnet = "10.0.0.0/24"  speed = 10Gbps }
defaults { node { memory = 64GB  adapter A { switch = SW1  networks = [LAN] }  adapter B { switch = SW2  networks = [LAN] } } }
node N { site = North }
node S { site = South }
storage Old { kind = fibre_channel  site = South }
storage New { kind = fibre_channel  site = South }
disk CSV1 { storage = Old  size = 1TB  shared_volume = true  volume "C:\ClusterStorage\V1" }
disk CSV2 { storage = New  size = 1TB  shared_volume = true  volume "C:\ClusterStorage\V2" }
${machine('RDS', 'N', '40GB')}
${machine('ERP', 'S', '40GB', 2)}
`;
const withApplications = `${rooms}application Desktops { needs = RDS }\napplication Orders { needs = ERP }\n`;
const roomy = rooms.replaceAll('40GB', '8GB');

async function plan(design: string, options: string): Promise<Awaited<ReturnType<typeof run>>> {
  return run(['maintenance', '-', ...options.split('|')], design);
}

describe('hacluster maintenance --of', () => {
  it.each<readonly [string, string, number, RegExp]>([
    [
      '--of|site North|--for|4h',
      rooms,
      1,
      /^× Without site North, RDS is off for 4 h \d+ min\.\nEverything else keeps running\./,
    ],
    ['--of|North', withApplications, 1, /^× Without site North, Desktops is off for [^]*\nOrders keeps running\. For /],
    ['--of|North', roomy, 0, /^. Everything keeps running without site North\.\nWithout this plan, /],
    ['--of|SW1|--of|SW2', rooms, 0, /^. Everything keeps running during the work on switch SW1 and switch SW2\./],
    ['--of|cluster|--for|1h', rooms, 0, /^√ The cluster stops, and everything is back by 23:\d\d\./],
    [
      '--of|Spare',
      `${rooms}storage Spare { site = South }\ndisk CSV3 { storage = Spare  shared_volume = true  volume "C:/ClusterStorage/V3" }\ngroup X { virtual_machine X { memory = 1GB } }`,
      1,
      /^! No outage was found without storage Spare, but .* not tested\.[^]*The loss of .*Spare is not tested: /,
    ],
    ['--order|N', roomy, 0, /^. 1 of 2 nodes is updated by 22:\d\d\./],
  ])('%s has its headline (%#)', async (options, design, status, expected) => {
    const outcome = await plan(design, options);
    expect([outcome.status, outcome.stdout]).toEqual([status, expect.stringMatching(expected)]);
  });

  it('lists who is off, the steps with their reasons, and what was not tried', async () => {
    const { stdout } = await plan(rooms, '--of|site North|--for|1h');
    expect(stdout).toMatch(/^ {2}RDS +22:00 to 23:\d\d +1 h \d+ min$/m);
    expect(stdout).toMatch(
      /^ {2}22:00 {2}Shut down RDS\. S lacks [^]*Shut down NAS, then SW1, and turn off site North\.\n.*way back.*\n {2}23:0\d {2}Turn on /m,
    );
    expect(stdout).toMatch(/^Not tested:\n {2}- Only nodes are tried as a second failure\.$/m);
    expect(stdout).not.toMatch(/updated|restarts|Not in this plan/);
  });

  it.each([
    ['enough space', rooms, true],
    ['too little space', edited(rooms, ['New  size = 1TB', 'New  size = 300GB']), false],
    ['no size', edited(rooms, ['New  size = 1TB', 'New']), false],
    ['a file without a size', edited(rooms, ['ERP.vhdx" { size = 100GB }', 'ERP.vhdx"']), false],
  ])('says whether another storage with %s could take the disks', async (_, design, isNamed) => {
    const { stdout } = await plan(design, '--of|storage Old');
    expect(stdout.includes('CSV2 on another storage has the space for those of RDS (140 GB).')).toBe(isNamed);
  });

  it('moves the roles back before it waits for a pool', async () => {
    const pool = String.raw`cluster C { version = "2025"  quorum { witness = "account" } }
rack R1  rack R2
defaults { node { memory = 64GB } }
node A1 { rack = R1 }  node A2 { rack = R1 }  node B1 { rack = R2 }  node B2 { rack = R2 }
storage Pool { kind = storage_spaces_direct }
disk V1 { storage = Pool  resiliency = four_copies  shared_volume = true  volume "C:\ClusterStorage\V1" }
${machine('DB', 'A2', '1GB')}`;
    expect((await plan(pool, '--of|R1')).stdout).toMatch(
      /22:20 {2}Resume A1 and A2, and move the roles back\.\n {2}22:20 {2}Move DB to A2\.\n {2}22:20 {2}[^]*no storage job runs/,
    );
  });

  it('counts many roles, unless it is verbose', async () => {
    const many = roomy + Array.from({ length: 30 }, (_, index) => machine(`V${index}`, 'S', '1GB')).join('\n');
    const rowsOf = async (options: string) => (await plan(many, options)).stdout.match(/22:\d\d to /g)?.length;
    expect(await rowsOf('--of|Old')).toBeLessThanOrEqual(10);
    expect(await rowsOf('--of|Old|--verbose')).toBe(31);
  });

  it.each([
    ['--of|site Nort', rooms, 'Did you mean "site North"?'],
    ['--of|disk CSV1', rooms, '--of takes: node N or S; switch SW1 or SW2; server NAS or DC; storage Old or New;'],
    ['--of|Old', `${rooms}rack Old`, '"Old" can mean "storage Old" or "rack Old".'],
    ['--of|node X', `${rooms}node X { site = South  state = down }`, 'node X is down already.'],
    ['--of|SW1|--order|N,S', rooms, '--order is for the updates of all nodes.'],
    ['--of|SW1|--move-first', rooms, '--move-first is for the updates of all nodes.'],
    ['--for|1h|--update-time|2h', rooms, '--for and --update-time set the same time.'],
  ])('refuses %s', async (options, design, message) => {
    const { status, stderr } = await plan(design, options);
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });

  it('prints JSON', async () => {
    const { stdout } = await plan(withApplications, '--of|North|--for|1h|--format|json');
    const json = JSON.parse(stdout) as { steps: [{ on_ms: number; off_ms: number; instructions: unknown[] }] };
    expect(json).toMatchObject({
      stopped: ['RDS'],
      applications: [
        { name: 'Desktops', outages: [{ from_ms: 1000 }] },
        { name: 'Orders', outages: [] },
      ],
      without_plan: { may_lose_data: [] },
      steps: [{ element: { kind: 'site', name: 'North' } }],
    });
    expect(json.steps[0].instructions[1]).toMatchObject({ at_ms: 1000, text: 'Shut down RDS' });
    expect(json.steps[0].on_ms - json.steps[0].off_ms).toBe(3_600_000);
  });

  it('offers a remedy that keeps everything running, and applies it', { tags: 'slow' }, async () => {
    const { stdout } = await plan(rooms, '--of|North|--remedies|--format|json');
    const [remedy] = (JSON.parse(stdout) as { remedies: { title: string; then: string }[] }).remedies;
    expect(remedy?.then).toMatch(/^Everything keeps running without site North/);
    expect(await plan(rooms, `--of|North|--apply|${remedy?.title}`)).toMatchObject({ status: 0 });
  });
});
