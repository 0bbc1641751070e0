/** Random actions for any design: failures, their repairs, and what administrators do. */
import fc from 'fast-check';
import { faultAction, possibleFaults } from '../../src/analysis/failures/faults';
import type { Cluster } from '../../src/model/cluster';
import { isAvailabilityGroup } from '../../src/model/elements';
import { allGroups } from '../../src/model/guest-clusters';
import { faultKinds } from '../../src/model/kinds';

function forcedFailovers({ disks, resources }: Cluster): readonly string[] {
  return [
    ...disks.all.flatMap(({ name, replica }) => (replica ? `force failover of "${name}" to "${replica.name}"` : [])),
    ...resources.all
      .filter(isAvailabilityGroup)
      .flatMap(({ name, replicas }) => replicas.map((one) => `force failover of "${name}" to "${one.name}"`)),
  ];
}

/** Returns the actions that are possible in a design, in lists of similar ones. */
function actionsOf(cluster: Cluster): readonly (readonly string[])[] {
  const each = (all: readonly { readonly name: string }[], ...verbs: string[]): readonly string[] =>
    all.flatMap(({ name }) => verbs.map((verb) => `${verb} "${name}"`));
  const { nodes, virtualMachines, workloads } = cluster;
  const groups = allGroups(cluster);
  const resources = groups.flatMap((group) => group.resources).filter(({ isImplied }) => isImplied !== true);
  const failures = possibleFaults(cluster, faultKinds).map((fault) => faultAction(fault, 0).text);
  return [
    failures,
    failures,
    each(nodes.all, 'fail node'),
    each(nodes.all, 'fail node', 'isolate node', 'stop node', 'restart node', 'pause node'),
    [...each(nodes.all, 'force quorum on node', 'start node'), ...forcedFailovers(cluster)],
    forcedFailovers(cluster),
    each(groups, 'move group', 'offline group', 'online group'),
    [
      ...each(virtualMachines.all, 'crash virtual_machine', 'stop virtual_machine', 'start virtual_machine'),
      ...resources.flatMap(({ name }) => [`fail resource "${name}"`, `fail resource "${name}" permanently`]),
      ...each(workloads.all, 'fail workload'),
    ],
  ].filter((list) => list.length > 0);
}

const anyStep = fc.record({
  list: fc.nat(),
  action: fc.nat(),
  after_s: fc.constantFrom(0, 5, 30, 300, 900, 3000),
  repairs: fc.constantFrom(false, false, false, true),
});

/** Returns the lines of a scenario for a design, each with its time. */
export const anyActions: fc.Arbitrary<(cluster: Cluster) => readonly string[]> = fc
  .array(anyStep, { minLength: 1, maxLength: 4 })
  .map((steps) => (cluster) => {
    const lists = actionsOf(cluster);
    const texts: string[] = [];
    let time_s = 0;
    return steps.map(({ list, action, after_s, repairs }, index) => {
      const some = lists[list % lists.length] ?? [];
      const failure = repairs ? texts.findLast((text) => /^fail (?!resource)|^disconnect site/.test(text)) : undefined;
      texts.push(
        failure?.replace(/^fail/, 'repair').replace(/^disconnect (.+) from /, 'connect $1 to ') ??
          some[action % some.length] ??
          '',
      );
      time_s += index === 0 ? 0 : after_s;
      return `at ${time_s}s ${texts.at(-1) ?? ''}`;
    });
  });
