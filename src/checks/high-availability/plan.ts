import type { Edit, Place } from '../../language/finding';
import type { ClusterNode, Disk, Group, VirtualMachine } from '../../model/elements';
import type { Checked } from '../rule';
import { groupContentsOf } from './belongings';
import { buildEdits } from './build';
import { confirmPlan } from './confirmation';
import { plannedPartsOf } from './parts';
import type { MachineParts } from './parts';
import { targetGroupOf } from './target';

/** One result of the checks before the change. An error prevents the change; a warning does not. */
export interface PlanCheck {
  readonly severity: 'error' | 'warning';
  readonly message: string;
  readonly place: Place;
}

/** The group of the virtual machines: an existing one, or a new one on `owner`. */
export type TargetGroup =
  | { readonly kind: 'existing'; readonly group: Group; readonly name: string }
  | { readonly kind: 'new'; readonly name: string; readonly owner: ClusterNode | undefined };

/** The steps that make a virtual machine highly available, as in the High Availability Wizard of Windows. */
export interface HighAvailabilityPlan {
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
export function planHighAvailability(design: Checked, machine: VirtualMachine): HighAvailabilityPlan {
  const contents = groupContentsOf(design, machine);
  const target = targetGroupOf(design, machine, contents);
  const parts = contents.machines.map((one) => plannedPartsOf(design, one, contents));
  const checks = confirmPlan(design, machine, { ...contents, target, parts });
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
