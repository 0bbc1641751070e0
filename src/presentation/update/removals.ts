/** Removes virtual machines from a design, with the roles and applications that consist only of them. */

import { deleteElements, type Deletion } from '../../checks/edits/delete-element';
import { endWithComments } from '../../checks/edits/groups';
import { isBlank, leadingComments, lineStartAt, removal, type BlockAt } from '../../checks/edits/text';
import type { Edit, Place } from '../../language/declaration';
import { applicationsInOrder, needOfApplication, type Member } from '../../model/applications';
import type { Design } from '../../model/design';
import { isConfiguration, isDiskResource, type VirtualMachine } from '../../model/elements';
import { elementsIn } from '../../model/needs/needs';
import { distinct, present } from '../../util/arrays';

/** Returns the blocks of the virtual machines, and the applications that have no other members. */
export function removedBlocks({ cluster }: Design, machines: readonly VirtualMachine[]) {
  const gone = new Set<unknown>(machines.flatMap((machine) => [machine, ...machine.workloads]));
  const roles = distinct(machines.flatMap(({ group }) => present(cluster.groups.get(group)))).filter(({ resources }) =>
    resources.every((one) => gone.has(one) || isConfiguration(one) || isDiskResource(one)),
  );
  for (const role of roles) for (const element of [role, ...role.resources]) gone.add(element);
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
  return { own: [...roles, ...single], applications };
}

export function removeMachines(design: Design, machines: readonly VirtualMachine[]): Deletion {
  const { own, applications } = removedBlocks(design, machines);
  return deleteElements(design, [...own, ...applications]);
}

/**
 * Removes the comments that describe the virtual machines: those after their blocks, and those directly above. A comment that does not name
 * its block can be a heading, so it only goes if the next role has its own.
 */
export function removeComments(design: Design, machines: readonly VirtualMachine[]): readonly Edit[] {
  const { documents, cluster } = design;
  const nextRoles = new Map<BlockAt | undefined, BlockAt>(
    cluster.groups.all.map((role, index, all) => [all[index - 1], role]),
  );
  const commentsAbove = ({ declaration, block }: BlockAt): Place | undefined =>
    leadingComments(documents, declaration, block);
  return removedBlocks(design, machines).own.flatMap((element) => {
    const { declaration, block, key } = element;
    const after = { start: block.span.end, end: endWithComments(element) };
    const above = commentsAbove(element);
    const next = nextRoles.get(element);
    const comment = above?.declaration.text.slice(above.span.start, above.span.end) ?? '';
    const isNamed = comment
      .toLowerCase()
      .split(/[\s#/,:;.()]+/)
      .includes(key);
    const isOwn = above && (isNamed || (next !== undefined && commentsAbove(next) !== undefined));
    const startsLine = isBlank(declaration.text, {
      start: lineStartAt(declaration.text, block.span.start),
      end: block.span.start,
    });
    if (!startsLine) return [];
    return [
      ...(isOwn ? [removal(above.declaration, above.span)] : []),
      ...(after.end > after.start ? [removal(declaration, after)] : []),
    ];
  });
}

/** Returns the virtual machines that cannot be removed, with the reasons. Each attempt reads the whole design, so it halves them. */
export function refusedRemovals(
  design: Design,
  machines: readonly VirtualMachine[],
): readonly (readonly [VirtualMachine, string])[] {
  const [first] = machines;
  const deletion = first && removeMachines(design, machines);
  if (!deletion || !('refused' in deletion)) return [];
  if (machines.length === 1) return [[first, deletion.refused]];
  const half = machines.length >> 1;
  return [machines.slice(0, half), machines.slice(half)].flatMap((some) => refusedRemovals(design, some));
}
