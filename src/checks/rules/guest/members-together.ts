/** The rule `guest/members-together`, explained in docs/rules/guest/members-together.md. */

import type { Fix } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { ClusterNode, Group, VirtualMachine } from '../../../model/elements';
import { membersOf } from '../../../model/guest-clusters';
import { possibleOwners } from '../../../model/owners';
import { keepApartFix } from '../../edits/keep-apart';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { areKeptApart } from '../../queries/affinity';
import {
  memberNoun,
  membersPlace,
  initialHostOf,
  guestAndNlbClustersIn,
  type GuestOrNlbCluster,
} from '../../queries/guests';
import { redundantSetOf } from '../../queries/redundancy';
import { hasSyntaxErrors, blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds members of a guest cluster or NLB cluster that one node failure takes down together. */
export const membersTogether: DeclarationRule = {
  code: 'guest/members-together',
  severity: 'warning',
  mayReportErrors: true,
  about: ['guest_cluster', 'nlb_cluster'],
  check: (declaration, design) =>
    guestAndNlbClustersIn(declaration).flatMap((team) => {
      const { cluster } = design;
      const members = membersOf(cluster, team).map((machine) => memberOf(cluster, machine));
      return [...inOneGroup(team, members), ...onOneNode(design, team, members)];
    }),
};

interface Member {
  readonly machine: VirtualMachine;
  /** Undefined for a virtual machine outside groups, which stays on its node. */
  readonly group: Group | undefined;
  readonly start: ClusterNode | undefined;
  /** Nodes on which it can run. */
  readonly nodes: readonly ClusterNode[];
}

function memberOf(cluster: Cluster, machine: VirtualMachine): Member {
  const group = cluster.groups.get(machine.group);
  const start = initialHostOf(cluster, machine);
  if (group) return { machine, group, start, nodes: possibleOwners(cluster, group) };
  return { machine, group, start, nodes: start ? [start] : [] };
}

/**
 * Reports members in the same group, which are always on one node. Groups that share a disk are reported by another
 * rule.
 */
function inOneGroup(team: GuestOrNlbCluster, members: readonly Member[]): readonly Found[] {
  const groups = new Set(members.map(({ group }) => group));
  return [...groups].flatMap((group): readonly Found[] => {
    const machines = members.filter((one) => one.group === group).map(({ machine }) => machine);
    if (!group || machines.length < 2) return [];
    return [
      {
        severity: 'error',
        message: `${formatSomeNames(machines)}, ${memberNoun(team)}s of ${team.name}, fail together with their node, because they share role ${group.name}.`,
        detail: 'Put them into separate roles.',
        place: membersPlace(team),
        related: machines.map((machine) => ({ place: blockLabelOf(machine), message: `${machine.name} is here.` })),
      },
    ];
  });
}

/**
 * Reports members in different groups that start on the same node, or can move to the same node because nothing
 * separates them.
 */
function onOneNode(design: Checked, team: GuestOrNlbCluster, members: readonly Member[]): readonly Found[] {
  const free = new Set<Member>();
  const together = new Set<Member>();
  for (const [index, one] of members.entries()) {
    for (const other of members.slice(index + 1)) {
      if (!mayMeet(design, one, other)) continue;
      free.add(one).add(other);
      if (one.start && one.start === other.start) together.add(one).add(other);
    }
  }
  if (free.size === 0) return [];
  const start = [...together][0]?.start;
  const met = [...(start ? together : free)].filter((one) => !start || one.start === start);
  const machines = met.map(({ machine }) => machine);
  const who = `${formatSomeNames(machines)}, ${memberNoun(team)}s of ${team.name},`;
  const message = start
    ? `${who} start on ${start.name}: if it fails, ${team.name} loses them at once.`
    : `${who} can end up on the same node and fail together.`;
  const detail = 'Put their roles into one anti-affinity class.';
  return [
    {
      message,
      detail,
      place: membersPlace(team),
      related: machines.map((machine) => ({ place: blockLabelOf(machine), message: `${machine.name} is here.` })),
      fixes: keepApart(design.cluster, team, [...free]),
    },
  ];
}

function mayMeet(design: Checked, one: Member, other: Member): boolean {
  if (one.group && other.group && (one.group === other.group || areKeptApart(design, one.group, other.group)))
    return false;
  return one.nodes.some((node) => other.nodes.includes(node));
}

/** Returns the fix that puts the members into one anti-affinity class. */
function keepApart(cluster: Cluster, team: GuestOrNlbCluster, members: readonly Member[]): readonly Fix[] {
  const groups = [...new Set(members.map(({ group }) => group))].filter((group) => group !== undefined);
  if (!members.every(({ group }) => group && !hasSyntaxErrors(group.declaration))) return [];
  return [keepApartFix(cluster, redundantSetOf(cluster, team.name, groups))];
}
