/** Removes virtual machines from a design, with the roles and applications that consist only of them. */

import { deleteElements, type Deletion } from '../../checks/edits/delete-element';
import { applicationsInOrder, needOfApplication, type Member } from '../../model/applications';
import type { Design } from '../../model/design';
import { isConfiguration, isDiskResource, type VirtualMachine } from '../../model/elements';
import { elementsIn } from '../../model/needs/needs';
import { distinct, present } from '../../util/arrays';

export function removeMachines(design: Design, machines: readonly VirtualMachine[]): Deletion {
  const { cluster } = design;
  const gone = new Set<unknown>(machines.flatMap((machine) => [machine, ...machine.workloads]));
  const roles = distinct(machines.flatMap(({ group }) => present(cluster.groups.get(group)))).filter(({ resources }) =>
    resources.every((one) => gone.has(one) || isConfiguration(one) || isDiskResource(one)),
  );
  for (const role of roles) gone.add(role);
  const single = machines
    .filter(({ group }) => !gone.has(cluster.groups.get(group)))
    .flatMap((machine) => [
      machine,
      ...present(machine.shortForm ? undefined : cluster.resources.get(machine.values.configuration?.key)),
    ]);
  const applications: Member[] = [];
  for (const application of applicationsInOrder(cluster)) {
    const members = elementsIn([needOfApplication(cluster, application)]);
    if (members.length === 0 || !members.every((member) => gone.has(member))) continue;
    gone.add(application);
    applications.push(application);
  }
  return deleteElements(design, [...roles, ...single, ...applications]);
}

/** Returns the virtual machines that cannot be removed, with the reasons. Each attempt reads the whole design, so it halves them. */
export function refusedRemovals(
  design: Design,
  machines: readonly VirtualMachine[],
): readonly (readonly [VirtualMachine, string])[] {
  const [first] = machines;
  const removal = first && removeMachines(design, machines);
  if (!removal || !('refused' in removal)) return [];
  if (machines.length === 1) return [[first, removal.refused]];
  const half = machines.length >> 1;
  return [machines.slice(0, half), machines.slice(half)].flatMap((some) => refusedRemovals(design, some));
}
