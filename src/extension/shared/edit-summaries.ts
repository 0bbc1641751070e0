/** Names the edits of fixes, forms and the table, each in a sentence for the bar. */

import type { RowChange } from '../../protocol/machine-table';
import type { FormChange, FormTarget } from '../../protocol/properties';
import { formatSome, paragraph } from '../../util/text';

function nameOf(element: string): string {
  return element.slice(element.indexOf(':') + 1);
}

/** `title` is that of a fix or a remedy. */
export function describeApplied(title: string): string {
  return `Applied “${title}”.`;
}

/** `after` is what the form shows after the change. */
export function describeFormChange(change: FormChange, before: FormTarget, after: FormTarget): string {
  if (change.type === 'fix') return describeApplied(change.title);
  const names = after.elements.length > 0 ? formatSome(after.elements.map(nameOf)) : 'the cluster';
  const isAdded = before.draft !== undefined && after.elements.some((element) => !before.elements.includes(element));
  return `${isAdded ? 'Added' : 'Changed'} ${names}.`;
}

/** Names the new names first, because cells that are pasted onto other rows rename these. */
export function describeRowChanges(rows: readonly RowChange[]): string {
  const renamed: string[] = [];
  const changed: string[] = [];
  const added: string[] = [];
  for (const { machine, texts } of rows) {
    const { name: typedName, ...values } = texts;
    if (!machine) {
      added.push(typedName ?? 'a virtual machine');
      continue;
    }
    const oldName = nameOf(machine.element);
    const name = typedName?.trim() ?? oldName;
    if (name !== oldName) renamed.push(`${oldName} to ${name}`);
    if (name === oldName || Object.keys(values).length > 0) changed.push(name);
  }
  return paragraph(
    renamed.length > 0 && `Renamed ${formatSome(renamed)}.`,
    changed.length > 0 && `Changed ${formatSome(changed)}.`,
    added.length > 0 && `Added ${formatSome(added)}.`,
  );
}
