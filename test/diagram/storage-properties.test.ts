import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Diagram, Shape } from '../../src/diagram/diagram';
import { ids, machineId } from '../../src/diagram/ids';
import { stateViewOf } from '../../src/diagram/state-view';
import type { DiagramSource } from '../../src/diagram/views/input';
import { namings, withLongNames } from './designs';
import { contains, draw, shapeOf, sourceOf, stepsOf } from './draw';
import { fitProblems } from './fit';

const index = fc.nat({ max: 59 });
const prefix = fc.constantFrom('', 'KH-', 'Finance Server ', 'PRODUCTION-FRANKFURT-', 'WWWWWWWWWWWW');

/** Sound designs with Cluster Shared Volumes, disks of single roles, restricted owners and missing paths. */
const storageDesigns = fc
  .record({
    nodeCount: fc.integer({ min: 1, max: 18 }),
    nodePrefix: prefix,
    machinePrefix: prefix,
    volumeCount: fc.integer({ min: 1, max: 6 }),
    machines: fc.array(fc.record({ node: index, volume: index, isOff: fc.boolean() }), { maxLength: 60, size: 'max' }),
    luns: fc.array(fc.record({ node: index, isRestricted: fc.boolean() }), { maxLength: 14 }),
    lacksPath: fc.boolean(),
    naming: namings,
  })
  .map(({ nodeCount, nodePrefix, machinePrefix, volumeCount, machines, luns, lacksPath, naming }) => {
    const nodes = Array.from({ length: nodeCount }, (_, at) => `"${nodePrefix}N${at}"`);
    const nodeAt = (at: number): string => nodes[at % nodeCount] ?? '';
    const reaching = lacksPath && nodeCount > 1 ? `nodes = [${nodes.slice(1).join(', ')}]` : '';
    const folder = (at: number): string => `C:/ClusterStorage/V${at % volumeCount}`;
    const text = [
      'cluster C { version = "2022"  quorum { witness = Q } }',
      ...nodes.map((name) => `node ${name} { memory = 128GB }`),
      `storage SAN  storage Other { ${reaching} }  disk Q { storage = SAN }  disk Spare { storage = Other }`,
      ...Array.from(
        { length: volumeCount },
        (_, at) => `disk CSV${at} { storage = SAN  size = 8TB  shared_volume = true  volume "${folder(at)}" }`,
      ),
      ...machines.map(
        ({ node, volume, isOff }, at) => `group G${at} { owner = ${nodeAt(node)}
          virtual_machine "${machinePrefix}VM${at}" { memory = 2GB  state = ${isOff ? 'off' : 'running'}
            vhd "${folder(volume)}/${at}.vhdx" { size = 60GB } } }`,
      ),
      ...luns.map(
        ({ node, isRestricted }, at) => `disk LUN${at} { storage = SAN  lun = ${at + 10} }
          group "${machinePrefix}Role${at}" { owner = ${nodeAt(node)}
            physical_disk LUN${at} { ${isRestricted ? `possible_owners = [${nodeAt(node)}]` : ''} } }`,
      ),
    ].join('\n');
    const volumes = machines.map(({ volume }) => ids.disk(`CSV${volume % volumeCount}`));
    const failures = [`0s fail node ${nodeAt(1)}`, '0s fail disk CSV0'];
    return {
      text: withLongNames(text, naming),
      volumes,
      failures: failures.map((action) => withLongNames(action, naming)),
    };
  });

/** A design at rest, or at some step of a failure. */
const moments = fc
  .tuple(storageDesigns, fc.option(fc.record({ failure: fc.nat({ max: 1 }), percent: fc.nat({ max: 100 }) })))
  .map(([design, run]) => ({ ...design, run }));

type Moment = typeof moments extends fc.Arbitrary<infer Value> ? Value : never;

function sourceAt({ text, failures, run }: Moment): DiagramSource {
  if (!run) return sourceOf(text);
  const steps = stepsOf(text, [failures[run.failure] ?? '']);
  return steps[Math.round(((steps.length - 1) * run.percent) / 100)] ?? sourceOf(text);
}

function nodeAbove({ shapes }: Diagram, { x, width }: Shape): string | undefined {
  return shapes.find((node) => node.kind === 'node' && node.x <= x + width / 2 && x + width / 2 < node.x + node.width)
    ?.name;
}

describe('the Storage view of random designs', () => {
  it('has nothing that is too wide, overlaps or is shortened', async () => {
    const sizes = fc.record({ width: fc.constantFrom(460, 540, 900), height: fc.constantFrom(290, 660) });
    await fc.assert(
      fc.asyncProperty(moments, sizes, async (moment, size) => {
        const source = sourceAt(moment);
        const folded = await draw(source, { view: 'storage', ...size });
        const unfolded = folded.shapes.flatMap(({ toggle }) => toggle?.id ?? []);
        const open = await draw(source, { view: 'storage', ...size, unfolded, selected: 'disk:CSV0' });
        expect([folded.width, open.width]).toEqual([size.width, size.width]);
        expect([...fitProblems(folded), ...fitProblems(open)]).toEqual([]);
      }),
      { numRuns: 120 },
    );
  });

  it('puts each owner and each virtual machine into the row of its volume and the column of its node', async () => {
    await fc.assert(
      fc.asyncProperty(moments, async (moment) => {
        const source = sourceAt(moment);
        const { cluster } = source;
        fc.pre(cluster.nodes.all.length <= 16);
        const diagram = await draw(source, { view: 'storage', isImage: true });
        const owners = stateViewOf(cluster, source.state, source.deviations);
        for (const disk of cluster.disks.all.filter(({ values }) => values.shared_volume)) {
          const frame = diagram.shapes.find(({ id }) => id === `owner:${ids.disk(disk.name)}`);
          const owner = source.sharedDisks?.get('disk', disk.name, 'owner') ?? owners.ownerOfDisk(disk);
          expect(frame && nodeAbove(diagram, frame)).toBe(owner);
        }
        for (const [at, machine] of cluster.virtualMachines.all.entries()) {
          const volume = moment.volumes[at] ?? '';
          const name = shapeOf(diagram, `${volume}>${machineId(machine)}`);
          expect(contains(shapeOf(diagram, volume), name)).toBe(true);
          const host = owners.hostOf(machine);
          if (host === undefined) continue;
          // A cell has a square for the machine, a number that counts it, or its name.
          const square = diagram.shapes.find(({ id }) => id === `${name.id}>mark`);
          const number = diagram.shapes.find(({ id }) => id.startsWith(`merged:${volume}>${ids.node(host)}/`));
          expect(nodeAbove(diagram, square ?? number ?? name)).toBe(host);
        }
      }),
      { numRuns: 80 },
    );
  });
});
