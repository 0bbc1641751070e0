/** Plans the edits that make a virtual machine highly available, like the High Availability Wizard of Windows. */

import type { Edit } from '../../language/declaration';
import { endOfLine, type Span } from '../../language/span';
import { standardText } from '../../language/spelling/edits';
import { writeName, writeString } from '../../language/tokens';
import type { Attribute } from '../../language/tree';
import { suggestRoleSetting } from '../../model/bind/suggestions';
import type { Disk, VirtualMachine } from '../../model/elements';
import { disksNeeded } from '../../model/implied/needs';
import { plainMarkdown as plain } from '../../model/markdown';
import { formatList } from '../../util/text';
import { endWithComments, insertAtEnd, leadingLines, removeBlock } from '../edits/groups';
import { addDiskResources, configurationBlock, nameConfiguration } from '../edits/resources';
import {
  containsComment,
  deeperIndentation,
  editedText,
  indentationOf,
  innerIndentation,
  insertion,
  isBlank,
  leadingComments,
  lineBreakOf,
  removal,
  removeStatement,
  lineStartAt,
} from '../edits/text';
import type { Checked } from '../facts/types';
import { diskResourceKeyword } from '../queries/disks';
import { groupContentsOf, plannedPartsOf, type MachineParts } from './parts';
import { validatePlan, targetGroupOf, type PlanCheck, type TargetGroup } from './validate';

/** The steps that make a virtual machine highly available, as in the High Availability Wizard of Windows. */
export interface HighAvailabilityChange {
  /** The selected machine. */
  readonly machine: VirtualMachine;
  /** Undefined if its disks are in several groups. */
  readonly target: TargetGroup | undefined;
  /** Disks of Available Storage that become resources of the group. */
  readonly disks: readonly Disk[];
  /** The selected machine, then those that are added because they share a disk with it. */
  readonly parts: readonly MachineParts[];
  readonly checks: readonly PlanCheck[];
  /** Changes to the design. Empty if there is an error. */
  readonly edits: readonly Edit[];
}

/** Plans how a virtual machine outside any group becomes highly available. Nothing is changed. */
export function planHighAvailability(design: Checked, machine: VirtualMachine): HighAvailabilityChange {
  const contents = groupContentsOf(design, machine);
  const target = targetGroupOf(design, machine, contents);
  const parts = contents.machines.map((one) => plannedPartsOf(design, one, contents));
  const checks = validatePlan(design, machine, { ...contents, target, parts });
  const isPossible = target !== undefined && checks.every(({ severity }) => severity !== 'error');
  return {
    machine,
    target,
    disks: contents.disks,
    parts,
    checks,
    edits: isPossible ? buildEdits(design, target, contents.disks, parts) : [],
  };
}

/** Attributes that are only allowed outside groups. */
const standaloneOnly: ReadonlySet<string> = new Set(['host', 'configuration_path']);

/**
 * Returns the edits that move the virtual machines into their group, with the disks and configurations they need. All
 * comments are kept.
 */
function buildEdits(
  design: Checked,
  target: TargetGroup,
  disks: readonly Disk[],
  parts: readonly MachineParts[],
): readonly Edit[] {
  return target.kind === 'existing' ? joinGroup(design, target, disks, parts) : newGroup(design, target, disks, parts);
}

function joinGroup(
  { cluster, documents }: Checked,
  { group }: Extract<TargetGroup, { kind: 'existing' }>,
  disks: readonly Disk[],
  parts: readonly MachineParts[],
): readonly Edit[] {
  const indentation = innerIndentation(group);
  const lines = parts.flatMap((one) => [
    ...configurationLines(one, indentation),
    ...leadingLines(documents, one.machine).map((line) => indentation + line),
    ...machineLines(one, indentation, []),
  ]);
  return [
    ...(disks.length > 0 ? [addDiskResources(cluster, group, disks)] : []),
    insertAtEnd(group, lines),
    ...parts.flatMap(({ machine }) => removeBlock(documents, machine)),
  ];
}

/** Inserts the group in place of the selected virtual machine. Comments above the virtual machine stay above the group. */
function newGroup(
  design: Checked,
  { name, owner }: Extract<TargetGroup, { kind: 'new' }>,
  disks: readonly Disk[],
  parts: readonly MachineParts[],
): readonly Edit[] {
  const [chosen, ...others] = parts;
  if (!chosen) return [];
  const { block, declaration } = chosen.machine;
  const isAlone = others.length === 0;
  const base = startsLine(chosen.machine) ? indentationOf(declaration.text, block.span.start) : '';
  const indentation = deeperIndentation(base);
  const comments = (machine: VirtualMachine): readonly string[] =>
    isAlone ? [] : leadingLines(design.documents, machine);
  const settings = roleSettingsIn(chosen.machine);
  if (owner) settings.delete('owner');
  const machines = parts.map(({ machine }) => machine);
  const implied = new Set(
    machines.every(fitsShortForm) ? machines.flatMap((machine) => disksNeeded(design.cluster, machine)) : [],
  );
  const lines = [
    `group ${writeName(name)} {`,
    ...(owner ? [`${indentation}owner = ${writeName(owner.name)}`] : []),
    ...[...settings].map(
      ([setting, item]) =>
        indentation + setting + standardText(declaration, { start: item.name.span.end, end: item.span.end }),
    ),
    ...(disks.every((disk) => implied.has(disk)) ? [] : disks).map(
      (disk) => `${indentation}${diskResourceKeyword(design.cluster, disk)} ${writeName(disk.name)}`,
    ),
    ...parts.flatMap((one) => [
      ...configurationLines(one, indentation),
      ...comments(one.machine).map((line) => indentation + line),
      ...machineLines(one, indentation, [...settings.values()], base),
    ]),
    `${base}}`,
  ];
  const span = { start: block.span.start, end: endWithComments(chosen.machine) };
  const leading = isAlone ? undefined : leadingComments(design.documents, declaration, block);
  return [
    ...(leading ? [removal(leading.declaration, leading.span)] : []),
    { place: { declaration, span }, newText: lines.join(lineBreakOf(declaration)) },
    ...others.flatMap(({ machine }) => removeBlock(design.documents, machine)),
  ];
}

/** Returns the attributes of a virtual machine that only a group has, such as `priority`, by their names there. */
function roleSettingsIn({ block, declaration }: VirtualMachine): Map<string, Attribute> {
  const settings = new Map<string, Attribute>();
  for (const item of block.items) {
    if (item.kind !== 'attribute' || containsComment(declaration, item.span)) continue;
    const name = suggestRoleSetting(item.name.text);
    if (name !== undefined && !settings.has(name)) settings.set(name, item);
  }
  return settings;
}

function startsLine({ block, declaration: { text } }: VirtualMachine): boolean {
  return isBlank(text, { start: lineStartAt(text, block.span.start), end: block.span.start });
}

/** The short form implies the configuration resource, next to the first virtual hard disk, and all dependencies. */
function fitsShortForm({ values }: VirtualMachine): boolean {
  return !values.configuration && !values.depends_on && !values.configuration_path;
}

function configurationLines({ machine, configuration }: MachineParts, indentation: string): readonly string[] {
  if (configuration?.path === undefined || fitsShortForm(machine)) return [];
  const { name, path, provider } = configuration;
  return configurationBlock(name, path, provider)
    .split('\n')
    .map((line) => indentation + line);
}

/**
 * Returns the block of a virtual machine for its group, including comments after it. `moved`: attributes that the group
 * gets. `base` is its current indentation.
 */
function machineLines(
  { machine, configuration, providers, paths }: MachineParts,
  indentation: string,
  moved: readonly Attribute[],
  base = indentationOf(machine.declaration.text, machine.block.span.start),
): readonly string[] {
  const { declaration, block } = machine;
  const removed = block.items.filter(
    (item) => item.kind === 'attribute' && (standaloneOnly.has(item.name.text) || moved.includes(item)),
  );
  const kept = { ...machine, block: { ...block, items: block.items.filter((item) => !removed.includes(item)) } };
  const changes = [
    ...removed.map((item) => removeStatement(declaration, item.span)),
    ...(configuration && !fitsShortForm(machine) ? nameConfiguration(kept, configuration.name, providers) : []),
    ...paths.map(({ old, managed }): Edit => ({ place: old.place, newText: writeString(managed) })),
  ];
  const span = { start: block.span.start, end: endWithComments(machine) };
  return [indentation + indentedText(machine, span, changes, indentation.slice(base.length))];
}

/**
 * Returns the text of a span after the edits, with all lines except the first indented by `by`. Lines inside a comment
 * stay unchanged.
 */
function indentedText({ declaration }: VirtualMachine, span: Span, changes: readonly Edit[], by: string): string {
  const { text, comments, lineStarts } = declaration;
  const moved = changes.map((edit) => ({ ...edit, newText: edit.newText.replaceAll('\n', `\n${by}`) }));
  const isInside = (offset: number, { start, end }: Span): boolean => start < offset && offset < end;
  const isRemoved = (offset: number): boolean =>
    changes.some(({ place }) => place.span.start <= offset && offset < place.span.end);
  const starts = lineStarts
    .filter((start) => span.start < start && start < span.end)
    .filter((start) => !isBlank(text, { start, end: endOfLine(text, start) }))
    .filter((start) => !isRemoved(start) && !comments.some((comment) => isInside(start, comment.span)));
  return editedText(declaration, span, [...moved, ...starts.map((start) => insertion(declaration, start, by))]);
}

/** Describes the changes as short phrases, for the confirmation and for the notification afterwards. */
export function summarizeHighAvailability(plan: HighAvailabilityChange): readonly string[] {
  const { target, disks, parts, edits } = plan;
  if (!target || edits.length === 0) return [];
  const group =
    target.kind === 'existing'
      ? `Role ${target.name}, which already has the disks`
      : `New role ${target.name}${target.owner ? `, owned by ${target.owner.name}` : ''}`;
  const host = plan.machine.values.host?.name ?? `the node of ${plan.machine.name}`;
  return [
    group,
    ...disks.map(({ name }) => `Disk ${name}, from Available Storage, which must be online on ${host}`),
    ...parts.flatMap(({ machine, shared, configuration, providers, paths }) => [
      ...(configuration?.path === undefined
        ? []
        : [
            `Configuration resource ${configuration.name}, with the file ${configuration.path}${configuration.provider === undefined ? '' : `, which depends on ${configuration.provider}`}`,
          ]),
      `Virtual machine ${machine.name}, which depends on ${formatList([...(configuration ? [configuration.name] : []), ...providers])}`,
      ...(shared ? [`${machine.name}, because it shares disk ${shared.name}`] : []),
      ...paths.map(
        ({ old, managed }) => `Path ${old.text} of ${machine.name} as ${managed}, which is valid on every node`,
      ),
    ]),
  ];
}

/** Creates the report as a Markdown document: what was checked, and the new configuration. Names and paths appear as in the file. */
export function highAvailabilityReport(plan: HighAvailabilityChange): string {
  const { machine, checks, edits } = plan;
  const errors = checks.filter(({ severity }) => severity === 'error');
  const warnings = checks.filter(({ severity }) => severity === 'warning');
  const outcome = edits.length > 0 ? '' : 'Nothing was changed. Fix the problems below first.\n\n';
  return [
    `# Make ${plain(machine.name)} highly available\n\n${outcome}`,
    section('Problems', errors.map(sentenceOf), edits.length > 0 ? 'Nothing.' : undefined),
    section('Warnings', warnings.map(sentenceOf), 'None.'),
    section('New configuration', summarizeHighAvailability(plan), 'Nothing.'),
    edits.length > 0
      ? `The virtual machine is in ${plain(writeName(plan.target?.name ?? ''))}. To test it, move the role to every node once.\n`
      : '',
  ].join('');
}

function sentenceOf({ message }: PlanCheck): string {
  return message;
}

function section(title: string, lines: readonly string[], none: string | undefined): string {
  const list = lines.length > 0 ? lines.map((line) => `- ${plain(line)}\n`).join('') : `${none ?? 'Nothing.'}\n`;
  return `## ${title}\n\n${list}\n`;
}
