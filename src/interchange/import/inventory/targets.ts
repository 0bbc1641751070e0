/** Keeps the tiers and applications of an inventory, from the columns that the user has chosen. */
import { durationUnits } from '../../../language/schema/units';
import { distinct, groupBy } from '../../../util/arrays';
import { columnKey, errorValue } from '../../../util/spreadsheet';
import { formatSome } from '../../../util/text';
import { plainText, writeDraftName, type Draft } from '../draft';
import { ImportError, type ImportReport } from '../remark';
import { columnKeys } from './columns';
import type { InventoryMachine } from './elements';
import type { InventorySheet } from './sheets';

/** The titles of the columns. An empty one stands for none. */
export interface TargetColumns {
  readonly tier?: string | undefined;
  readonly application?: string | undefined;
  /** Takes a column with a usual title where none is named. */
  readonly preselects?: boolean;
}

export const usualTargetTitles = {
  tier: 'Tier, Recovery Tier, Service Tier, DR Tier',
  application: 'Application, Applications, Application Name, App, Anwendung',
} as const;

/** Returns the title of the column that is read for a field; empty for none. */
export function targetColumn(
  titles: readonly string[],
  wanted: TargetColumns,
  field: keyof typeof usualTargetTitles,
): string {
  const usual = wanted.preselects ? columnKeys(usualTargetTitles[field]) : [];
  return wanted[field] ?? usual.flatMap((key) => titles.filter((title) => columnKey(title) === key))[0] ?? '';
}

/** Returns the titles of the columns in lists of virtual machines. */
export function machineColumnTitles(sheets: readonly InventorySheet[]): readonly string[] {
  return distinct(
    sheets
      .filter(({ kind }) => kind === 'machines')
      .flatMap(({ headers }) => headers.flatMap(({ title }) => plainText(title) || [])),
  );
}

/** Assigns the named columns to their fields. Throws `ImportError` if no list has one. */
export function withTargetColumns(sheets: readonly InventorySheet[], wanted: TargetColumns): readonly InventorySheet[] {
  const titles = machineColumnTitles(sheets);
  return (['tier', 'application'] as const).reduce((all, field) => {
    const name = targetColumn(titles, wanted, field);
    if (name === '') return all;
    const isWanted = (title: string): boolean => plainText(title).toLowerCase() === plainText(name).toLowerCase();
    if (!titles.some(isWanted))
      throw new ImportError(
        `No table of virtual machines has a column "${plainText(name)}".${titles.length > 0 ? ` The columns are ${formatSome(titles, 20)}.` : ''}`,
      );
    return all.map((sheet) => {
      const columns = sheet.kind === 'machines' ? sheet.headers.filter(({ title }) => isWanted(title)) : [];
      return columns.length === 0 ? sheet : { ...sheet, columns: new Map([...sheet.columns, [field, columns]]) };
    });
  }, sheets);
}

/** Returns the name in a cell; none for a sign that there is none. */
export function nameIn(text = ''): readonly string[] {
  const name = plainText(text);
  return /^(?:[-–?]*|n\/a|none)$/i.test(name) || errorValue.test(name) ? [] : [name];
}

/** Returns what the names in a list and in a design are matched by. */
export const keyOf = (name: string): string => name.trim().toLowerCase();

/** What a cluster offers without anything else. A target for disasters would demand backups or a second site. */
export const assumedTargets = { rto: 4 * durationUnits.h, rpo: { written: '0s' } };

/** Usual words in the names of tiers, the strictest first. Other names count as `normal`. */
const tierWords = [
  /diamond|platin|mission/i,
  /gold|(?<!mission.?)critical|kritisch/i,
  /\bhigh|hoch|important/i,
  /sil[vb]er|medium|mittel/i,
  /normal/i,
  /bronze|\blow|niedrig|(?:non|not|un).?[ck]riti/i,
  /\b(?:test|dev)/i,
];

/** An inventory has no targets, so only the names say which tier is stricter: Gold before Silver, 1 before 2, A before B. */
function strictestFirst(left: string, right: string): number {
  const rank = (name: string): number => {
    const index = tierWords.findLastIndex((words) => words.test(name));
    return index < 0 ? rank('normal') : index;
  };
  const numberIn = (name: string): number => Number(/\d+/.exec(name)?.[0]);
  return (
    numberIn(left) - numberIn(right) || rank(left) - rank(right) || (left.toLowerCase() < right.toLowerCase() ? -1 : 1)
  );
}

/** Returns the tiers and applications, and then the roles with their tiers. `groups` has one role for each virtual machine. */
export function withTargets(
  machines: readonly InventoryMachine[],
  groups: readonly Draft[],
  report: ImportReport,
): readonly Draft[] {
  const tiers = groupBy(
    machines.flatMap(({ tier }) => nameIn(tier)),
    (name) => name.toLowerCase(),
  );
  const ordered = [...tiers.values()].map(([name]) => name).sort(strictestFirst);
  const tierAt = (index: number): string | undefined =>
    tiers.get(plainText(machines[index]?.tier ?? '').toLowerCase())?.[0];
  const tierBlocks = ordered.map((label, index): Draft => {
    report.collect(
      'missing',
      label,
      (names) => `The input has no recovery targets for ${names}. Those in the design are made up: enter your own.`,
    );
    // Stricter tiers get a part of the time of the last one.
    const hours = Math.ceil(((assumedTargets.rto / durationUnits.h) * (index + 1)) / ordered.length);
    return {
      keyword: 'tier',
      label,
      values: { ...assumedTargets, rto: hours * durationUnits.h },
      assumed: Object.keys(assumedTargets),
    };
  });
  const members = machines.flatMap(({ application = '', state }, index) => {
    const [applications, machine = ''] = [application.split(/[,;\n]/).flatMap(nameIn), groups[index]?.label];
    if (state === 'running') return applications.map((name) => ({ name, machine, tier: tierAt(index) }));
    if (applications.length > 0)
      report.collect('left_out', machine, (names) => `Not in an application, because they are off or saved: ${names}.`);
    return [];
  });
  const applications = [...groupBy(members, ({ name }) => name.toLowerCase()).values()].map((own): Draft => {
    const [{ name: label }] = own;
    report.collect(
      'assumed',
      label,
      (names) =>
        `Each application needs all its virtual machines: ${names}. Join those that replace each other with "or".`,
    );
    const tier = ordered.find((name) => own.some((member) => member.tier === name));
    if (tier !== undefined)
      report.collect(
        'assumed',
        label,
        (names) =>
          `Each application has the strictest tier of its virtual machines, going by the names of the tiers: ${names}.`,
      );
    return {
      keyword: 'application',
      label,
      values: { needs: { written: distinct(own.map(({ machine }) => writeDraftName(machine))).join(' and ') }, tier },
      assumed: tier === undefined ? [] : ['tier'],
    };
  });
  const roles = groups.map((group, index) => {
    const tier = tierAt(index);
    return tier === undefined ? group : { ...group, values: { ...group.values, tier } };
  });
  return [...tierBlocks, ...applications, ...roles];
}
