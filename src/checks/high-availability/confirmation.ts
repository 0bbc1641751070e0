import type { VirtualMachine } from '../../model/elements';
import { formatList } from '../../model/words';
import { termsOf } from '../owners/dependencies';
import type { Checked } from '../rule';
import { isBroken, isUnreadable, labelOf, writtenValueOf } from '../names/written';
import type { GroupContents } from './belongings';
import { checkNodes } from './nodes';
import type { MachineParts } from './parts';
import type { PlanCheck, TargetGroup } from './plan';
import { mustBeStopped } from './stopped';
import { checkStorage } from './storage';

/** The planned change, as far as it could be determined. */
export interface PlanDraft extends GroupContents {
  readonly target: TargetGroup | undefined;
  readonly parts: readonly MachineParts[];
}

/** Records a problem or a hint about a virtual machine. */
export type Note = (severity: PlanCheck['severity'], message: string, place?: PlanCheck['place']) => void;

/** Checks whether the virtual machines can be made highly available, and whether every node can host them. */
export function confirmPlan(design: Checked, machine: VirtualMachine, draft: PlanDraft): readonly PlanCheck[] {
  const checks: PlanCheck[] = [];
  const noteAt =
    (one: VirtualMachine): Note =>
    (severity, message, place = labelOf(one)) => {
      checks.push({ severity, message, place });
    };
  checkGroups(machine, draft, noteAt(machine));
  for (const parts of draft.parts) {
    const note = noteAt(parts.machine);
    checkMachine(design, parts, draft, note);
    checkStorage(design, parts.machine, note);
  }
  checkNodes(design, machine, draft, noteAt(machine));
  for (const { machine: one } of draft.parts) checkHost(design, one, draft, noteAt(one));
  return checks;
}

function checkGroups(machine: VirtualMachine, { target, groups }: PlanDraft, note: Note): void {
  if (!target) {
    const names = formatList(groups.map(({ name }) => name));
    note(
      'error',
      `The disks of ${machine.name} are in groups ${names}, but it can only be in one group. Merge the groups first.`,
    );
  }
  if (target?.kind === 'existing' && isBroken(target.group.declaration)) {
    note('error', `Group ${target.name} contains errors. Fix them first.`);
  }
}

function checkMachine(design: Checked, parts: MachineParts, draft: PlanDraft, note: Note): void {
  const { machine, configuration } = parts;
  const { cluster } = design;
  const { name, key } = machine;
  if (mustBeStopped(cluster, machine)) {
    note('warning', `${name} is running. Turn it off, shut it down or save it first.`);
  }
  if (isBroken(machine.declaration) || isUnreadable(machine, 'depends_on')) {
    note('error', `${name} contains errors. Fix them first.`);
  }
  const isTaken = cluster.resources.get(key) !== undefined || draft.disks.some((disk) => disk.key === key);
  if (isTaken || cluster.virtualMachines.get(key) !== machine) {
    note('error', `Another resource or virtual machine is also named ${name}. Rename one of them.`);
  }
  if (!configuration && machine.vhds.length === 0) {
    note(
      'error',
      `${name} has no virtual hard disk, so the folder of its configuration is unknown. Set configuration_path.`,
    );
  }
  for (const ref of termsOf(machine.values.depends_on)) {
    const provider = cluster.resources.get(ref.key);
    if (provider && !draft.groups.some((group) => group.key === provider.group)) {
      note('error', `${name} depends on ${ref.name}, which will not be in its group.`, ref.place);
    }
  }
}

/** Checks the current host of a virtual machine and the owner of its future group. */
function checkHost({ cluster }: Checked, machine: VirtualMachine, { target }: PlanDraft, note: Note): void {
  const host = cluster.nodes.get(machine.values.host?.key);
  const owner = target?.kind === 'existing' ? cluster.nodes.get(target.group.values.owner?.key) : target?.owner;
  if (!host || !owner || host === owner) return;
  const owns =
    target?.kind === 'existing' ? `owns group ${target.name} with its disks` : `will own the group with its disks`;
  note(
    'warning',
    `${machine.name} is on ${host.name}, but ${owner.name} ${owns}: the cluster will start it on ${owner.name}.`,
    writtenValueOf(machine, 'host'),
  );
}
