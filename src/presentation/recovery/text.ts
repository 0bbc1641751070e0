/** A recovery as lines for the terminal. */
import type { Instruction, RecoveryView } from '../../protocol/result';

function indented(lines: readonly string[]): readonly string[] {
  return lines.filter((line) => line !== '').map((line) => `  ${line}`);
}

/** Each command has a line of its own, so that it can be copied. */
function detailLines({ warning, text, where, commands, expect, page }: Instruction): readonly string[] {
  return indented([
    warning,
    text,
    where,
    ...indented(commands),
    expect,
    commands.length === 0 ? (page?.url ?? '') : '',
  ]);
}

function instructionLines(steps: readonly Instruction[]): readonly string[] {
  return steps.flatMap((step) => [`- ${step.title}`, ...detailLines(step)]);
}

/** Returns the steps, the repairs and what follows them. Each part begins with an empty line. */
export function recoveryLines(view: RecoveryView | null): readonly string[] {
  if (!view) return [];
  const steps = (view.plan?.steps ?? []).flatMap(({ number, title, caution, instructions }) => [
    `${number}. ${title}`,
    ...(instructions.length > 1
      ? indented([caution, ...instructionLines(instructions)])
      : instructions.flatMap(detailLines)),
  ]);
  const copies = view.copies.flatMap(({ title, lines, assumed }) => [`${title}:`, ...indented([...lines, assumed])]);
  const recovery = indented([...steps, view.repairs, ...copies]);
  return [
    ...(recovery.length > 0 ? ['', 'To recover:', ...recovery] : []),
    ...view.followUps.flatMap((one) => ['', `${one.title}:`, ...indented([one.lead, ...instructionLines(one.steps)])]),
  ];
}
