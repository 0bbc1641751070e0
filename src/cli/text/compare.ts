import path from 'node:path';
import { describeConsequence } from '../../presentation/compare';
import type { Consequence } from '../../analysis/tolerance/compare';
import type { SideNames } from '../../presentation/compare';
import type { ComparedSide, Comparison, Difference, ShownValue, Verdict } from '../../interchange/compare';
import { countOf, someOf } from '../../model/words';

/** Maximum number of lines in a section, and of names in a line. */
const maxShown = { lines: 50, names: 5 } as const;

function isAsBuilt([a, b]: readonly [ComparedSide, ComparedSide]): boolean {
  return a.snapshot === undefined && b.snapshot !== undefined;
}

function valueText(value: ShownValue): string {
  if (value === null) return 'none';
  return typeof value === 'object' ? value.join(', ') : String(value);
}

/** The element that a line is about. Names that repeat, such as those of drives, are given with the element around them. */
function elementText({ subject, part }: Difference): string {
  if (!part) return subject.kind === 'cluster' ? 'the cluster' : subject.name;
  if (part.name === '') return subject.kind === 'cluster' ? `the ${part.kind}` : `the ${part.kind} of ${subject.name}`;
  return part.name === subject.name || part.name.includes(subject.name) ? part.name : `${part.name} in ${subject.name}`;
}

function changeText({ a, b, verdict }: Difference): string {
  if (verdict === 'different') return `${valueText(a)} → ${valueText(b)}`;
  return valueText(a ?? b);
}

function namesText(all: readonly string[]): string {
  return someOf([...new Set(all)], maxShown.names);
}

/** One line for all elements that differ in the same way. */
function linesOf(differences: readonly Difference[]): readonly string[] {
  const lines = new Map<string, { readonly names: string[]; readonly say: (names: string) => string }>();
  for (const one of differences) {
    const kind = (one.part ?? one.subject).kind.replaceAll('_', ' ');
    const say =
      one.setting === undefined
        ? (names: string): string => `${kind} ${names}`
        : (names: string): string => `${one.setting ?? ''} of ${names}: ${changeText(one)}`;
    const key = say('');
    const line = lines.get(key) ?? { names: [], say };
    line.names.push(elementText(one));
    lines.set(key, line);
  }
  const texts = [...lines.values()].map(({ names, say }) => `  ${say(namesText(names))}`);
  const rest = texts.length - maxShown.lines;
  return rest > 0
    ? [...texts.slice(0, maxShown.lines), `  … and ${countOf(rest, 'line')} more. --format json lists all.`]
    : texts;
}

/** Formats a comparison: consequences first, then the settings by verdict, then what is only different at the moment. */
export function compareText(
  files: readonly string[],
  sides: readonly [ComparedSide, ComparedSide],
  { same, differences, state }: Comparison,
  consequences: readonly Consequence[],
  withoutMemory: readonly string[],
): string {
  const [a = '', b = ''] = files.map((file) => (file === '-' ? 'standard input' : path.basename(file)));
  const names: SideNames = isAsBuilt(sides) ? { a: 'as designed', b: 'as built' } : { a: `in ${a}`, b: `in ${b}` };
  const headings: readonly (readonly [Verdict, string])[] = [
    ['different', `Different (${names.a} → ${names.b})`],
    ['only_a', isAsBuilt(sides) ? 'Only designed' : `Only ${names.a}`],
    ['only_b', isAsBuilt(sides) ? 'Only real' : `Only ${names.b}`],
    ['unknown', 'Not in the snapshot'],
  ];
  const section = (heading: string, all: readonly Difference[]): readonly string[] =>
    all.length > 0 ? [`${heading}:`, ...linesOf(all), ''] : [];
  const unknown = differences.filter(({ verdict }) => verdict === 'unknown').length;
  const count = differences.length - unknown;
  const counts = [
    `${String(same)} the same`,
    `${String(count)} different`,
    ...(unknown > 0 ? [`${String(unknown)} not in the snapshot`] : []),
  ];
  return [
    ...consequences.map((one) => describeConsequence(one, names)),
    ...(withoutMemory.length > 0
      ? [`Node failures are not simulated, because the memory of ${namesText(withoutMemory)} is missing.`]
      : []),
    ...(consequences.length + withoutMemory.length > 0 ? [''] : []),
    ...headings.flatMap(([verdict, heading]) =>
      section(
        heading,
        differences.filter((one) => one.verdict === verdict),
      ),
    ),
    ...section(`At the moment (${names.a} → ${names.b})`, state),
    `Settings: ${counts.join(', ')}.`,
    '',
  ].join('\n');
}
