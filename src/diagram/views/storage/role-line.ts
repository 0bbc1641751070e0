/** The wrapped line below a row of the Storage view. It names the roles that the cells do not, each after its node. */

import { groupBy } from '../../../util/arrays';
import { mergeAlike, single, type MergedEntry } from '../../filter/merge';
import { flow, markBlock, row as sideBySide, type LayoutBlock } from '../../layout/blocks';
import { detailStyle, lineHeight } from '../../layout/card';
import { label } from '../../paint/marks';
import { textWidth, wrapText } from '../../paint/text';
import { withoutPrefix } from '../abbreviation';
import { isRoleAffected, type Role } from '../roles';
import { cellEntriesOf } from './cells';
import type { Matrix, StorageRow } from './matrix';
import { nameInLine, signsKeyOf } from './role-labels';
import { maxNamedInRow, nameGap } from './row-form';

type Entry = MergedEntry<Role>;

/** A run names up to this many roles of a row, although the picture then does not fit. */
const maxNamedInRun = 12;

/** Returns the roles of a row that are named without being unfolded. */
function namedRoles({ disks, users }: StorageRow, { input, form }: Matrix): ReadonlySet<Role> {
  const isSelected = disks.some((disk) => input.ownership.isPinned(disk));
  if (form.namesAllRows || (isSelected && users.length <= maxNamedInRow)) return new Set(users);
  const choices = input.source.run ? [users, users.filter(isRoleAffected)] : [];
  const inRun = choices.find(({ length }) => length <= maxNamedInRun) ?? [];
  return new Set([...inRun, ...users.filter(({ id }) => input.pinned.has(id))]);
}

function entriesOf(row: StorageRow, matrix: Matrix): readonly Entry[] {
  const { input, columns, form } = matrix;
  const named = form.content === 'squares' ? namedRoles(row, matrix) : new Set();
  const nodes = new Set<string | undefined>(columns ? input.cluster.nodes.all.map(({ name }) => name) : []);
  const entries: Entry[] = [];
  const withoutCell: Role[] = [];
  for (const role of row.users) {
    if (named.size > 0 && named.has(role)) entries.push(single(role));
    else if (!columns || !nodes.has(role.node)) withoutCell.push(role);
  }
  const keyOf = (role: Role): string => signsKeyOf(role, input);
  const merged = mergeAlike(withoutCell, input, { scope: `roles:${row.id}`, over: 0, keyOf });
  const hasUnfolded = columns && form.content === 'squares' && input.unfolded.size > 0;
  const unfolded = hasUnfolded ? [...groupBy(row.users, ({ node }) => node)].filter(([node]) => nodes.has(node)) : [];
  const fromCells = unfolded.flatMap(([node = '', roles]) => cellEntriesOf(row, node, roles, input).unfolded);
  return [...entries, ...merged, ...fromCells.filter(({ toggle, members }) => toggle ?? !named.has(members[0]))];
}

/** Real text is narrower than its estimate. The heading keeps to the right, near the names that it belongs to. */
function headingBlock(text: string, maxWidth: number): LayoutBlock {
  const style = { ...detailStyle, bold: true };
  const lines = wrapText(text, maxWidth, style);
  const width = Math.min(maxWidth, Math.ceil(textWidth(text, style)));
  return markBlock(width, lines.length * lineHeight, (x, y) =>
    lines.map((line, index) => label(line, x + width, y + 11 + index * lineHeight, { bold: true, anchor: 'end' })),
  );
}

/** Returns the names of one node. They stay on one line if they fit, and no line ends with a heading. */
function namesAfter(heading: string, entries: readonly Entry[], row: StorageRow, width: number, matrix: Matrix) {
  const title = headingBlock(heading, width);
  const [first, ...others] = entries.map((entry, index) =>
    nameInLine(entry, row, index < entries.length - 1 ? ',' : '', width, matrix),
  );
  if (!first) return [];
  const joined = sideBySide([title, first], nameGap / 2);
  const whole = sideBySide([joined, ...others], nameGap);
  if (whole.width <= width) return [whole];
  return joined.width <= width ? [joined, ...others] : [title, first, ...others];
}

export function roleLine(row: StorageRow, width: number, matrix: Matrix): LayoutBlock {
  const entries = entriesOf(row, matrix);
  const isOnOneNode = ({ members }: Entry): boolean => members.every(({ node }) => node === members[0].node);
  const spread = entries.filter((entry) => !isOnOneNode(entry));
  const byNode = groupBy(entries.filter(isOnOneNode), ({ members }) => members[0].node);
  // The roles of a guest cluster run on virtual machines.
  const nodes = new Set([...matrix.input.cluster.nodes.all.map(({ name }) => name), ...byNode.keys()]);
  const named = [...nodes].flatMap((node) => {
    const own = byNode.get(node);
    const heading = node === undefined ? 'On no node' : withoutPrefix(node, matrix.input.omittedPrefix);
    return own ? namesAfter(`${heading}:`, own, row, width, matrix) : [];
  });
  return flow([...spread.map((entry) => nameInLine(entry, row, '', width, matrix)), ...named], width, nameGap, 0);
}
