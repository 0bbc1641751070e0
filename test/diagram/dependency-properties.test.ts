import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { distinct } from '../../src/util/arrays';
import { anyDesign } from '../analysis/any-design';
import { clusterOf } from '../support/design';
import { dependencyProblems } from './dependency-problems';
import { contains, diagramOf, draw, shapeOf, stepsOf } from './draw';
import { all, formatNeed, isMemberRow, isMet, isTag, namesIn, needsReader, type NamedNeed } from './drawn-needs';
import { fitProblems } from './fit';

const view = 'dependencies';
const widths = fc.constantFrom(460, 540, 1100);
const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, at) => `${prefix}${at}`);

function expressionOver(names: readonly string[], depth = 2): fc.Arbitrary<NamedNeed> {
  const name = fc.constantFrom(...names);
  if (depth === 0) return name;
  const parts = fc.array(expressionOver(names, depth - 1), { minLength: 2, maxLength: 3 });
  return fc.oneof(
    name,
    parts.map(all),
    parts.map((of) => ({ of, enough: 1 })),
  );
}

/** The virtual switch `Both` is on both networks. */
const networksOfSwitch = { One: 'N0', Both: { of: ['N0', 'N1'], enough: 1 } } as const;

/** Designs with the needs that were written for each name. Names can be undeclared, and needs can form cycles. */
const designs = fc
  .record({
    storages: fc.array(fc.constantFrom('S0', 'S0', 'S0', 'S1'), { minLength: 4, maxLength: 4 }),
    machines: fc.array(
      fc.record({
        volumes: fc.subarray(numbered('CSV', 3), { minLength: 1, maxLength: 2 }),
        virtualSwitch: fc.constantFrom('One', 'One', 'Both'),
      }),
      { minLength: 3, maxLength: 8 },
    ),
    services: fc.array(expressionOver([...numbered('R', 3), 'IP0', 'IP1', 'LUN']), { maxLength: 3 }),
    applications: fc.array(expressionOver([...numbered('V', 6), 'A1', 'Farm']), { maxLength: 2 }),
    minimum: fc.nat({ max: 3 }),
  })
  .map(({ storages: [ofLun = '', ...storages], machines, services, applications, minimum }) => {
    const needs = new Map<string, NamedNeed>();
    const declare = (name: string, need: NamedNeed, text: string): string => {
      needs.set(name, need);
      return text;
    };
    const role = (): readonly string[] => [
      `disk LUN { storage = ${ofLun} }\ngroup Role {`,
      declare('LUN', ofLun, 'physical_disk LUN'),
      ...[0, 1].map((at) => declare(`IP${at}`, `N${at}`, `ip_address IP${at} { network = N${at} }`)),
      ...services.map((need, at) =>
        declare(`R${at}`, need, `generic_service R${at} { depends_on = ${formatNeed(need)} }`),
      ),
      '}',
    ];
    const lines = [
      'cluster C { version = "2022" }\nnode H { memory = 1TB }\nstorage S0\nstorage S1',
      'network N0 { virtual_switches = ["One", "Both"] }\nnetwork N1 { virtual_switches = ["Both"] }',
      ...storages.map((storage, at) =>
        declare(
          `CSV${at}`,
          storage,
          `disk CSV${at} { storage = ${storage}  shared_volume = true  volume "C:\\ClusterStorage\\CSV${at}" }`,
        ),
      ),
      ...machines.map(({ volumes, virtualSwitch }, at) => {
        const files = volumes.map((volume) => `vhd "C:\\ClusterStorage\\${volume}\\${at}.vhdx"`).join('  ');
        const text = `group V${at} { virtual_machine V${at} { memory = 1GB  virtual_switches = ["${virtualSwitch}"]  ${files} } }`;
        return declare(`V${at}`, all([...volumes, networksOfSwitch[virtualSwitch]]), text);
      }),
      ...(services.length > 0 ? role() : []),
      ...applications.map((need, at) => declare(`A${at}`, need, `application A${at} { needs = ${formatNeed(need)} }`)),
      minimum > 0
        ? declare(
            'Farm',
            { of: numbered('V', 3), enough: minimum },
            `nlb_cluster Farm { members = [V0, V1, V2]  minimum = ${minimum} }`,
          )
        : '',
    ];
    const roles = [
      ...numbered('V', machines.length),
      ...(services.length > 0 ? [all([...numbered('R', services.length), 'IP0', 'IP1', 'LUN'])] : []),
    ];
    return { text: lines.join('\n'), needs, roles };
  });

/** Whether two needs agree for every set of failed elements outside the base. */
function areEquivalent(one: NamedNeed, other: NamedNeed, base: readonly string[]): boolean {
  const names = distinct([one, other].flatMap(namesIn)).filter((name) => !base.includes(name));
  return Array.from({ length: 2 ** names.length }).every((_, failed) => {
    const works = (name: string): boolean => base.includes(name) || (failed & (1 << names.indexOf(name))) === 0;
    return isMet(one, works) === isMet(other, works);
  });
}

function baseOf(diagram: Diagram): readonly string[] {
  return diagram.shapes.flatMap((shape) =>
    shape.element && contains(shapeOf(diagram, 'base'), shape) ? shape.name : [],
  );
}

describe('the Dependencies view of a random design', () => {
  it('shows every need as a line, box, tag or base, shows no other, and has no line through a card', async () => {
    await fc.assert(
      fc.asyncProperty(
        designs,
        widths,
        fc.constantFrom(undefined, undefined, 'application:A0', 'group:Role'),
        async ({ text, needs, roles }, width, show) => {
          const diagram = await diagramOf(text, { view, width, show, isImage: true });
          const [read, base] = [needsReader(diagram), baseOf(diagram)];
          const ownCards = diagram.shapes.filter((shape) => shape.isReference !== true);
          const common = diagram.shapes.filter(({ id }) => id === 'common').map((frame) => read(frame).tags);
          for (const [name, written] of needs) {
            const cards = ownCards.filter((shape) => shape.name === name);
            if (cards.length === 0 && diagram.show?.shown !== undefined) continue;
            expect(cards, name).not.toEqual([]);
            for (const card of cards) {
              const { lines, tags } = read(card);
              const isMachineRow = card.kind === 'virtual_machine' && isMemberRow(diagram, card);
              const drawn = all([lines, tags, ...(isMachineRow ? common : [])]);
              expect(areEquivalent(drawn, written, base), `${name} needs ${formatNeed(drawn)}`).toBe(true);
            }
          }
          for (const failed of base) {
            const lost = new Set([failed]);
            const works = (name: string): boolean => !lost.has(name);
            // Volumes come before the machines on them.
            for (const [name, need] of needs) if (!isMet(need, works)) lost.add(name);
            expect(
              roles.filter((role) => isMet(role, works)),
              `without ${failed}`,
            ).toEqual([]);
          }
          expect(fitProblems(diagram)).toEqual([]);
        },
      ),
      { numRuns: 120 },
    );
  });

  it.each([
    ['with any needs', designs.map(({ text }) => text)],
    ['that can be simulated', anyDesign],
  ])('%s has each element once, above what it needs, and each disk with its storage', async (_, texts) => {
    await fc.assert(
      fc.asyncProperty(texts, widths, fc.constantFrom(300, 2000), async (text, width, height) => {
        const diagram = await diagramOf(text, { view, width, height });
        expect(dependencyProblems(diagram, clusterOf(text))).toEqual([]);
      }),
      { numRuns: 60 },
    );
  });

  it('keeps its cards in their places at every step of a run', async () => {
    const faults = fc.constantFrom('0s fail node H1', '0s fail node H2', '0s fail disk CSV1');
    await fc.assert(
      fc.asyncProperty(anyDesign, widths, faults, async (text, width, fault) => {
        const steps = stepsOf(text, [fault]);
        const some = steps.filter((_, step) => (steps.length - 1 - step) % Math.ceil(steps.length / 6) === 0);
        const diagrams = await Promise.all(some.map((step) => draw(step, { view, width })));
        const places = diagrams.map(({ shapes }) =>
          shapes.flatMap((shape) => (isTag(shape) ? [] : `${shape.id} ${shape.x} ${shape.y}`)),
        );
        for (const later of places) expect(later).toEqual(places[0]);
        expect(diagrams.flatMap(fitProblems)).toEqual([]);
      }),
      { numRuns: 40 },
    );
  });
});
