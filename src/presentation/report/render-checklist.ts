/** Writes the lines of a checklist, each with a box to tick, as HTML or Markdown. */
import { element as h, type Tree } from '../../diagram/paint/tree';
import { plainMarkdown as plain } from '../../model/markdown';
import type { ChecklistLine } from './document';

/** A line must not break at the hyphen of a cmdlet or a parameter, because it is typed from paper. */
function commandTree(command: string): Tree {
  const words = command.split(/( +)/).map((word) => (word.trim() === '' ? word : h('span', {}, [word])));
  return h('code', {}, words);
}

function lineTree({ kind, time, day, text, reason, commands }: ChecklistLine): Tree {
  if (kind === 'turn') return h('tr', { class: kind }, [h('td', { colspan: 4 }, [text])]);
  const words = h('td', { colspan: commands.length > 0 ? undefined : 2 }, [
    text,
    ...(reason ? [h('small', {}, [reason])] : []),
  ]);
  return h('tr', { class: kind }, [
    h('td', {}, [h('input', { type: 'checkbox', 'aria-label': 'Done' }, [])]),
    h('td', {}, [time, ...(day ? [h('small', {}, [day])] : [])]),
    words,
    ...(commands.length > 0 ? [h('td', {}, commands.map(commandTree))] : []),
  ]);
}

export function checklistTree(lines: readonly ChecklistLine[]): Tree {
  const columns = ['box', 'time', 'words', 'commands'].map((name) => h('col', { class: name }, []));
  return h('table', { class: 'checklist' }, [h('colgroup', {}, columns), h('tbody', {}, lines.map(lineTree))]);
}

/** The fence is longer than any run of backticks in the commands, so that no name ends the block. */
export function codeLines(language: string, commands: readonly string[]): readonly string[] {
  const runs = commands.flatMap((command) => command.match(/`+/g) ?? []);
  const fence = '`'.repeat(runs.reduce((longest, run) => Math.max(longest, run.length + 1), 3));
  return [fence + language, ...commands, fence];
}

function itemLines({ kind, time, day, text, reason, commands }: ChecklistLine): readonly string[] {
  if (kind === 'turn') return ['', `**${plain(text)}**`, ''];
  const when = time === '' ? '' : `**${time}${day && ` (${day})`}** `;
  const language = commands[0]?.startsWith('--') ? 'sql' : 'powershell';
  const code = commands.length > 0 ? codeLines(language, commands) : [];
  return [`- [ ] ${when}${plain(`${text} ${reason}`.trimEnd())}`, ...code.map((line) => `  ${line}`)];
}

export function checklistLines(lines: readonly ChecklistLine[]): readonly string[] {
  return lines.length > 0 ? [...lines.flatMap(itemLines), ''] : [];
}
