/** A recovery as lines for the terminal. */
import type { Instruction, RecoveryView } from '../../protocol/result';
import { section, unwrapped, type Printout } from '../printout';

/** `depth`: the level of indentation. */
function indented(depth: number, lines: readonly string[]): readonly string[] {
  return lines.filter((line) => line !== '').map((line) => '  '.repeat(depth) + line);
}

/** Each command has a line of its own, so that it can be copied. */
function detailLines(depth: number, { warning, text, where, commands, expect, page }: Instruction): Printout {
  return [
    ...indented(depth, [warning, text, where]),
    ...indented(depth + 1, commands).map(unwrapped),
    ...indented(depth, [expect, commands.length === 0 ? (page?.url ?? '') : '']),
  ];
}

function instructionLines(depth: number, steps: readonly Instruction[]): Printout {
  return steps.flatMap((step) => [...indented(depth, [`- ${step.title}`]), ...detailLines(depth + 1, step)]);
}

/** Says what has to be repaired, and when the copies are back. */
function repairLines({ repairs, copies }: RecoveryView): Printout {
  return [
    ...indented(1, [repairs]),
    ...copies.flatMap(({ title, lines, assumed }) => [`  ${title}:`, ...indented(2, [...lines, assumed])]),
  ];
}

const recoveryTitle = 'To recover:';

/** Returns the steps, the repairs and what follows them. Each part begins with an empty line. */
export function recoveryLines(view: RecoveryView | null): Printout {
  if (!view) return [];
  const steps = (view.plan?.steps ?? []).flatMap(({ number, title, caution, instructions }) => [
    `  ${number}. ${title}`,
    ...(instructions.length > 1
      ? [...indented(2, [caution]), ...instructionLines(2, instructions)]
      : instructions.flatMap((instruction) => detailLines(2, instruction))),
  ]);
  return [
    ...section(recoveryTitle, [...indented(1, [view.plan?.instead ?? '']), ...steps, ...repairLines(view)]),
    ...view.followUps.flatMap(({ title, lead, steps: own }) =>
      section(`${title}:`, [...indented(1, [lead]), ...instructionLines(1, own)]),
    ),
  ];
}

/** Returns the titles of the steps with their cautions, and the repairs. `runbookCommand` writes the runbook. */
export function recoveryOutline(view: RecoveryView, runbookCommand: string): Printout {
  const steps = (view.plan?.steps ?? []).flatMap(({ number, title, caution }) => [
    `  ${number}. ${title}`,
    ...indented(2, [caution && ` ${caution}`]),
  ]);
  const hasRunbook = view.isInRunbook && steps.length + view.copies.length > 0;
  return section(recoveryTitle, [
    ...indented(1, [view.plan?.instead ?? '']),
    ...steps,
    ...repairLines(view),
    ...(hasRunbook ? ['  The runbook has all checks and commands:', unwrapped(`    ${runbookCommand}`)] : []),
  ]);
}
