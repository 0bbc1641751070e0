/** Words the differences between a list of virtual machines and a design, for the page and for a terminal. */

import type { Design } from '../../model/design';
import type { MachineList, UpdateChange, UpdatePreview } from '../../protocol/update';
import { distinct, groupBy } from '../../util/arrays';
import { formatList, formatNumber, formatSome } from '../../util/text';
import { columnLines } from '../columns';
import { machineColumnsOf } from '../machine-table/columns';
import { newTiersOf } from './apply';
import type { Difference } from './differences';

/** What the update fills in, because the list does not state it or the design lacks it. */
function describeMadeUp(design: Design, differences: readonly Difference[]): readonly string[] {
  const tiers = newTiersOf(design, differences);
  const filled = differences.flatMap(({ name, madeUp = [] }) => madeUp.map((one) => ({ ...one, name })));
  return [
    ...[...groupBy(filled, ({ key }) => key)].map(([key, own]) => {
      const [names, values] = [formatSome(own.map(({ name }) => name)), distinct(own.map(({ value }) => value))];
      const lacking = formatSome(
        values.map((value) => `“${value}”`),
        3,
        'or',
      );
      if (key === 'volume')
        return `The design has no volume ${lacking}, so ${names} will be on the volume with the most free space.`;
      if (key === 'owner')
        return `The design has no node ${lacking}, so ${names} will start on the node with the most free memory.`;
      return `The inventory has no ${key} for ${names}. The update uses what is usual in this design: ${formatSome(values)}.`;
    }),
    ...(tiers.length > 0
      ? [`The design has no ${formatSome(tiers, 3, 'or')} yet. A new tier gets made-up targets: enter your own.`]
      : []),
  ];
}

/** `title` names the list. */
export function presentUpdate(
  design: Design,
  list: MachineList,
  differences: readonly Difference[],
  title: string,
): UpdatePreview {
  const countOf = (kind: Difference['kind']): number =>
    distinct(differences.filter((one) => one.kind === kind).map(({ name }) => name)).length;
  const [added, changed] = [countOf('new'), countOf('changed')];
  const same = list.machines.length - added - changed;
  const clause = (count: number, [one, many]: readonly [string, string], hasNoun: boolean): string =>
    `${formatNumber(count)}${hasNoun ? (count === 1 ? ' VM' : ' VMs') : ''} ${count === 1 ? one : many}`;
  const counts = [
    [added, ['is new', 'are new']],
    [changed, ['has changed', 'have changed']],
    [countOf('missing'), ['is missing', 'are missing']],
  ] as const;
  const remarks = (isLeftOut: boolean): readonly string[] =>
    list.remarks.filter(({ kind }) => (kind !== 'assumed') === isLeftOut).map(({ text }) => text);
  const listed = new Set(list.machines.map(({ name }) => name.toLowerCase()));
  const isSkipped = (key: string): boolean => !listed.has(key) && !!design.cluster.virtualMachines.get(key);
  const isComplete = !list.isPartial && !list.leftOut.some((name) => isSkipped(name.toLowerCase()));
  const onlyIfNew = machineColumnsOf(design.cluster).flatMap(({ head: { key, label } }) =>
    list.machines.some(({ texts, ifNew }) => ifNew?.[key] && !(key in texts)) ? label : [],
  );
  return {
    headline:
      counts
        .filter(([count]) => count > 0)
        .map(([count, verbs], index) => clause(count, verbs, index === 0))
        .join(', ') || (isComplete ? 'The design is up to date' : 'No differences, but not everything is compared'),
    sentence: `${title}, compared with ${design.cluster.name}. ${clause(same, ['is the same', 'are the same'], true)}.`,
    changes: differences.map(({ id, kind, name, setting, inDesign, inList, action, note, isPreselected, problem }) => ({
      id,
      kind,
      name,
      setting,
      inDesign,
      inList,
      action,
      note,
      isPreselected,
      problem,
    })),
    same,
    isComplete,
    notes: [...describeMadeUp(design, differences), ...remarks(true)],
    assumptions: [
      ...remarks(false),
      ...(onlyIfNew.length > 0
        ? [`Only used for new virtual machines, and not compared for the others: ${formatList(onlyIfNew)}.`]
        : []),
      ...(added > 0
        ? [
            'A new virtual machine gets one disk of its total size. Unless the inventory names its node, it starts on the node with the most free memory.',
          ]
        : []),
      ...(differences.some(({ memberships }) => memberships?.some(({ joins }) => joins))
        ? ['An application needs each virtual machine that joins it. Use "or" for those that replace each other.']
        : []),
    ],
  };
}

/** Returns the preview for a terminal. With `isSelected`, each change has a box. */
export function updateLines(
  { headline, sentence, changes, notes }: UpdatePreview,
  isSelected?: (change: UpdateChange) => boolean,
): readonly string[] {
  const cellsOf = (change: UpdateChange): readonly string[] => {
    const { kind, name, setting, inDesign, inList, action, note, problem } = change;
    const box = isSelected && problem === undefined ? `[${isSelected(change) ? 'x' : ' '}] ` : '';
    const values =
      kind === 'changed'
        ? [setting, action ?? `${inDesign || 'none'} → ${inList || 'none'}`]
        : kind === 'new'
          ? [inList]
          : [];
    return problem === undefined
      ? [box + name, ...values, note]
      : [name, `${values.join(' ') || 'not in the inventory'}. ${problem}`];
  };
  const sections = { new: 'New', changed: 'Changed', missing: 'Not in the inventory', problem: 'Cannot be applied' };
  return [
    `${headline}.`,
    sentence,
    ...Object.entries(sections).flatMap(([section, heading]) => {
      const own = changes.filter(({ kind, problem }) => (problem === undefined ? kind : 'problem') === section);
      return own.length > 0 ? ['', `${heading}:`, ...columnLines(own.map(cellsOf))] : [];
    }),
    ...(notes.length > 0 ? ['', ...notes] : []),
  ];
}
