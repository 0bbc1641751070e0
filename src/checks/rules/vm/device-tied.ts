/** The rule `vm/device-tied`, explained in docs/rules/vm/device-tied.md. */

import { findingSubject } from '../../../language/declaration';
import { isAtLeast } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import { isVirtualMachine, type Group, type VirtualMachine } from '../../../model/elements';
import { possibleOwners } from '../../../model/owners';
import { devicesOf, firstWithDevicePools, hasDevices, nodesWithDevices } from '../../../model/ties';
import { formatList } from '../../../util/text';
import { addDevices } from '../../edits/devices';
import { ofResources } from '../../queries/elements';
import { raiseRelease, releaseName } from '../../queries/releases';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds clustered virtual machines that an assigned device ties to one node. */
export const deviceTied: DeclarationRule = {
  code: 'vm/device-tied',
  severity: 'warning',
  about: ['assigned_devices='],
  check: (bound, { cluster }) =>
    ofResources(bound, isVirtualMachine, (machine, group) =>
      hasDevices(machine) ? tied(cluster, machine, group) : [],
    ),
};

function tied(cluster: Cluster, machine: VirtualMachine, group: Group): readonly Found[] {
  const owners = possibleOwners(cluster, group);
  const [only, ...others] = nodesWithDevices(owners, [machine]);
  // Other rules report a device that no node has, and a single possible owner.
  if (!only || owners.length < 2) return [];
  const place = writtenValueOf(machine, 'assigned_devices');
  const subjects = [findingSubject(machine)];
  const hasPools = isAtLeast(cluster.version, firstWithDevicePools);
  if (hasPools && others.length > 0) return [];
  const devices = formatList(devicesOf([machine]));
  if (hasPools) {
    const message = `${machine.name} cannot fail over: only ${only.name} has ${devices}.`;
    const detail = 'Add the device to another node.';
    return [
      { message, detail, place, subjects, fixes: addDevices(owners.find((node) => node !== only) ?? only, machine) },
    ];
  }
  const message = `${machine.name} neither migrates nor fails over: on ${releaseName(cluster.version)}, ${devices} ties it to its node.`;
  const detail = `From ${releaseName(firstWithDevicePools)} on, it starts on another node with a free device.`;
  // With one such node, the later release would not untie it.
  return [
    {
      message,
      detail,
      place,
      subjects,
      fixes: others.length > 0 ? raiseRelease(cluster.settings, firstWithDevicePools) : [],
    },
  ];
}
