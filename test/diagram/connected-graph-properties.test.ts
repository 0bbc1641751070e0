// @module-tag slow

import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { failureOutcome } from '../../src/server/features/diagram/failure-outcome';
import { runToEnd } from '../../src/util/slices';
import { anyDesign } from '../analysis/any-design';
import { crossingsIn } from '../presentation/impact/graphs';
import { hasFixedCases } from '../support/property-runs';
import { draw, shapeOf, sourceWithLosses, stepsOf } from './draw';
import { all, arrowsIn, formatNeed, isTag, needsReader, type NamedNeed } from './drawn-needs';
import { fitProblems } from './fit';

const view = 'dependencies';
const sizes = fc.record({ width: fc.constantFrom(460, 540, 900), height: fc.constantFrom(300, 620) });

/** Designs that often fit as one graph, with the needs of their virtual machines and volumes. */
const designs = fc
  .record({
    prefix: fc.constantFrom('V', 'DESKTOP-', 'A-RATHER-LONG-NAME-OF-A-MACHINE-THAT-WRAPS-'),
    disks: fc.array(fc.record({ storage: fc.nat({ max: 1 }), hasReplica: fc.boolean() }), {
      minLength: 1,
      maxLength: 4,
    }),
    volumeOfMachine: fc.array(fc.nat({ max: 3 }), { minLength: 2, maxLength: 8 }),
    joint: fc.constantFrom(undefined, 'and', 'or'),
  })
  .map(({ prefix, disks, volumeOfMachine, joint }) => {
    const needs = new Map<string, NamedNeed>();
    const volumes = disks.map(({ storage, hasReplica }, index) => {
      needs.set(`disk:CSV${index}`, hasReplica ? { of: ['S0', 'S1'], enough: 1 } : `S${storage}`);
      const replica = hasReplica ? `replica S${1 - storage}` : '';
      return `disk CSV${index} { storage = S${storage}  size = 2TB  shared_volume = true  volume "C:\\ClusterStorage\\${index}"  ${replica} }`;
    });
    const machines = volumeOfMachine.map((drawn, index) => {
      const name = `${prefix}${index}`;
      const volume = drawn % disks.length;
      needs.set(`resource:${name}`, `CSV${volume}`);
      return `group ${name} { owner = H${index % 2}  virtual_machine ${name} { memory = 1GB  vhd "C:\\ClusterStorage\\${volume}\\${index}.vhdx" } }`;
    });
    const lines = [
      'cluster C { version = "2022"  quorum { witness = "cloudwitness" } }',
      'node H0 { memory = 64GB }\nnode H1 { memory = 64GB }\nstorage S0\nstorage S1',
      ...volumes,
      ...machines,
      joint ? `application Shop { needs = ${prefix}0 ${joint} ${prefix}1 }` : '',
    ];
    return { text: lines.join('\n'), needs, machine: `resource:${prefix}0` };
  });

function placesOf({ shapes }: Diagram): readonly string[] {
  return shapes.flatMap((shape) =>
    isTag(shape) ? [] : [shape.id, shape.x, shape.y, shape.width, shape.height].join(),
  );
}

function isConnected(diagram: Diagram): boolean {
  return arrowsIn(diagram).some(([from]) => from.kind === 'shared_volume');
}

it('the graph of a whole design has each need as a line, fits, and stays in place for outcomes and clicks', async () => {
  let connected = 0;
  await fc.assert(
    fc.asyncProperty(designs, sizes, async ({ text, needs, machine }, size) => {
      const source = sourceWithLosses(text);
      const diagram = await draw(source, { view, ...size });
      expect(fitProblems(diagram)).toEqual([]);
      expect(placesOf(await draw({ ...source, losses: undefined }, { view, ...size }))).toEqual(placesOf(diagram));
      if (!isConnected(diagram)) return;
      connected += 1;
      const previewed = [machine];
      const preview = runToEnd(failureOutcome(source.cluster, previewed)) ?? undefined;
      const clicked = await draw(source, { view, ...size, selected: machine, previewed }, preview);
      expect([placesOf(clicked), fitProblems(clicked)]).toEqual([placesOf(diagram), []]);
      expect(diagram.width).toBe(size.width);
      expect(crossingsIn(diagram)).toBeLessThanOrEqual(2);
      const read = needsReader(diagram);
      for (const [id, need] of needs)
        expect(formatNeed(read(shapeOf(diagram, id)).lines), id).toBe(formatNeed(all([need])));
    }),
    { numRuns: 60 },
  );
  if (hasFixedCases) expect(connected).toBeGreaterThan(30);
});

it('the graph of a whole design stays in place at every step of a run', async () => {
  const faults = fc.constantFrom('0s fail node H0', '0s fail disk CSV0', '0s fail storage S0');
  await fc.assert(
    fc.asyncProperty(designs, sizes, faults, async ({ text }, size, fault) => {
      const steps = stepsOf(text, [fault]);
      const some = steps.filter((_, step) => (steps.length - 1 - step) % Math.ceil(steps.length / 5) === 0);
      const diagrams = await Promise.all(some.map((step) => draw(step, { view, ...size })));
      expect(new Set(diagrams.map((diagram) => placesOf(diagram).join('\n'))).size).toBe(1);
      expect(diagrams.flatMap(fitProblems)).toEqual([]);
    }),
    { numRuns: 30 },
  );
});

it('the outcomes of any design fit their cards, and move nothing', async () => {
  await fc.assert(
    fc.asyncProperty(anyDesign, sizes, async (text, size) => {
      const source = sourceWithLosses(text);
      const diagram = await draw(source, { view, ...size });
      expect(fitProblems(diagram)).toEqual([]);
      expect(placesOf(await draw({ ...source, losses: undefined }, { view, ...size }))).toEqual(placesOf(diagram));
    }),
    { numRuns: 40 },
  );
});
