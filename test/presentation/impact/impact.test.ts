import { describe, expect, it } from 'vitest';
import { run } from '../../cli/run';
import { clusterOf } from '../../support/design';
import { readFixture } from '../../support/fixtures';
import { crossingsIn, detailsWidth, impactAfter, pictureOf } from './graphs';

function design(rest: string, settings = 'quorum { witness = Q }'): string {
  const volume = (name: string): string =>
    `disk ${name} { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/${name}" }`;
  return `cluster Lab { version = "2022"  auto_balancer_mode = off  rules { off = ["value/implausible"] }  ${settings} }
network LAN
network Private { role = cluster }
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN { kind = fibre_channel }
disk Q { storage = SAN }
${volume('V1')}
${volume('V2')}
${rest}\n`;
}

function vm(name: string, owner = 'A', volume = 'V1', rest = 'memory = 32MB'): string {
  return `group ${name} { owner = ${owner}  virtual_machine ${name} { ${rest}  vhd "C:/ClusterStorage/${volume}/${name}.vhdx" } }\n`;
}

const app = (name: string, needs: string): string => `application ${name} { needs = ${needs} }\n`;
const times = (count: number, text: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => text(index)).join('');
const pair = vm('W1') + vm('W2', 'B', 'V2');
const sql = `disk Log { storage = SAN  volume "L:" }
disk Dump { storage = SAN  volume "K:" }
group SQL { owner = A  physical_disk Log  physical_disk Dump
  resource Engine { type = "SQL Server"  depends_on = Log }  generic_service Agent { depends_on = Engine } }\n`;
const guest = `${pair}guest_cluster G { members = [W1, W2]  quorum { witness = "cloud" }  group Orders { owner = W1  generic_service S } }\n`;
const atOnce = (failures: string): readonly string[] => failures.split(', ').map((failure) => `0s fail ${failure}`);

describe('the impact graph', () => {
  // prettier-ignore
  it.each([
    ['disk V1', 'W1>V1 DB>V1 Shop>DB', design(pair + vm('DB') + app('Shop', '(W1 or W2) and DB'))],
    ['disk V1', 'W1>V1 Base>W1 Top>Base', design(pair + app('Top', 'Base and W2') + app('Base', 'W1'))],
    ['storage SAN', 'V1>SAN W1>V1 V2>SAN W2>V2 Shop>W1,W2', design(pair + app('Shop', 'W1 or W2'))],
    ['node A, disk V2', 'W1>A W2>V2', design(pair)],
    ['node A, disk Q', 'Lab>Q,A W2>Lab', design(vm('W2', 'B'))],
    ['node A', 'DC>A Domain>DC W2>Domain', design(vm('DC') + vm('W2', 'B'), 'domain_controllers = [DC]  quorum { witness = "//F/W" }')],
    ['disk Log', 'Engine>Log SQL>Engine Books>SQL', design(sql + app('Books', 'SQL'))],
    ['disk Log', 'Engine>Log SQL>Engine Books>Engine', design(sql + app('Books', 'Engine'))],
    ['resource Engine, disk Log', 'Engine>Log SQL>Engine', design(sql)],
    ['node A, node C', 'W1>A', design(`node C  node D  node E\n${vm('W1', 'A', 'V1', 'memory = 1GB  possible_owners = [A]')}`)],
    ['network Bak, node A, disk Q', 'Lab>Q,A W2>Lab', design(`network Bak { role = none }\n${vm('W2', 'B')}`)],
    ['network I1, network I2', 'SAN>I1,I2 V1>SAN W1>V1', design(`network I1 { role = none }  network I2 { role = none }\n${vm('W1')}`).replace('fibre_channel', 'iscsi  networks = [I1, I2]')],
    ['disk Dump', 'SQL>Dump Engine>SQL Books>Engine', design(sql + app('Books', 'Engine'))],
    ['node A', 'W1>A G>W1 Orders>G Shop>Orders', design(guest + app('Shop', 'Orders'))],
    ['resource S permanently', 'Orders>S G>Orders', design(guest)],
    ['node A', 'W1>A Shop>W1', design(vm('W1', 'A', 'V1', 'memory = 1GB  workload Web { online_time = 2m }') + app('Shop', 'W1'))],
  ])('after the failure of %s has the lines %s', (failures, lines, text) => {
    const { nodes } = impactAfter(clusterOf(text), atOnce(failures)).graph;
    const caused = nodes.filter(({ causes }) => causes.length > 0);
    expect(caused.map(({ name, causes }) => `${name}>${causes.map((cause) => cause.name).join()}`).join(' ')).toBe(lines);
  });

  // prettier-ignore
  it.each([
    ['disk V1', 'green', 'Shop keeps running without W1, on W2.', pair + vm('DB', 'B', 'V2') + app('Shop', '(W1 or W2) and DB')],
    ['node A', 'red', 'W1: no node has enough free memory', pair.replaceAll('32MB', '40GB')],
    ['disk V1', 'amber', 'Not tested: X.', `${pair}group X { virtual_machine X { memory = 1GB } }`],
    ['disk Q', 'green', 'The cluster keeps quorum, and no running role depends on Q alone.', pair],
    ['disk V2', 'green', 'No running role depends on V2 alone.', vm('W1')],
    ['network Private', 'green', 'Every role still reaches its clients and its storage.', pair],
  ])('after the failure of %s has the %s note “%s”', (failures, mark, start, rest) => {
    const { notes } = impactAfter(clusterOf(design(rest)), atOnce(failures)).graph;
    expect(notes.map((note) => [note.mark, note.text.slice(0, start.length)])).toEqual([[mark, start]]);
  });

  it('says the doubt before the other notes', () => {
    const cluster = clusterOf(design(pair + vm('Big', 'B', 'V2', 'memory = 400GB')));
    expect(impactAfter(cluster, atOnce('disk V1')).graph.notes).toEqual([
      { mark: 'amber', text: expect.stringMatching(/^Virtual machine Big has an error\. /) as string },
      { mark: 'amber', text: 'Big is down before the failure.' },
    ]);
  });

  it('does not say that an application runs without alternatives that are down one after the other', () => {
    const cluster = clusterOf(design(pair + app('Shop', 'W1 or W2')));
    const { graph } = impactAfter(cluster, ['0s crash virtual_machine W1', '1h fail disk V2']);
    expect(graph.notes).toEqual([]);
  });

  const ten = times(10, (index) => vm(`M${index}`));
  // prettier-ignore
  it.each([
    ['M0 M1 M2 M3 M4 M5 M6 M7 and 2 more | V1', ten],
    ['8 more VMs | M0 M1 | Shop | V1', ten + app('Shop', 'M0 and M1')],
    ['8 more VMs | Base | M0 | M1 | Top needs Base | V1', ten + app('Base', 'M0') + app('Top', 'M1 and Base')],
    ['M0 M1 M2 and 6 more | M9 | P0 P1 P2 and 6 more | V1', ten + times(9, (index) => app(`P${index}`, `M${index}`))],
  ])('has the boxes %s', async (boxes, rest) => {
    const cluster = clusterOf(design(rest));
    const picture = await pictureOf(cluster, impactAfter(cluster, atOnce('disk V1')).graph);
    const nameOf = (id: string) => picture?.shapes.find((shape) => shape.id === id)?.name;
    expect(picture?.items.map(({ shapeIds }) => shapeIds.map(nameOf).join(' ')).sort().join(' | ')).toBe(boxes);
  });

  it('has no more cards for more virtual machines and applications', { tags: 'slow' }, async () => {
    const cardsFor = async (count: number) => {
      const cluster = clusterOf(
        design(times(count, (index) => vm(`M${index}`)) + times(count / 4, (index) => app(`P${index}`, `M${index}`))),
      );
      return (await pictureOf(cluster, impactAfter(cluster, atOnce('storage SAN')).graph))?.shapes.length ?? 0;
    };
    expect([await cardsFor(40), await cardsFor(800)]).toEqual([16, 16]);
  });
});

describe('graph --view impact', () => {
  const call = ['graph', '-', '--view', 'impact'];
  const text = design(pair + app('"<Shop>"', 'W1'));

  it.each([
    ['json', '"caused_by:application:<Shop>>resource:W1"'],
    ['mermaid', 'notes["#60;Shop#62; stays down."]'],
    ['dot', 'n2 -> n1;'],
    ['svg', '>&lt;Shop&gt;</text>'],
  ])('writes %s', async (format, part) => {
    const { status, stdout } = await run([...call, '--after', '0s fail disk V1', '--format', format], text);
    expect(status).toBe(0);
    expect(stdout).toContain(part);
  });

  it('needs an action', async () => {
    const { status, stderr } = await run(call, text);
    expect([status, stderr]).toEqual([2, expect.stringContaining('--after "0s fail')]);
  });
});

it.each(['plant', 'fci', 'inner'])(
  'each node and disk of %s fits the panel, with at most one crossing',
  async (file) => {
    const cluster = clusterOf(readFixture(`applications/${file}.hacluster`));
    for (const { kind, name } of [...cluster.nodes.all, ...cluster.disks.all]) {
      const picture = await pictureOf(cluster, impactAfter(cluster, atOnce(`${kind} ${name}`)).graph);
      expect(picture?.width, name).toBe(name === 'Quorum' ? undefined : detailsWidth);
      const applications = picture?.items.map(({ shapeIds }) => shapeIds.filter((id) => id.startsWith('application:')));
      expect(applications?.filter(({ length }) => length > 1) ?? [], name).toEqual([]);
      if (picture) expect(crossingsIn(picture), name).toBeLessThanOrEqual(1);
    }
  },
);
