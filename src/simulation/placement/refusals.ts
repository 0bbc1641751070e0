/** The settings for which the remaining nodes refuse a group. */
import { isStrictRule } from '../../model/affinity';
import { isConnected } from '../../model/networks';
import { ownerListsOf } from '../../model/owners';
import { availabilityGroupOf } from '../../model/replicas';
import { hasSwitch, missingSwitch, networksOfSwitch } from '../../model/virtual-switches';
import { causeCodes, isRefusalCode, type Cause, type Setting } from '../../run/causes';
import type { WaitReason } from '../../run/waits';
import { groupBy, present } from '../../util/arrays';
import { manualFailoverSetting, processorCause, pathSetting } from '../questions/causes';
import { neededMb } from '../questions/groups';
import { availableMb, isUp } from '../questions/nodes';
import { replicaOn } from '../questions/replicas';
import { describeDisk, hasPathToDisk, restrictedShares } from '../questions/storage';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun } from '../state/records';
import { nodesOfRivals } from './affinity';

export interface NodeRefusal {
  readonly node: NodeRun;
  readonly why: WaitReason;
}

type CauseFinder = (engine: Engine, group: GroupRun, node: NodeRun) => Cause | undefined;

const affinityCause: CauseFinder = (engine, group, node) => {
  const { cluster } = engine;
  const { antiAffinityClasses, group: role } = group.part;
  const excluding = antiAffinityClasses.find((own) =>
    nodesOfRivals(engine, group, 'enforced', [own]).excluded.has(node),
  );
  if (!excluding) return undefined;
  const { rule } = excluding;
  if (rule && isStrictRule(cluster, rule))
    return { code: 'affinity_rule', name: rule.name, setting: { kind: rule.kind, name: rule.name } };
  const setting: Setting = { kind: 'cluster', name: cluster.name, attribute: 'cluster_enforced_anti_affinity' };
  if (rule) return { code: 'enforced_rule', name: rule.name, setting };
  const name = role.values.anti_affinity_class_names?.find((written) => written.toLowerCase() === excluding.name);
  return { code: 'enforced_class', name, setting };
};

const networkCause: CauseFinder = ({ cluster }, { resources }, { node }) => {
  const ofNode = (attribute: Setting['attribute']): Setting => ({ kind: 'node', name: node.name, attribute });
  const missing = resources
    .flatMap(({ part }) => part.machine?.values.virtual_switches ?? [])
    .find((name) => missingSwitch(cluster, node, name) !== undefined);
  if (missing !== undefined && !hasSwitch(node, missing))
    return { code: 'virtual_switch', name: missing, setting: ofNode('virtual_switches') };
  const needed =
    missing === undefined ? resources.flatMap(({ part }) => part.network ?? []) : networksOfSwitch(cluster, missing);
  const network = needed.find((own) => !isConnected(node, own));
  return { code: 'no_network', name: network?.name, setting: network && ofNode('networks') };
};

const ownerCause: CauseFinder = (_, { part }, { node }) => {
  const list = ownerListsOf(part.group).find(({ owners }) => owners.every(({ key }) => key !== node.key));
  const name = list?.resources[0]?.name;
  if (part.owners.keys.has(node.key)) return { code: 'no_replica' };
  return name === undefined
    ? { code: 'features', setting: { kind: 'node', name: node.name, attribute: 'features' } }
    : { code: 'not_possible_owner', name, setting: { kind: 'resource', name, attribute: 'possible_owners' } };
};

const pathCause: CauseFinder = (engine, group, node) => {
  const disk = [...group.part.disks, ...restrictedShares(engine, group)].find(
    (own) => !hasPathToDisk(engine, node, own),
  );
  const storage = engine.cluster.storages.get(disk?.storage?.key);
  const setting = storage && pathSetting(storage);
  return disk && { code: 'no_path', name: describeDisk(disk), setting };
};

const replicaCause: CauseFinder = (engine, group, node) => {
  const database = availabilityGroupOf(group.part.group);
  const settings = database
    ? [group.owner, node]
        .flatMap((holder) => present(replicaOn(engine, group, holder)))
        .map((replica) => manualFailoverSetting(database.name, replica))
    : group.part.disks
        .flatMap(({ key }) => present(engine.infrastructure.replicatedDisks.get(key)))
        .map(({ disk, destination }) => manualFailoverSetting(disk.provider?.name ?? '', destination));
  return { code: 'no_replica', setting: settings.find(Boolean) };
};

const causeFinders: Readonly<Partial<Record<WaitReason, CauseFinder>>> = {
  affinity: affinityCause,
  no_network: networkCause,
  not_possible_owner: ownerCause,
  no_path: pathCause,
  no_replica: replicaCause,
  other_processors: (_, { owner }, node) => owner && processorCause(owner, node),
  paused: (_engine, _group, { node: { name, values } }) => ({
    code: 'paused',
    setting: values.state === 'paused' ? { kind: 'node', name, attribute: 'state' } : undefined,
  }),
};

/** An owner with one of these reasons is the node that the group has to leave. */
const reasonsToLeave: readonly WaitReason[] = ['already_tried', 'paused', 'no_path', 'no_network'];

/**
 * Returns a cause for each setting, with its nodes; undefined if they only lack memory. Once a node is refused for its
 * memory alone, so is every node without enough: no other change would make it take the group.
 */
export function refusalCauses(
  engine: Engine,
  group: GroupRun,
  refusals: readonly NodeRefusal[],
): readonly Cause[] | undefined {
  const lacksMemory = (node: NodeRun): boolean => neededMb(group) > availableMb(group, node);
  // Before Windows Server 2012, a lack of memory only shows when a node is tried.
  const remaining = refusals
    .map(({ node, why }): NodeRefusal => ({ node, why: why === 'already_tried' && lacksMemory(node) ? 'memory' : why }))
    .filter(({ node, why }) => isUp(node) && (node !== group.owner || !reasonsToLeave.includes(why)));
  const isMemoryShort = remaining.some(({ why }) => why === 'memory');
  const found = remaining.flatMap(({ node, why: stated }) => {
    const why = isMemoryShort && lacksMemory(node) ? 'memory' : stated;
    const plain: Cause | undefined = isRefusalCode(why) ? { code: why } : undefined;
    const cause = causeFinders[why]?.(engine, group, node) ?? plain;
    return cause ? { cause, node: node.subject.name } : [];
  });
  if (found.every(({ cause }) => cause.code === 'memory')) return undefined;
  return [...groupBy(found, ({ cause }) => `${cause.code} ${cause.name ?? ''}`).values()]
    .map((alike) => ({ ...alike[0].cause, nodes: alike.map(({ node }) => node) }))
    .sort((left, right) => causeCodes.indexOf(left.code) - causeCodes.indexOf(right.code));
}
