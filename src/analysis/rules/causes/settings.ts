/** The settings that can lead to each reason that the engine records for an outage. */
import { removeKeepingComments, setAttribute, attributeIn, type BlockAt } from '../../../checks/edits/text';
import type { Edit } from '../../../language/declaration';
import { sizeUnits, writeDuration, writeSize } from '../../../language/schema/units';
import { writeName } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { folderOf, isAvailabilityGroup, type ClusterNode, type Group, type Resource } from '../../../model/elements';
import { nodeMb, recommendedReserve } from '../../../model/memory';
import { disksUsedBy, isShareHost, providersOfWitness } from '../../../model/needs/storage';
import { resolvePath } from '../../../model/paths';
import { usableReplicaOf } from '../../../model/replicas';
import { siteOf } from '../../../model/sites';
import { isStated, type AnyElement } from '../../../model/stated';
import type { WaitReason } from '../../../run/waits';
import { distinct, present } from '../../../util/arrays';
import type { Fault } from '../../failures/faults';
import type { Outcome } from '../../failures/outcome';

/** A setting that may keep services down. */
export interface PossibleCause {
  readonly element: AnyElement;
  readonly attribute: string;
  readonly message: string;
  /** The correction, for the block that has the attribute. A cause without one follows from the reason alone. */
  readonly change?: { readonly title: string; readonly edits: (at: BlockAt) => readonly Edit[] };
}

/** `groups` and `resources` are those of the services that stay down. */
interface FailureContext {
  readonly cluster: Cluster;
  readonly faults: readonly Fault[];
  readonly remainingNodes: readonly ClusterNode[];
  readonly groups: readonly Group[];
  readonly resources: readonly Resource[];
}

type CauseSource = (context: FailureContext) => readonly PossibleCause[];

type NamedElement = AnyElement & { readonly name: string };

function wrongValue(element: NamedElement, attribute: string, value: string, message: string): PossibleCause {
  const title = `Set ${attribute} of ${element.name} to ${value}`;
  return { element, attribute, message, change: { title, edits: (at) => [setAttribute(at, attribute, value)] } };
}

function restriction(element: NamedElement, attribute: string, message: string): PossibleCause {
  const edits = ({ block, declaration }: BlockAt): readonly Edit[] =>
    present(attributeIn(block, attribute)).map(({ span }) => removeKeepingComments(declaration, span));
  return { element, attribute, message, change: { title: `Remove ${attribute} from ${element.name}`, edits } };
}

const nodeStates: CauseSource = ({ remainingNodes }) =>
  remainingNodes
    .filter(({ values }) => values.state !== 'up')
    .map((node) => wrongValue(node, 'state', 'up', `${node.name} is ${node.values.state}.`));

/** A node that only the storage of another site lists is probably in that site. */
const nodeSites: CauseSource = ({ cluster }) =>
  cluster.nodes.all.flatMap((node) => {
    const storages = cluster.storages.all.filter(({ values }) => values.nodes?.some(({ key }) => key === node.key));
    const [key, ...others] = distinct(storages.map((storage) => siteOf(cluster, storage)));
    const [written, site] = [node.values.site, cluster.sites.get(key)];
    if (!written || !site || others.length > 0 || site.key === written.key) return [];
    const message = `${node.name} is in site ${written.name}, but its storage is in ${site.name}.`;
    return wrongValue(node, 'site', writeName(site.name), message);
  });

const votes: CauseSource = ({ remainingNodes }) =>
  remainingNodes
    .filter(({ values }) => values.node_weight === 0)
    .map((node) => wrongValue(node, 'node_weight', '1', `${node.name} has no vote.`));

const witnessLocation: CauseSource = ({ cluster, faults }) => {
  const { quorum, settings, sites, nodes } = cluster;
  const host = providersOfWitness(cluster, quorum).find(isShareHost);
  if (!quorum || !settings) return [];
  if (host && host.kind !== 'server') {
    const message = `The witness is on ${host.name}, which is part of this cluster: move it to a computer outside.`;
    return [{ element: quorum, attribute: 'witness', message }];
  }
  const [element, attribute, site] = host?.values.site
    ? [host, 'site', host.values.site]
    : [settings, 'witness_site', settings.values.witness_site];
  if (!site || !faults.some(({ kind, key }) => kind === 'site' && key === site.key)) return [];
  const message = `The witness is in site ${site.name}.`;
  const third = sites.all.find(({ key }) => nodes.all.every((node) => siteOf(cluster, node) !== key));
  return [third ? wrongValue(element, attribute, writeName(third.name), message) : { element, attribute, message }];
};

/** The only node that is smaller than the others, and reserves of more than a quarter of the memory. */
const nodeMemory: CauseSource = ({ cluster, remainingNodes }) =>
  remainingNodes.flatMap((node) => {
    const { memory = 0, memory_reserve: reserve } = node.values;
    const others = cluster.nodes.all.filter((other) => other !== node);
    const usual = Math.min(...others.map(({ values }) => values.memory ?? 0));
    if (others.length > 0 && memory < usual)
      return wrongValue(node, 'memory', writeSize(usual), `${node.name} has less memory than any other node.`);
    if (4 * reserve <= memory) return [];
    if (!isStated(cluster, node, 'memory_reserve') || memory < sizeUnits.GB)
      return nodeMb(node) > 0
        ? []
        : { element: node, attribute: 'memory', message: `${node.name} has no memory beyond its reserve.` };
    const message = `${node.name} reserves more than a quarter of its memory.`;
    return wrongValue(node, 'memory_reserve', writeSize(recommendedReserve(memory)), message);
  });

const replicaModes: CauseSource = ({ cluster, resources }) =>
  [
    ...resources.filter(isAvailabilityGroup).flatMap(({ replicas }) => replicas),
    ...cluster.disks.all.flatMap(({ replica }) => replica ?? []),
  ]
    .filter(({ isAutomatic }) => !isAutomatic)
    .map((replica) =>
      replica.isSynchronous
        ? wrongValue(replica, 'failover_mode', 'automatic', `The replica on ${replica.name} has manual failover.`)
        : wrongValue(replica, 'mode', 'synchronous', `The replica on ${replica.name} is asynchronous.`),
    );

/** A disk without a replica, on a storage whose other disks have one. */
const missingReplicas: CauseSource = ({ cluster, resources }) => {
  const replicated = new Set(
    cluster.disks.all.filter(({ replica }) => replica).map(({ values }) => values.storage?.key),
  );
  if (replicated.size === 0) return [];
  return distinct(resources.flatMap((resource) => disksUsedBy(cluster, resource)))
    .filter((disk) => !usableReplicaOf(cluster, disk) && replicated.has(disk.values.storage?.key))
    .map((disk) => ({
      element: disk,
      attribute: 'storage',
      message: `Disk ${disk.name} has no copy on another storage.`,
    }));
};

const timeouts: CauseSource = ({ resources }) =>
  resources.flatMap((resource): readonly PossibleCause[] => {
    const { name, values } = resource;
    const start_ms = ('online_time' in values ? values.online_time : undefined) ?? 0;
    const exceeded = (['pending_timeout', 'deadlock_timeout'] as const).filter((limit) => values[limit] < start_ms);
    const message = `${name} needs ${writeDuration(start_ms)} to start.`;
    const tooShort = exceeded.map((limit) => restriction(resource, limit, message));
    return exceeded.length === 0 ? [] : [...tooShort, { element: resource, attribute: 'online_time', message }];
  });

const localFolders: CauseSource = ({ cluster, resources }) =>
  resources.flatMap((resource) => {
    const folder = folderOf(resource);
    if (!folder || resolvePath(cluster, folder.text).kind !== 'local') return [];
    return { element: resource, attribute: 'path', message: `${folder.text} is on a local drive.` };
  });

const ownerLists: CauseSource = ({ resources }) =>
  resources
    .filter(({ values }) => values.possible_owners)
    .map((resource) => restriction(resource, 'possible_owners', `Only some nodes can own ${resource.name}.`));

const nodeNetworks: CauseSource = ({ remainingNodes }) =>
  remainingNodes
    .filter(({ values }) => values.networks)
    .map((node) => restriction(node, 'networks', `${node.name} is only connected to some networks.`));

const uplinks: CauseSource = ({ cluster, faults }) =>
  cluster.switches.all.flatMap((device) => {
    const failed = faults.find(({ kind, key }) => kind === 'switch' && key === device.values.uplinks?.[0]?.key);
    return failed ? restriction(device, 'uplinks', `${device.name} reaches the outside through ${failed.name}.`) : [];
  });

const thresholds: CauseSource = ({ groups }) =>
  groups.map((group) => restriction(group, 'failover_threshold', `${group.name} may not fail over often enough.`));

const priorities: CauseSource = ({ groups }) =>
  groups.map((group) => restriction(group, 'priority', `The cluster does not start ${group.name} by itself.`));

const devices: CauseSource = ({ resources }) =>
  resources
    .filter((resource) => resource.kind === 'virtual_machine' && resource.values.assigned_devices)
    .map((element) => ({ element, attribute: 'assigned_devices', message: `${element.name} needs a device.` }));

const domainControllers: CauseSource = ({ cluster }) =>
  present(cluster.settings).map((element) => ({
    element,
    attribute: 'domain_controllers',
    message: 'None of these domain controllers remains available.',
  }));

const sourcesByReason: Readonly<Partial<Record<WaitReason, readonly CauseSource[]>>> = {
  quorum: [witnessLocation],
  memory: [nodeMemory, ownerLists],
  preempted: [nodeMemory],
  no_replica: [replicaModes],
  timeout: [timeouts],
  disk: [localFolders, missingReplicas],
  no_path: [missingReplicas],
  down: [ownerLists],
  not_possible_owner: [ownerLists],
  no_network: [nodeNetworks],
  no_partner: [nodeNetworks],
  threshold: [thresholds],
  no_auto_start: [priorities],
  no_device: [devices],
  no_domain: [domainControllers],
};

/** A node, vote or switch that is missing where it is needed can lead to any reason. */
const generalSources: readonly CauseSource[] = [nodeStates, nodeSites, votes, uplinks];

/** Returns the settings that can explain the first loss of an outcome, the most likely first. */
export function possibleCausesOf(cluster: Cluster, { faults, lost }: Outcome): readonly PossibleCause[] {
  const [first] = lost;
  if (!first?.exactWhy) return [];
  const { kind, name } = first.service;
  const guest = kind === 'guest_cluster' ? cluster.guestClusters.get(name.toLowerCase()) : undefined;
  const groups = guest?.groups ?? distinct(lost.flatMap(({ service }) => service.group ?? []));
  const hasFailed = (node: ClusterNode): boolean =>
    faults.some((fault) => fault.kind === 'node' && fault.key === node.key);
  const remainingNodes = cluster.nodes.all.filter((node) => !hasFailed(node));
  const context = { cluster, faults, remainingNodes, groups, resources: groups.flatMap((group) => group.resources) };
  const sources = [...generalSources, ...(sourcesByReason[first.exactWhy] ?? [])];
  const nested = guest ?? (kind === 'nlb_cluster' ? cluster.nlbClusters.get(name.toLowerCase()) : undefined);
  const lacksMembers = first.why === 'guest_quorum' || first.why === 'too_few_hosts';
  const message = `Too few members of ${name} remain.`;
  return [
    ...sources.flatMap((source) => source(context)),
    ...(nested && lacksMembers ? [{ element: nested, attribute: 'members', message }] : []),
  ];
}
