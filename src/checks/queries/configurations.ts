/** Queries about which configuration resource belongs to which virtual machine. */

import {
  isConfiguration,
  isDiskResource,
  isVirtualMachine,
  type Group,
  type Resource,
  type VirtualMachine,
  type VirtualMachineConfiguration,
} from '../../model/elements';
import { disksAbove } from '../../model/paths';
import { nearest } from '../../util/text';
import type { Checked } from '../facts/types';
import { dependencyRequires, dependencyTermsOf } from './dependencies';
import { filesOfResource } from './files';

/** Returns the configurations of a group that no virtual machine uses. */
export function freeConfigurations({ facts }: Checked, group: Group): readonly VirtualMachineConfiguration[] {
  return group.resources.filter(isConfiguration).filter((one) => facts.configurationUsers(one.key).length === 0);
}

/**
 * Returns the unused configuration that most likely belongs to a virtual machine: the one it depends on, the one with
 * its name, or the only one.
 */
export function unclaimedConfiguration(
  design: Checked,
  group: Group,
  machine: VirtualMachine,
): VirtualMachineConfiguration | undefined {
  const free = freeConfigurations(design, group);
  const alone = group.resources.filter(isVirtualMachine).length === 1 ? free[0] : undefined;
  return (
    free.find((one) => dependencyRequires(machine.values.depends_on, one.key)) ??
    free.find((one) => one.key.includes(machine.key)) ??
    alone
  );
}

/**
 * Returns the unused configurations of a group, except those that are likely to belong to a virtual machine without a
 * valid configuration.
 */
export function orphanConfigurations(design: Checked, group: Group): readonly VirtualMachineConfiguration[] {
  const free = freeConfigurations(design, group);
  if (free.length === 0) return [];
  const meant = new Set(
    group.resources.filter(isVirtualMachine).flatMap((machine) => likelyConfiguration(design, group, machine) ?? []),
  );
  return free.filter((one) => !meant.has(one));
}

/** Returns the configuration that a virtual machine without a valid one is likely to need. */
function likelyConfiguration(
  design: Checked,
  group: Group,
  machine: VirtualMachine,
): VirtualMachineConfiguration | undefined {
  const ref = machine.values.configuration;
  const named = ref && design.cluster.resources.get(ref.key);
  if (named && isConfiguration(named)) return undefined;
  const free = freeConfigurations(design, group);
  const name =
    ref && !named
      ? nearest(
          ref.name,
          free.map((one) => one.name),
        )
      : undefined;
  return free.find((one) => one.name === name) ?? unclaimedConfiguration(design, group, machine);
}

/**
 * Returns the resources that can move to a new group together with a virtual machine: its configuration, and disks that
 * nothing else in the group needs. Undefined if it shares something with the rest of the group.
 */
export function ownResources(design: Checked, group: Group, machine: VirtualMachine): readonly Resource[] | undefined {
  const { configuration } = machine.values;
  const used = (resource: Resource): ReadonlySet<string> => keysUsedBy(design, resource);
  const parts = group.resources.filter((one) => one === machine || one.key === configuration?.key);
  const needed = new Set(parts.flatMap((one) => [...used(one)]));
  const own = group.resources.filter((one) => parts.includes(one) || (isDiskResource(one) && needed.has(one.disk.key)));
  const others = group.resources.filter((one) => !own.includes(one));
  const isOwn = (key: string): boolean => own.some((one) => one.key === key);
  const isShared = others.some((one) => [...used(one)].some(isOwn));
  const isBound = own.some((one) => [...used(one)].some((key) => others.some((other) => other.key === key)));
  return isShared || isBound || !parts.some(isConfiguration) ? undefined : own;
}

/** Returns the keys of the dependencies of a resource, of the disks on the paths of its files, and of its pass-through disks. */
function keysUsedBy(design: Checked, resource: Resource): ReadonlySet<string> {
  const files = filesOfResource(design, resource).flatMap(({ resolution }) =>
    resolution.kind === 'volume'
      ? [resolution.disk, ...disksAbove(design.cluster, resolution)].map(({ key }) => key)
      : [],
  );
  const handed = isVirtualMachine(resource) ? resource.passthroughDisks.map(({ disk }) => disk.key) : [];
  return new Set([...dependencyTermsOf(resource.values.depends_on).map(({ key }) => key), ...files, ...handed]);
}
