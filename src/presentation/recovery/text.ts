/** Instructions as lines for the terminal. */
import type { Instruction } from './instruction';

/** Returns numbered instructions. Each command has a line of its own, so that it can be copied. */
export function instructionLines(steps: readonly Instruction[]): readonly string[] {
  return steps.flatMap(({ title, precondition, loss, where, commands, note, page }, index) => {
    const number = `${index + 1}. `;
    const details = [
      precondition,
      loss,
      where && `${where}:`,
      ...commands.map((command) => `  ${command}`),
      note,
      commands.length === 0 ? (page?.url ?? '') : '',
    ];
    return [number + title, ...details.filter((line) => line !== '').map((line) => ' '.repeat(number.length) + line)];
  });
}
