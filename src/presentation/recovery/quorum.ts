/** The instructions for forced quorum: forcing it, letting the other nodes return, and restoring the votes. */
import { literal } from '../../interchange/export/powershell/text';
import { isAtLeast } from '../../language/schema/version';
import { sources } from '../../language/sources';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import { quorumSetup } from '../../model/quorum';
import type { ClusterState } from '../../run/state';
import { subjectOf } from '../../run/trace';
import type { ForcedQuorum } from '../../simulation/cluster/interventions';
import { formatList, paragraph } from '../../util/text';
import { withVerb } from '../result/headline';
import { inPowerShell, instruction, nodeNames, weightCommands, type Instruction } from './instruction';

const listNodes = 'Get-ClusterNode | Format-Table Name, State, NodeWeight';

function continueWhenUp(names: readonly string[]): string {
  const nodes = names.map((name) => subjectOf('node', name));
  return `Continue when ${withVerb(nodes, 'is', 'are', Infinity)} Up.`;
}

/** Returns the nodes that are not part of the forced cluster. */
function missingNodes({ nodes }: Cluster, { node, joining }: ForcedQuorum): readonly ClusterNode[] {
  return nodes.all.filter(({ name }) => name !== node && !joining.includes(name));
}

/** Returns the names of the missing nodes that run in the design. */
function returningNodes(cluster: Cluster, step: ForcedQuorum): readonly string[] {
  return missingNodes(cluster, step).flatMap(({ name, values }) => (values.state === 'down' ? [] : [name]));
}

/** Returns the nodes that get a vote while quorum is forced, and those that lose theirs. */
function changedVotes(
  cluster: Cluster,
  step: ForcedQuorum,
): { readonly given: readonly string[]; readonly taken: readonly string[] } {
  if (!isAtLeast(cluster.version, '2012') || quorumSetup(cluster).model === 'disk_only')
    return { given: [], taken: [] };
  const hasVote = (name: string): boolean => cluster.nodes.get(name.toLowerCase())?.values.node_weight !== 0;
  const given = [step.node, ...step.joining].filter((one) => !hasVote(one));
  return { given, taken: returningNodes(cluster, step).filter(hasVote) };
}

function preconditionOf(cluster: Cluster, step: ForcedQuorum): string {
  const missing = missingNodes(cluster, step);
  return paragraph(
    missing.length > 0 &&
      `Only if ${withVerb(missing, 'is', 'are', Infinity)} really off, or the cluster service there is stopped and disabled: otherwise two clusters can run. Being out of reach is not enough: at the console of a node that still runs, open Services, stop Cluster Service, and set its startup type to Disabled.`,
    'If a repair can bring quorum back in time, prefer that.',
  );
}

export function forceQuorumInstruction(cluster: Cluster, step: ForcedQuorum): Instruction {
  const { version } = cluster;
  const { node, joining } = step;
  const common = {
    title: `Force quorum on ${node}`,
    precondition: preconditionOf(cluster, step),
    loss: `Changes to the configuration of the cluster that ${node} has not received are lost.`,
  };
  if (!isAtLeast(version, '2012')) {
    const page = sources.forcedQuorum2008;
    const note = `Start the cluster service on ${node} with forced quorum, as Microsoft describes in “${page.title}”.`;
    return instruction({ ...common, note, page });
  }
  const { given, taken } = changedVotes(cluster, step);
  const commands = [
    `Stop-ClusterNode -Name ${literal(node)}`,
    `Start-ClusterNode -Name ${literal(node)} ${version === '2012' ? '-FixQuorum' : '-ForceQuorum'}`,
    ...(joining.length > 0 ? [`Start-ClusterNode -Name ${nodeNames(joining)} -PreventQuorum`] : []),
    ...weightCommands(given, 1),
    ...weightCommands(taken, 0),
    listNodes,
  ];
  const note = paragraph(
    `Ignore a message that a service is already stopped or running. ${continueWhenUp([node, ...joining])}`,
    given.length + taken.length > 0 &&
      'NodeWeight leaves the votes with the nodes that run; the simulation does not show that.',
  );
  return instruction({ ...common, ...inPowerShell(version, node, commands, note), page: sources.forcedQuorum });
}

/** Returns the instruction that lets the missing nodes join the forced cluster; none if no node is missing `now`. */
export function rejoinInstructions(cluster: Cluster, step: ForcedQuorum, now: ClusterState): readonly Instruction[] {
  const { version } = cluster;
  const { node } = step;
  const missing = returningNodes(cluster, step).filter((name) => now.get('node', name, 'state') !== 'up');
  if (missing.length === 0) return [];
  const names = formatList(missing);
  const common = {
    title: `Let ${names} join the running cluster`,
    precondition: `Repair the network to ${node} first, and only then switch ${names} on, or set the startup type of Cluster Service there back to Automatic. That service starts with Windows, and without contact it can form a second cluster with old data.`,
  };
  if (!isAtLeast(version, '2012')) {
    const note = `Start one node at a time, and see on ${node} that it has joined before you start the next.`;
    return [instruction({ ...common, note, page: sources.forcedQuorum2008 })];
  }
  const start = [`Start-ClusterNode -Name ${nodeNames(missing)} -PreventQuorum`, listNodes];
  const note = `Leave out a node that has joined by itself. ${continueWhenUp(missing)}`;
  return [instruction({ ...common, ...inPowerShell(version, node, start, note), page: sources.forcedQuorum })];
}

/** Returns the instruction that restores the votes of the design; none if they were not changed. */
export function voteInstructions(cluster: Cluster, step: ForcedQuorum): readonly Instruction[] {
  const { given, taken } = changedVotes(cluster, step);
  if (given.length + taken.length === 0) return [];
  const commands = [...weightCommands(taken, 1), ...weightCommands(given, 0), listNodes];
  return [
    instruction({
      title: 'Restore the votes of the design',
      precondition: 'Only when the nodes are Up again, and in this order: otherwise the cluster can lose quorum again.',
      ...inPowerShell(cluster.version, step.node, commands),
      page: sources.quorum,
    }),
  ];
}
