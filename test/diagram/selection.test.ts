// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { Diagram, ViewName } from '../../src/diagram/diagram';
import { panelInk } from '../../src/diagram/paint/theme';
import { toSvgText, type Tree } from '../../src/diagram/paint/tree';
import { failureOutcome } from '../../src/server/features/diagram/failure-outcome';
import { runToEnd } from '../../src/util/slices';
import { twoSubnets } from '../support/two-subnets';
import { wrongCable } from './cabled-designs';
import { clusterWith } from './designs';
import { diagramOf, draw, shapeOf, sourceOf } from './draw';
import { isTag } from './drawn-needs';
import { exampleText } from './examples';
import { fitProblems } from './fit';
import { shop } from './shop';

const office = String.raw`cluster C { version = "2022"  quorum { witness = "account" } }
network East { subnet = "10.1.0.0/24" }  network West { subnet = "10.2.0.0/24" }
network Private { subnet = "10.9.0.0/24"  role = cluster }
node A { memory = 32GB  networks = [East, Private] }  node B { memory = 32GB  networks = [West, Private] }
storage SAN  disk Data { storage = SAN  volume "D:" }  disk Log { storage = SAN  volume "L:" }
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\V" }
group SQL {
  owner = A  physical_disk Data  physical_disk Log
  ip_address IP1 { address = "10.1.0.5" }  ip_address IP2 { address = "10.2.0.5" }
  network_name Name { depends_on = IP1 or IP2 }
  generic_service Engine { depends_on = Name and Data and Log }
  generic_service Agent { depends_on = Engine }
}
group VM { owner = A  virtual_machine VM { memory = 4GB  vhd "C:\ClusterStorage\V\a.vhdx" } }
application Shop { needs = VM }`;

const withGuest = `${office}  disk Home { storage = SAN  clustered = false }
guest_cluster Guest { members = [VM]  group Share { physical_disk Home }  group Print { generic_service Spooler } }`;

function select(text: string, view: ViewName, selected: string): Promise<Diagram> {
  const source = sourceOf(text);
  const previewed = [selected];
  return draw(source, { view, selected, previewed }, runToEnd(failureOutcome(source.cluster, previewed)) ?? undefined);
}

function childrenOf({ children }: Tree): readonly Tree[] {
  return children.filter((child) => typeof child !== 'string');
}

/** Returns the names of the cards that are painted in some way, apart from the selected one. */
function namesPainted(diagram: Diagram, isPainted: (card: Tree) => boolean): string {
  const painted = new Set(
    childrenOf(diagram.drawing)
      .filter(isPainted)
      .map(({ key }) => key),
  );
  const cards = diagram.shapes.filter(
    (shape) => painted.has(shape.id) && shape.element !== diagram.selected && !isTag(shape),
  );
  return [...new Set(cards.map(({ name }) => name))].sort().join(' ');
}

describe('a selection', () => {
  it.each([
    ['dependencies', 'disk:Log', 'Agent Engine SQL', 'Data IP1 Name', 'SAN'],
    ['dependencies', 'resource:Engine', '', 'Agent Data IP1 Log Name SQL', 'East IP2 SAN West'],
    ['dependencies', 'resource:IP1', '', 'Agent Data Engine Log Name SQL', 'East'],
    ['dependencies', 'resource:IP2', '', '', 'West'],
    ['dependencies', 'disk:CSV', 'Shop VM', '', 'SAN'],
    ['dependencies', 'resource:VM', '', 'Shop', 'CSV SAN'],
    ['storage', 'disk:Log', 'SQL', '', 'SAN'],
    ['storage', 'disk:CSV', '', '', 'SAN'],
    ['storage', 'storage:SAN', 'CSV Data Log SQL', '', ''],
    ['storage', 'group:SQL', '', '', 'Data Log SAN'],
    ['overview', 'node:A', '', 'SQL VM', ''],
    ['overview', 'storage:SAN', 'CSV Data Log SQL VM', '', ''],
    ['storage', 'node:A', '', 'SQL', ''],
  ] as const)('in %s of %s paints “%s” red, “%s” amber and “%s” blue', async (view, selected, ...expected) => {
    const diagram = await select(office, view, selected);
    const names = (['failed', 'warning', 'accent'] as const).map((color) =>
      namesPainted(diagram, (card) =>
        childrenOf(card).some(({ tag, attributes }) => tag === 'rect' && attributes['stroke'] === panelInk(color)),
      ),
    );
    expect(names).toEqual(expected);
  });

  it.each([
    ['disk:Log', 'CSV East Shop VM West'],
    ['application:Gone', ''],
  ])('of %s dims only what a simulated failure leaves alone: “%s”', async (selected, names) => {
    const diagram = await select(office, 'dependencies', selected);
    expect(namesPainted(diagram, ({ attributes }) => attributes['opacity'] !== undefined)).toBe(names);
  });

  it.each([
    ['dependencies', 'resource:IP1', 'SQL', 'back after 8.5 s', office],
    ['dependencies', 'network:East', 'VM', 'fails: not tested', office],
    ['dependencies', 'disk:Dump', 'Sales', 'fails: partially online', twoSubnets],
    ['dependencies', 'disk:Home', 'Guest', 'fails: partially online', withGuest],
    ['dependencies', 'disk:Home', 'Share', 'fails: stays down', withGuest],
    ['dependencies', 'disk:CSV3', '22 more VMs', 'fails: stay down', shop],
    ['overview', 'disk:CSV1', '40 VMs', 'stay down', clusterWith({ nodes: 2, machines: 80, volumes: 1 })],
    ['dependencies', 'application:Accounts', 'Desktops', 'fails: stays down', shop],
    ['overview', 'node:H1', 'CSV1', 'owner H2', shop],
    ['overview', 'node:A', 'Cloud witness', '2 of 3 votes', office],
    ['storage', 'node:A', 'A', 'then no disk', office],
    ['storage', 'node:A', 'B', 'then 3 disks', office],
    ['storage', 'disk:Data', 'SQL', 'stays down on B', office],
    ['storage', 'node:H1', 'H2', 'then ', shop],
    ['storage', 'node:H1', 'was owner', 'was owner', shop],
    ['storage', 'node:A', 'SQL', 'moves to B', office],
    ['network', 'switch:SAN1', 'Array', '1 path per node', wrongCable],
    ['network', 'storage:Array', 'Array', 'no path', wrongCable],
    ['storage', 'node:HV1', '3 disks', '3 move to 3 nodes', clusterWith({ nodes: 6, machines: 18, volumes: 0 })],
    ['network', 'switch:LAN1', 'NIC1', 'fails: stays down', wrongCable],
    ['network', 'node:H1', 'APP', 'fails: back after', wrongCable],
    ['network', 'node:A', 'SQL', 'fails: back after', office],
    ['storage', 'disk:CSV', 'VM', 'fails: stays down', office],
    ['storage', 'node:HV1', '5 VMs', 'fails: back after up to', clusterWith({ nodes: 16, machines: 80, volumes: 1 })],
    ['storage', 'disk:CSV1', 'VM1', 'fails: stays down', clusterWith({ nodes: 20, machines: 4, volumes: 2 })],
  ] as const)('in %s of %s says about %s: %s', async (view, selected, name, words, text) => {
    const { shapes } = await select(text, view, selected);
    expect(shapes.find((shape) => shape.name === name)?.accessibleName).toContain(words);
  });

  it('marks the affected names of a merged card', async () => {
    const { drawing } = await select(clusterWith({ nodes: 5, machines: 30, volumes: 2 }), 'overview', 'disk:CSV1');
    const marked = [...toSvgText(drawing).matchAll(/underline">([^<]*)/g)].flatMap(([, names = '']) =>
      names.split(', '),
    );
    expect(new Set(marked)).toEqual(new Set(Array.from({ length: 15 }, (_, index) => `VM${index * 2 + 1}`)));
  });

  it.each(['resource:WEB1', 'resource:RDS8', 'application:Accounts', 'disk:CSV3'])(
    'of %s moves no application',
    async (selected) => {
      const places = ({ shapes }: Diagram) =>
        shapes.filter(({ kind }) => kind === 'application').map(({ x, y, width, height }) => [x, y, width, height]);
      expect(places(await select(shop, 'dependencies', selected))).toEqual(
        places(await diagramOf(shop, { view: 'dependencies' })),
      );
    },
  );

  it('does not widen a card for its downtime', async () => {
    const before = await diagramOf(office, { view: 'dependencies' });
    const after = await select(office, 'dependencies', 'resource:VM');
    expect(shapeOf(after, 'application:Shop').width).toBe(shapeOf(before, 'application:Shop').width);
  });

  it.each(['three-node-lab', 'guests', 'luns-and-mount-points', 'storage-replica'])(
    'of any element of %s fits',
    { timeout: 120_000 },
    async (example) => {
      const text = exampleText(example);
      for (const view of ['overview', 'dependencies', 'storage', 'network'] as const) {
        const { shapes } = await diagramOf(text, { view });
        for (const selected of new Set(shapes.flatMap(({ element }) => element ?? [])))
          expect(fitProblems(await select(text, view, selected)), `${view} ${selected}`).toEqual([]);
      }
    },
  );
});
