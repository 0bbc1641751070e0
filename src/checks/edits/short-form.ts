/** Edits that convert virtual machines to and from the short form. */

import type { Edit } from '../../language/declaration';
import type { Document } from '../../language/document';
import { endOfLine } from '../../language/span';
import type { Cluster, Collection } from '../../model/cluster';
import {
  isConfiguration,
  isDiskResource,
  isVirtualMachine,
  type Group,
  type Resource,
  type VirtualMachine,
} from '../../model/elements';
import { inOrder } from '../../model/implied/group';
import { disksNeeded, type WrittenDesign } from '../../model/implied/needs';
import { planGroup, type PlannedMachine } from '../../model/implied/plan';
import type { Dependency } from '../../model/values';
import { dependencyTermsOf } from '../queries/dependencies';
import { writeTerm } from './dependency';
import { endWithComments, removeBlock } from './groups';
import { addDiskResources, configurationBlock } from './resources';
import {
  attributeIn,
  attributeText,
  commentsIn,
  insertStatements,
  isBlank,
  leadingComments,
  removeStatement,
  lineStartAt,
} from './text';

/**
 * Removes the resources and attributes that the short form of the virtual machines in a group implies. A resource is
 * kept if it differs from the implied one or has a comment. Undefined if the meaning of the group would change.
 */
export function useShortForm(
  cluster: Cluster,
  documents: readonly Document[],
  group: Group,
  machines: readonly VirtualMachine[],
): readonly Edit[] | undefined {
  if (machines.length === 0) return undefined;
  const isBare = (resource: Resource, attributes: readonly string[]): boolean =>
    resource.isImplied !== true &&
    resource.block.items.every((item) => item.kind === 'attribute' && attributes.includes(item.name.text)) &&
    !hasComment(documents, resource);
  const configurations = group.resources
    .filter(isConfiguration)
    .filter(({ key }) => machines.some(({ values }) => values.configuration?.key === key))
    .filter((one) => isBare(one, ['path', 'depends_on']));
  const disks = group.resources.filter((one) => one.kind === 'physical_disk' && isBare(one, []));
  const removed = [[...configurations, ...disks], configurations, []].find((one) =>
    isSame(cluster, group, machines, new Set(one)),
  );
  return (
    removed && [
      ...removed.flatMap((resource) => removeResource(documents, resource)),
      ...machines.flatMap(({ block, declaration }) =>
        ['configuration', 'depends_on'].flatMap((name) => {
          const written = attributeIn(block, name);
          return written ? [removeStatement(declaration, written.span)] : [];
        }),
      ),
    ]
  );
}

/** Checks whether there is a comment inside, above or after the block of a resource. */
function hasComment(documents: readonly Document[], resource: Resource): boolean {
  const { declaration, block } = resource;
  const end = endWithComments(resource);
  return (
    commentsIn(declaration, { start: block.span.start, end }).length > 0 ||
    leadingComments(documents, declaration, block) !== undefined
  );
}

function removeResource(documents: readonly Document[], resource: Resource): readonly Edit[] {
  const { declaration, block } = resource;
  const { text } = declaration;
  const line = { start: lineStartAt(text, block.span.start), end: endOfLine(text, block.span.end) };
  const isAlone =
    isBlank(text, { start: line.start, end: block.span.start }) &&
    isBlank(text, { start: block.span.end, end: line.end });
  return isAlone ? removeBlock(documents, resource) : [removeStatement(declaration, block.span)];
}

/**
 * Checks whether the group would have the same resources and dependencies if its machines used the short form and
 * `removed` were deleted.
 */
function isSame(
  cluster: Cluster,
  group: Group,
  machines: readonly VirtualMachine[],
  removed: ReadonlySet<Resource>,
): boolean {
  const isWritten = (one: Resource): boolean => one.isImplied !== true && !removed.has(one);
  const written: WrittenDesign = {
    ...cluster,
    resources: only(cluster.resources, isWritten),
    diskResources: only(cluster.diskResources, isWritten),
  };
  const implied = group.resources.filter(isDiskResource).filter((one) => !isWritten(one));
  if ([...removed].some((one) => isDiskResource(one) && isNeededElsewhere(cluster, written, group, one.disk.key)))
    return false;
  const short = new Map(machines.map((machine) => [machine, inShortForm(machine)]));
  const resources = group.resources
    .filter(isWritten)
    .map((one) => (isVirtualMachine(one) ? (short.get(one) ?? one) : one));
  const all = resources.filter(isVirtualMachine).filter((one) => one.shortForm ?? [...short.values()].includes(one));
  const others = cluster.virtualMachines.all.filter((one) => !machines.includes(one));
  const claims = {
    disks: new Map(implied.map(({ disk }) => [disk.key, group.key])),
    isConfiguration: (key: string) => others.some(({ values }) => values.configuration?.key === key),
  };
  const plan = planGroup(written, claims, { ...group, resources }, all);
  const planned = new Map<Resource, PlannedMachine<VirtualMachine>>(plan.machines.map((one) => [one.machine, one]));
  const names = inOrder(
    resources,
    plan.disks.map(({ name }) => name),
    (one) => {
      const configuration = planned.get(one)?.configuration;
      return configuration && 'name' in configuration ? [configuration.name, one.name] : [one.name];
    },
  );
  return (
    names.join('\n') === group.resources.map(({ name }) => name).join('\n') &&
    plan.machines.every((one) => isPlanned(group, one))
  );
}

function inShortForm(machine: VirtualMachine): VirtualMachine {
  return { ...machine, values: { ...machine.values, configuration: undefined, depends_on: undefined } };
}

function only<T>(collection: Collection<T>, isIncluded: (one: T) => boolean): Pick<Collection<T>, 'get'> {
  return {
    get: (key) => {
      const found = collection.get(key);
      return found && isIncluded(found) ? found : undefined;
    },
  };
}

/**
 * Checks whether a virtual machine of another group has a file on the disk. The implied resource could then be in that
 * group.
 */
function isNeededElsewhere(
  { virtualMachines }: Cluster,
  written: WrittenDesign,
  { key }: Group,
  disk: string,
): boolean {
  return virtualMachines.all.some(
    (one) => one.shortForm && one.group !== key && disksNeeded(written, one).some((needed) => needed.key === disk),
  );
}

/** Checks whether a virtual machine and its configuration are the same as in the short form. */
function isPlanned(group: Group, { machine, configuration, providers }: PlannedMachine<VirtualMachine>): boolean {
  const now = group.resources.filter(isVirtualMachine).find(({ key }) => key === machine.key);
  const own = group.resources.filter(isConfiguration).find(({ key }) => key === now?.values.configuration?.key);
  if (!now || !own) return false;
  if ('written' in configuration) {
    return configuration.written === own && needsAll(now.values.depends_on, [own.name, ...providers]);
  }
  const { name, path, provider } = configuration;
  return (
    own.name === name &&
    own.values.path?.text.toLowerCase() === path?.toLowerCase() &&
    needsAll(own.values.depends_on, provider === undefined ? [] : [provider]) &&
    needsAll(now.values.depends_on, [name, ...providers])
  );
}

/** Checks whether an expression requires exactly these resources, each once. */
function needsAll(expression: Dependency | undefined, names: readonly string[]): boolean {
  const isPlain =
    expression?.kind !== 'or' &&
    (expression?.kind !== 'and' || expression.operands.every(({ kind }) => kind === 'resource'));
  const keys = dependencyTermsOf(expression).map(({ key }) => key);
  const wanted = new Set(names.map((name) => name.toLowerCase()));
  return isPlain && keys.length === wanted.size && keys.every((key) => wanted.has(key));
}

/**
 * Writes out what the short form of the virtual machines in a group implies: configurations, dependencies, and all
 * implied disks of the group, so that these keep their order. Undefined if this is not possible: a configuration needs
 * a path, and a disk resource the name of its disk. `links` are written in place of the implied values.
 */
export function expandShortForm(
  cluster: Cluster,
  group: Group,
  machines: readonly VirtualMachine[],
  links: MachineLinks = {},
): readonly Edit[] | undefined {
  const implied = group.resources.filter(({ isImplied }) => isImplied === true);
  const resources = implied.filter(isDiskResource);
  const disks = resources.flatMap(({ key, disk }) => (key === disk.key ? (cluster.disks.get(key) ?? []) : []));
  const own = machines.map((machine) => {
    const configuration = implied.filter(isConfiguration).find(({ key }) => key === machine.values.configuration?.key);
    return { machine, configuration };
  });
  const canBeWritten = own.every(({ configuration }) => !configuration || configuration.values.path !== undefined);
  if (machines.length === 0 || !canBeWritten || disks.length < resources.length) return undefined;
  return [
    ...(disks.length > 0 ? [addDiskResources(cluster, group, disks)] : []),
    ...own.flatMap(({ machine, configuration }) => {
      const { items } = group.block;
      const block = configuration && [
        configurationBlock(
          configuration.name,
          configuration.values.path?.text ?? '',
          dependencyTermsOf(configuration.values.depends_on)[0]?.name,
        ),
      ];
      return [
        ...(block ? [insertStatements(group, block, items[items.indexOf(machine.block) - 1])] : []),
        writeLinks(machine, links),
      ];
    }),
  ];
}

type MachineLinks = Readonly<Partial<Record<'configuration' | 'depends_on', string>>>;

function writeLinks(machine: VirtualMachine, links: MachineLinks): Edit {
  const { configuration, depends_on: dependency } = machine.values;
  const above = machine.block.items.findLast((item) => item.kind === 'attribute');
  const terms = dependencyTermsOf(dependency).map(({ name }) => writeTerm(name));
  const statements = [
    attributeText(machine, 'configuration', links.configuration ?? writeTerm(configuration?.name ?? ''), above),
    attributeText(machine, 'depends_on', links.depends_on ?? terms.join(' and '), above),
  ];
  return insertStatements(machine, statements, above);
}
