/** Creates the implied resources of one group from its plan. */

import { blockHeaderOf, type Place } from '../../language/declaration';
import type { Span } from '../../language/span';
import type { Block } from '../../language/tree';
import {
  isDiskResource,
  type Group,
  type Resource,
  type VirtualMachine,
  type VirtualMachineConfiguration,
} from '../elements';
import type { Dependency, Ref } from '../values';
import type { GroupPlan, ImpliedDisk, PlannedMachine } from './plan';

/**
 * Converts the declared resources with `partsOf` and inserts the implied disks after the last declared disk, or at the
 * beginning.
 */
export function inOrder<T>(
  written: readonly Resource[],
  disks: readonly T[],
  partsOf: (resource: Resource) => readonly T[],
): readonly T[] {
  const insertAt = written.findLastIndex(isDiskResource) + 1;
  return [...written.slice(0, insertAt).flatMap(partsOf), ...disks, ...written.slice(insertAt).flatMap(partsOf)];
}

/** Returns a group with its implied resources. Each configuration comes before its virtual machine. */
export function completeGroup(group: Group, plan: GroupPlan): Group {
  const { kind, name, key, values, block, declaration, guestCluster } = group;
  const planned = new Map<Resource, PlannedMachine>(plan.machines.map((one) => [one.machine, one]));
  const resources = inOrder(group.resources, plan.disks.map(diskResource), (resource) => {
    const machine = planned.get(resource);
    return machine ? withConfiguration(machine) : [resource];
  });
  return { kind, name, key, values, block, declaration, resources, guestCluster };
}

/**
 * Returns the span of an implied resource: the block of the virtual machine and the character before it. Being larger,
 * it is never the innermost element at a position, so the virtual machine is found instead.
 */
function spanAround({ block }: VirtualMachine): Span {
  return { start: block.span.start - 1, end: block.span.end };
}

/** Returns the empty block of an implied resource. */
function impliedBlock(machine: VirtualMachine, kind: string): Block {
  const { keyword, label, header } = machine.block;
  const text = { ...keyword, text: kind };
  return { kind: 'block', span: spanAround(machine), keyword: text, label, header, body: undefined, items: [] };
}

function refTo(name: string, place: Place): Ref {
  return { name, key: name.toLowerCase(), place };
}

/** Returns an expression that requires all names; undefined if there are none. */
function dependencyOn(names: readonly string[], machine: VirtualMachine): Dependency | undefined {
  const place = blockHeaderOf(machine);
  const terms = names.map((name): Dependency => ({ kind: 'resource', ref: refTo(name, place) }));
  const around = { declaration: machine.declaration, span: spanAround(machine) };
  return terms.length > 1 ? { kind: 'and', operands: terms, parenthesized: false, place: around } : terms[0];
}

function diskResource({ name, disk, machine }: ImpliedDisk): Resource {
  const { declaration, group, shortForm } = machine;
  return {
    kind: 'physical_disk',
    name,
    key: name.toLowerCase(),
    values: shortForm.disk,
    block: impliedBlock(machine, 'physical_disk'),
    declaration,
    group,
    disk: refTo(disk.name, blockHeaderOf(machine)),
    isImplied: true,
  };
}

function withConfiguration({ machine, configuration, providers }: PlannedMachine): readonly Resource[] {
  const place = blockHeaderOf(machine);
  const own = 'written' in configuration ? configuration.written.name : configuration.name;
  const depends = dependencyOn([own, ...providers], machine);
  const { kind, name, key, block, declaration, group, vhds, passthroughDisks, workloads, shortForm } = machine;
  const values = { ...machine.values, configuration: refTo(own, place), depends_on: depends };
  const completed = {
    kind,
    name,
    key,
    values,
    block,
    declaration,
    group,
    vhds,
    passthroughDisks,
    workloads,
    shortForm,
  };
  if ('written' in configuration) return [completed];
  const { path, provider } = configuration;
  const implied: VirtualMachineConfiguration = {
    kind: 'virtual_machine_configuration',
    name: own,
    key: own.toLowerCase(),
    values: {
      ...shortForm.configuration,
      path: path === undefined ? undefined : { text: path, place },
      depends_on: provider === undefined ? undefined : dependencyOn([provider], machine),
    },
    block: impliedBlock(machine, 'virtual_machine_configuration'),
    declaration,
    group,
    isImplied: true,
  };
  return [implied, completed];
}
