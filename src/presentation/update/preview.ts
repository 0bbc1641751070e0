/** Words the differences between a list of virtual machines and a design, for the page and for a terminal. */

import { gravestResult } from '../../analysis/verdict/evidence';
import { markOfRow } from '../../analysis/verdict/verdict';
import { spreadOverPlaces } from '../../checks/edits/new-machines';
import { keyOf } from '../../interchange/import/inventory/targets';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { MachineList, UpdateChange, UpdatePreview, UpdateSection } from '../../protocol/update';
import { distinct, groupBy, unique } from '../../util/arrays';
import { formatCount, formatList, formatNumber, formatSome } from '../../util/text';
import { machineColumnsOf } from '../machine-table/columns';
import { answer, section, table, type Printout } from '../printout';
import { applyDifferences, newTiersOf } from './apply';
import { coverageOf, type Coverage } from './coverage';
import type { Difference } from './difference';
import { matchRows, type Gap } from './matching';

/** Names the storage that the update adds if the design has no volume for new disks. */
function describeNewStorage(design: Design, differences: readonly Difference[]): readonly string[] {
  const withDisk = differences.filter(
    ({ kind, texts, disk, problem }) =>
      !problem && (kind === 'new' ? texts?.['storage'] : disk && disk.index === undefined),
  );
  if (withDisk.length === 0 || spreadOverPlaces(design.cluster)(0) !== undefined) return [];
  const updated = applyDifferences(design, withDisk);
  if ('refused' in updated) return [];
  const added = (['storages', 'disks'] as const).flatMap((kind) =>
    updated.draft.design.cluster[kind].all.filter(({ key }) => !design.cluster[kind].get(key)),
  );
  const names = formatSome(added.map(({ kind, name }) => `${kind} ${name}`));
  return added.length > 0 ? [`The design has no volume for new disks, so the update adds ${names}.`] : [];
}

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
      if (key === 'volume') return `The design has no volume ${lacking}, so the update chooses one for ${names}.`;
      if (key === 'owner')
        return `The design has no node ${lacking}, so ${names} will start on the node with the most free memory.`;
      return `The inventory has no ${key} for ${names}. The update uses what is usual in this design: ${formatSome(values)}.`;
    }),
    ...(tiers.length > 0
      ? [`The design has no ${formatSome(tiers, 3, 'or')} yet. A new tier gets made-up targets: enter your own.`]
      : []),
  ];
}

const gapSentences: Readonly<Record<Gap['reason'], (names: string, columns: string) => string>> = {
  'unreadable memory': (names) => `The memory of ${names} is missing or cannot be read.`,
  'unreadable processors': (names) => `The processors of ${names} cannot be read.`,
  'unreadable storage': (names) => `The size of a disk of ${names} is missing or cannot be read.`,
  'unreadable state': (names) => `The state of ${names} is missing or not a known word, and counts as running.`,
  'unreadable tier': (names) => `The tier of ${names} cannot be read.`,
  'no state': (names) => `The inventory has no state for ${names}.`,
  'no memory': (names) => `The inventory has no memory for ${names}.`,
  'no processors': (names) => `The inventory has no processors for ${names}.`,
  'no storage': (names) => `The inventory has no storage for ${names}.`,
  'no tier': (names) => `The inventory has no tier for ${names}.`,
  'other tier': (names, columns) =>
    `The tier of ${names} is different in ${columns}, which is not read. Choose the column for the tiers.`,
  'estimated memory': (names) => `The inventory only has the memory in use of ${names}.`,
  'estimated storage': (names) =>
    `The inventory does not have the disk sizes of ${names}. In RVTools, they are in the sheet vDisk.`,
  'left out': (names) => `The update leaves out ${names}.`,
  numbered: (names) => `${names} may be among the rows that have the same name.`,
};

const maxNamedGaps = 20;

const columnsIn = (gaps: readonly Gap[]): readonly string[] => distinct(gaps.flatMap(({ column }) => column ?? []));

const formatColumns = (titles: readonly string[]): string =>
  `${titles.length === 1 ? 'the column' : 'the columns'} ${formatSome(
    titles.map((title) => `“${title}”`),
    5,
  )}`;

function describeUnread({ unread }: Coverage, { unreadColumns = [] }: MachineList): readonly string[] {
  if (unread.length === 0) return [];
  const titles = { state: 'State', memory: 'Memory (GB)', processors: 'vCPU', storage: 'Disk (GB)', tier: 'Tier' };
  const usual = formatList(
    unread.map((figure) => `“${titles[figure]}”`),
    'or',
  );
  return [
    `No column gives the ${formatList(unread, 'or')}. The update does not read ${formatColumns(unreadColumns)}. If a column should count, call it ${usual}.`,
  ];
}

function describeGaps(gaps: readonly Gap[], unnamedRows: number): readonly string[] {
  return [
    ...[...groupBy(gaps, ({ reason }) => reason)].map(([reason, own]) =>
      gapSentences[reason](formatSome(namesIn(own), maxNamedGaps), formatColumns(columnsIn(own))),
    ),
    ...(unnamedRows > 0 ? [`The name is missing in ${formatCount(unnamedRows, 'row')}.`] : []),
  ];
}

type Verbs = readonly [singular: string, plural: string];

function countClause(count: number, [singular, plural]: Verbs, hasNoun: boolean): string {
  return `${hasNoun ? formatCount(count, 'VM') : formatNumber(count)} ${count === 1 ? singular : plural}`;
}

const namesIn = (all: readonly { readonly name: string }[]): readonly string[] =>
  unique(
    all.map(({ name }) => name),
    keyOf,
  );

const inFigures = ({ compared }: Coverage): string => (compared.length > 0 ? ` in ${formatList(compared)}` : '');

function sectionOf({ kind, problem, isOwnEdit }: Difference): UpdateSection {
  if (problem !== undefined) return 'problem';
  return isOwnEdit ? 'own' : kind;
}

function shownChange(change: Difference): UpdatePreview['changes'][number] {
  const { id, kind, name, setting, inDesign, inList, action, note, isPreselected, isOwnEdit, problem } = change;
  const shown = {
    id,
    kind,
    name,
    setting,
    inDesign,
    inList,
    action,
    note,
    isPreselected,
    isOwnEdit,
    problem,
    section: sectionOf(change),
  };
  if (!isOwnEdit) return shown;
  if (kind === 'changed') return { ...shown, note: '' };
  return { ...shown, note: kind === 'new' ? 'only in the inventory' : 'only in the design' };
}

function headlineOf(
  differences: readonly Difference[],
  gaps: readonly Gap[],
  unnamedRows: number,
  coverage: Coverage,
): string {
  const { lacking, unread } = coverage;
  const tierColumns = columnsIn(gaps);
  const countOf = (section: UpdateSection): number => {
    const own = differences.filter((change) => sectionOf(change) === section);
    return (
      namesIn(own.filter(({ isRepeated }) => !isRepeated)).length + own.filter(({ isRepeated }) => isRepeated).length
    );
  };
  const counts: readonly (readonly [number, Verbs])[] = [
    [countOf('new'), ['is new', 'are new']],
    [countOf('changed'), ['has changed', 'have changed']],
    [countOf('missing'), ['is missing', 'are missing']],
    [countOf('own'), ['has your edits', 'have your edits']],
    [countOf('problem'), ['cannot be updated', 'cannot be updated']],
    [namesIn(gaps).length, ['is not fully compared', 'are not fully compared']],
  ];
  const clauses = [
    ...counts.filter(([count]) => count > 0).map(([count, verbs], index) => countClause(count, verbs, index === 0)),
    ...(unnamedRows > 0 ? [`${formatCount(unnamedRows, 'row')} cannot be read`] : []),
    ...(tierColumns.length > 0 ? [`there are other tiers in ${formatColumns(tierColumns)}`] : []),
  ];
  const found = clauses.join(', ');
  if (unread.length === 0) return found || `The design is up to date${lacking.length > 0 ? inFigures(coverage) : ''}`;
  const verb = unread.length > 1 || unread.includes('processors') ? 'are' : 'is';
  return `${found ? `${found}, and` : 'No difference was found, but'} the ${formatList(unread)} ${verb} not compared`;
}

/** The simulation spreads the roles without an owner by their memory, so a change of the load can move any of them. */
function describeOwnerless({ cluster }: Design, differences: readonly Difference[]): readonly string[] {
  const count = cluster.groups.all.filter(({ values }) => values.owner === undefined).length;
  const changesLoad = differences.some(
    ({ kind, texts = {}, problem }) =>
      !problem && (kind !== 'changed' || ['memory', 'memory_demand', 'state'].some((key) => key in texts)),
  );
  if (count < 2 || !changesLoad) return [];
  return [
    `${formatCount(count, 'role')} have no owner, so they can start on other nodes after the update. To keep a role on its node, set its owner node.`,
  ];
}

/** A design does not say when its growth begins, so only the user knows whether an update uses up a part of it. */
function describeGrowth({ cluster }: Design, differences: readonly Difference[]): readonly string[] {
  const growth = cluster.settings?.values.growth ?? 0;
  const addsLoad = differences.some(
    ({ isPreselected, disk, texts = {} }) =>
      isPreselected &&
      (disk !== undefined || ['memory', 'memory_demand', 'processors', 'storage'].some((key) => key in texts)),
  );
  if (growth === 0 || !addsLoad) return [];
  return [
    `The design plans ${formatNumber(growth)}% growth on top of the new sizes. If these changes are part of that growth, lower it.`,
  ];
}

/** `title` names the list. */
export function presentUpdate(
  design: Design,
  list: MachineList,
  differences: readonly Difference[],
  title: string,
): UpdatePreview {
  const { rows, repeated, gaps } = matchRows(design, list);
  const { unnamedRows = 0 } = list;
  const coverage = coverageOf(design, list);
  const notSame = new Set([...differences, ...gaps].map(({ name }) => keyOf(name)));
  const same = rows.filter(({ name }) => !notSame.has(keyOf(name))).length;
  const remarks = (isLeftOut: boolean): readonly string[] =>
    list.remarks.filter(({ kind }) => (kind !== 'assumed') === isLeftOut).map(({ text }) => text);
  const onlyIfNew = machineColumnsOf(design.cluster).flatMap(({ head: { key, label } }) =>
    list.machines.some(({ ifNew }) => ifNew?.[key]) ? label : [],
  );
  return {
    headline: headlineOf(differences, gaps, unnamedRows, coverage),
    sentence: `${title}, compared with ${design.cluster.name}. ${countClause(same, ['is the same', 'are the same'], true)}${same > 0 ? inFigures(coverage) : ''}.`,
    changes: differences.map(shownChange),
    mayUndoEdits: !list.earlier && differences.some(({ isPreselected }) => isPreselected),
    same,
    notCompared: namesIn([...gaps, ...repeated]),
    // A tier is a plan, which the inventory of a real cluster does not have.
    isComplete:
      gaps.length + repeated.length + unnamedRows === 0 && coverage.unread.every((figure) => figure === 'tier'),
    gaps: [...describeGaps(gaps, unnamedRows), ...describeUnread(coverage, list)],
    notes: [
      ...describeMadeUp(design, differences),
      ...describeNewStorage(design, differences),
      ...describeOwnerless(design, differences),
      ...describeGrowth(design, differences),
      ...remarks(true),
    ],
    assumptions: [
      ...remarks(false),
      ...(onlyIfNew.length > 0
        ? [`Only used for new virtual machines, and not compared for the others: ${formatList(onlyIfNew)}.`]
        : []),
      ...(differences.some(({ kind, texts }) => kind === 'new' && texts?.['storage'])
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
  cluster: Cluster,
  { headline, sentence, changes, gaps, notes }: UpdatePreview,
  isSelected?: (change: UpdateChange) => boolean,
): Printout {
  const cellsOf = (change: UpdateChange): readonly string[] => {
    const { kind, name, setting, inDesign, inList, action, note, problem } = change;
    const box = isSelected && problem === undefined ? `[${isSelected(change) ? 'x' : ' '}] ` : '';
    const values =
      setting !== ''
        ? [setting, action ?? `${inDesign || 'none'} → ${inList || 'none'}`]
        : kind !== 'missing'
          ? [inList]
          : [];
    return problem === undefined
      ? [box + name, ...values, note]
      : [name, `${values.join(' ') || 'not in the inventory'}. ${problem}`];
  };
  const sections = {
    new: 'New',
    changed: 'Changed',
    missing: 'Not in the inventory',
    own: 'Your edits',
    problem: 'Cannot be applied',
  };
  return [
    answer(markOfRow(cluster, gravestResult(false, changes.length + gaps.length > 0)), `${headline}.`),
    sentence,
    ...Object.entries(sections).flatMap(([key, title]) => {
      const own = changes.filter((change) => change.section === key);
      return own.length > 0 ? section(`${title}:`, [table(own.map(cellsOf))]) : [];
    }),
    ...section(
      'Not compared:',
      gaps.map((gap) => `  ${gap}`),
    ),
    ...(notes.length > 0 ? ['', ...notes] : []),
  ];
}
