/** A collected cluster as it is right now, ready to be verified. */

import { initiallyRunningMachines } from '../../analysis/failures/services';
import type { Cluster } from '../../model/cluster';
import { mustSurvive } from '../../model/must-survive';
import { reaches } from '../../model/owners';
import { storagesOf } from '../../model/replicas';
import { networksOfSwitch } from '../../model/virtual-switches';
import { structureOf } from '../../simulation/structure/structure';
import { groupBy } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { ImportError, importBlocks, type ImportedBlocks, type ImportOptions, type InputFile } from '../import';
import type { ClusterHealth } from '../import/cluster/health';
import type { Problem } from '../import/cluster/problems';
import { isDesignedAdapter, unknownPaths } from './condition';
import { problemsAgainstDesign } from './designed-services';
import { comparedElements } from './elements';
import { missingInterfaces, unknownNetworkUses } from './failed-networks';
import { importedSide } from './index';
import { nameInOtherCluster, renamedElements } from './other-names';

export interface CollectedCluster {
  readonly cluster: Cluster;
  readonly design: Cluster | undefined;
  readonly health: ClusterHealth;
  readonly collectedAt: string | undefined;
  /** The running nodes and virtual machines whose memory is unknown. Failures cannot be simulated without it. */
  readonly withoutMemory: readonly string[];
  /** Returns the cluster after all repairs. */
  readonly repaired: () => Cluster;
}

/** A node needs no path to a storage that the design does not connect it to. */
function withoutUndesignedPaths(design: Cluster, imported: Cluster, health: ClusterHealth): ClusterHealth {
  if (health.problems.every(({ state }) => state !== 'no_path')) return health;
  const [, inDesign] = renamedElements(comparedElements(design), comparedElements(imported));
  const isAsDesigned = ({ name, state, node }: Problem): boolean => {
    const disk = design.disks.get(nameInOtherCluster(inDesign, 'disk', name).toLowerCase());
    const from = design.nodes.get(node?.toLowerCase());
    if (state !== 'no_path' || !disk || !from) return false;
    return storagesOf(design, disk).some((storage) => !reaches(from, storage));
  };
  return { ...health, problems: health.problems.filter((problem) => !isAsDesigned(problem)) };
}

/** An adapter without a link can be any adapter of the design, unless one has its name. */
function unknownCables(cluster: Cluster, { problems }: ClusterHealth): readonly string[] {
  const adapters = problems
    .filter((problem) => problem.kind === 'adapter' && !isDesignedAdapter(cluster, problem))
    .filter(({ node }) => cluster.nodes.get(node?.toLowerCase())?.adapters.length)
    .map(({ name, node = '' }) => `${name} on ${node}`);
  return adapters.length > 0 ? [`the switch of ${formatSome(adapters)}`] : [];
}

/** The design cannot say how large a running virtual machine is by now, or whether it works. */
function unreadMachines(cluster: Cluster, imported: Cluster): readonly string[] {
  const unread = initiallyRunningMachines(cluster).filter(({ key }) => {
    const machine = imported.virtualMachines.get(key);
    return machine !== undefined && machine.values.memory === undefined;
  });
  return unread.length > 0 ? [`the memory of ${formatSome(unread.map(({ name }) => name))}`] : [];
}

/** A switch that only has addresses of other networks may still reach its designed one, through a VLAN that the file does not show. */
function unknownSwitchNetworks(design: Cluster, imported: Cluster, { uplinks }: ClusterHealth): readonly string[] {
  const byName = groupBy(uplinks, ({ name }) => name.toLowerCase());
  return [...byName.values()].flatMap((onNodes) => {
    const [{ name }] = onNodes;
    const real = onNodes.flatMap(({ networks }) => networks).map((network) => network.toLowerCase());
    const designed = networksOfSwitch(design, name).filter(({ key }) => imported.networks.get(key));
    const isDoubtful = real.length > 0 && designed.every(({ key }) => !real.includes(key));
    return isDoubtful && designed[0] ? `whether virtual switch ${name} leads to ${designed[0].name}` : [];
  });
}

/** A role that cannot run on its real owner moves at the start of a run, whose verdict is then about another placement. */
function unexplainedOwners(cluster: Cluster, { problems }: ClusterHealth): readonly string[] {
  const { groups, nodes } = structureOf(cluster);
  const outages = new Set(problems.filter(({ isOutage }) => isOutage).map(({ name }) => name));
  return [...groups.values()].flatMap(({ group, runs, owner, mayTake }) => {
    const node = nodes[owner];
    if (!runs || !node || node.values.state === 'down' || mayTake[owner] === 1) return [];
    const isReported = [group, ...group.resources].some(({ name }) => outages.has(name));
    return isReported ? [] : `how ${group.name} can run on ${node.name}`;
  });
}

/** Checks whether an import also gets a verdict for right now. Other sources than the collector script mostly lack states. */
export function hasCurrentState({ health, collectedAt }: ImportedBlocks): boolean {
  if (!health || health.damage) return false;
  return collectedAt !== undefined || health.essentialUnknown.length === 0;
}

/** Throws `ImportError` unless the files describe a whole cluster, and `design` is about it. `chosen`: the cluster, if they have several. */
export function readCollected(
  files: readonly InputFile[],
  decode: ImportOptions['decode'],
  design: Cluster | undefined,
  chosen?: ImportOptions['cluster'],
): CollectedCluster {
  const blocks = importBlocks(files, { decode, cluster: chosen, hosts: undefined, isCompared: true });
  const { health: found, collectedAt } = blocks;
  if (!found || found.damage)
    throw new ImportError(
      `The file does not describe a whole cluster: ${found?.damage ?? 'it is an inventory'}. Use the file of Get-HaClusterDesign.ps1, or import this one and verify the new design.`,
    );
  const side = importedSide(blocks);
  if (design && !design.nodes.all.some(({ key }) => side.cluster.nodes.get(key)))
    throw new ImportError(`The design has none of the nodes of ${side.cluster.name}. Use the design of that cluster.`);
  const reported = design ? withoutUndesignedPaths(design, side.cluster, found) : found;
  const cluster = side.current(design, reported);
  const missing = missingInterfaces(cluster, reported, blocks.drafts, design);
  const health = { ...reported, problems: [...reported.problems, ...missing] };
  const running = [
    ...cluster.nodes.all.filter(({ values }) => values.state !== 'down'),
    ...initiallyRunningMachines(cluster),
  ];
  const withoutMemory = running.filter(({ values }) => values.memory === undefined).map(({ name }) => name);
  const unknown = [
    ...(design ? unreadMachines(cluster, side.cluster) : []),
    ...unknownNetworkUses(cluster, health, blocks.drafts, design),
    ...unknownPaths(cluster, health),
    ...unexplainedOwners(cluster, health),
  ];
  const cables = unknownCables(cluster, health);
  const needsCables = mustSurvive(cluster, { kind: 'switch' }) || mustSurvive(cluster, { kind: 'adapter' });
  const unreadable = design ? unknownSwitchNetworks(design, side.cluster, health) : [];
  const current = {
    ...health,
    problems: design ? problemsAgainstDesign(design, cluster, health) : health.problems,
    unknown: [...health.unknown, ...unknown, ...cables, ...unreadable],
    unreadable: [...health.unreadable, ...unreadable],
    essentialUnknown: [...health.essentialUnknown, ...unknown, ...(needsCables ? cables : [])],
  };
  return { cluster, design, health: current, collectedAt, withoutMemory, repaired: () => side.repaired(design) };
}
