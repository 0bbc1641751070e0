/** Remedies for missed targets: backups, Hyper-V Replica, and the times of a recovery. */
import { withValues } from '../../checks/edits/new-blocks';
import { addProtection, protectWith } from '../../checks/edits/new-copies';
import type { BlockAt } from '../../checks/edits/text';
import { UnusedValues } from '../../checks/edits/unused-values';
import { durationUnits, formatSize, writeDuration, writeSize, writeSpeed } from '../../language/schema/units';
import { membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import {
  copiesOf,
  type Copy,
  dataOwnersOf,
  destinationOf,
  intervalOf,
  replicationIntervals,
  whyNotCopied,
  type DataHolder,
  roleOfOwner,
  dataHoldersOf,
} from '../../model/copies';
import type { Design } from '../../model/design';
import { formatDuration } from '../../model/duration';
import { type Group, isSqlServer } from '../../model/elements';
import { replicaMemoryFor, runningMemory } from '../../model/memory';
import { DestroyedData } from '../../model/needs/data';
import { elementsLacking } from '../../model/needs/needs';
import { reconnectTimeOf } from '../../model/reconnect';
import { hasAvailabilityGroup } from '../../model/replicas';
import { siteOf } from '../../model/sites';
import { isRestricted } from '../../model/ties';
import { isWorkgroup } from '../../model/workgroup';
import { isOffByDesign } from '../../run/applications';
import { distinct, groupBy, present, sumBy } from '../../util/arrays';
import { capitalised, formatList, formatSome, paragraph } from '../../util/text';
import { grow } from '../variants/with-values';
import { elementToRate } from '../recovery/rates';
import type { Fault } from '../failures/faults';
import { waitsOf } from '../recovery/plan/waits';
import { strictestTargets } from '../failures/scope';
import { isDataOwner } from '../recovery/simulated';
import { copiesLostWith } from '../targets/lost-copies';
import { figureNames, largestOf, type SomeResults } from '../targets/misses';
import type { TargetResult } from '../targets/targets';
import { formatHolders } from '../targets/wording';
import type { RemedyKind } from '../fixes/context';
import { joinLabels, type Remedy } from '../fixes/remedy';

const { m, h, d } = durationUnits;

/** Times that people agree on, ms. */
const usualTimes = [5 * m, 10 * m, 15 * m, 30 * m, h, 2 * h, 4 * h, 8 * h, 12 * h, d];

/** Mbit/s. */
const usualSpeeds = [1000, 2000, 5000, 10_000, 25_000];

/** A faster restore, in Mbit/s, counts as buying hardware. Our own choice. */
const maxOrdinarySpeed = 10_000;

function remedy(title: string, price: string, edits: Remedy['edits']): Remedy {
  return { title, cost: 'setting', price, edits };
}

/** Returns the memory to buy for replicas, with the growth of the design. */
function memoryFor(cluster: Cluster, owners: readonly DataHolder[]): number {
  const machines = owners.filter((owner) => owner.kind === 'virtual_machine');
  const growth = cluster.settings?.values.growth ?? 0;
  return replicaMemoryFor(machines.map((machine) => grow(runningMemory(machine), growth)));
}

/** Returns the longest interval that meets an RPO. */
function intervalFor(cluster: Cluster, kind: Copy['kind'], rpo_ms: number): number | undefined {
  const possible = kind === 'replication' ? replicationIntervals(cluster) : usualTimes.filter((ms) => ms >= h);
  return possible.findLast((ms) => ms <= rpo_ms);
}

/** Hyper-V sends a virtual machine to one server only. */
function canGetCopy(cluster: Cluster, kind: Copy['kind'], owner: DataHolder): boolean {
  return (
    !whyNotCopied(cluster, kind, owner) &&
    (kind === 'backup' || !copiesOf(cluster, owner).some((copy) => copy.kind === kind))
  );
}

/** Lets a copy hold all the owners, often enough; first without more memory on its server, then with it. */
function extendedCopy(design: Design, copy: Copy, owners: readonly DataHolder[], rpo_ms: number): readonly Remedy[] {
  const { cluster } = design;
  const destination = destinationOf(cluster, copy);
  if (!destination) return [];
  const added = new Set(
    owners.filter((owner) => canGetCopy(cluster, copy.kind, owner) && !copiesOf(cluster, owner).includes(copy)),
  );
  const steps: Remedy[] = [];
  if (added.size > 0)
    steps.push(
      remedy(
        `add ${formatHolders([...added])} to ${copy.name}`,
        `space on ${destination.name}`,
        protectWith(design, copy.name, [...added]),
      ),
    );
  const interval = intervalOf(cluster, copy) > rpo_ms ? intervalFor(cluster, copy.kind, rpo_ms) : undefined;
  if (interval !== undefined)
    steps.push(
      remedy(
        `run ${copy.name} every ${formatDuration(interval)}`,
        'more bandwidth',
        withValues(copy, { interval: writeDuration(interval) }),
      ),
    );
  const variants = [steps];
  if (copy.kind === 'replication' && destination.kind === 'server') {
    const isThere = (other: Copy): boolean =>
      other.kind === 'replication' && destinationOf(cluster, other) === destination;
    const machines = dataOwnersOf(cluster)
      .filter((owner) => added.has(owner) || copiesOf(cluster, owner).some(isThere))
      .filter((owner) => owner.kind === 'virtual_machine')
      .filter((owner) => !isRestricted(owner) && !isOffByDesign(cluster, owner));
    const needed = memoryFor(cluster, machines);
    const memory = destination.values.memory ?? Infinity;
    const lacking = sumBy(machines, runningMemory) > memory ? needed - memory : 0;
    const title = `give ${destination.name} ${formatSize(needed)} of memory for replicas`;
    // Replicas that are added have to fit.
    if (lacking > 0 && added.size > 0) variants.pop();
    if (lacking > 0)
      variants.push([
        ...steps,
        remedy(title, `${formatSize(lacking)} more memory`, withValues(destination, { memory: writeSize(needed) })),
      ]);
  }
  return variants.map((all) => ({
    ...remedy(
      capitalised(all.map(({ title }) => title).join(', and ')),
      `That needs ${formatList(all.flatMap(({ price }) => present(price)))}.`,
      all.flatMap(({ edits }) => edits),
    ),
    cost: all === steps ? 'setting' : 'hardware',
    series: copy.kind,
  }));
}

/**
 * The new server is in a site without nodes, if the design has sites. A backup also takes all other virtual machines that have
 * none: those with the strictest targets would otherwise end with only a replica, which copies deletions too.
 */
function newCopy(design: Design, kind: Copy['kind'], needed: readonly DataHolder[], rpo_ms: number): readonly Remedy[] {
  const { cluster } = design;
  const canCopy = (owner: DataHolder): boolean => canGetCopy(cluster, kind, owner);
  const lacksBackup = (owner: DataHolder): boolean => !copiesOf(cluster, owner).some((copy) => copy.kind === 'backup');
  const others = kind === 'backup' ? cluster.virtualMachines.all.filter(lacksBackup) : [];
  const owners = distinct<DataHolder>([...needed, ...others]).filter(canCopy);
  if (!needed.some(canCopy) || (kind === 'replication' && replicationIntervals(cluster).length === 0)) return [];
  const unused = new UnusedValues(cluster);
  const remote = cluster.sites.all.find(({ key }) => !cluster.nodes.all.some((node) => siteOf(cluster, node) === key));
  const site = cluster.sites.all.length > 0 ? (remote?.name ?? unused.name('Recovery')) : undefined;
  const where = site === undefined ? '' : ` in ${remote?.name ?? 'a further site'}`;
  const who = formatHolders(owners);
  const memory = memoryFor(cluster, owners);
  const { usual, name, server, title, need } = {
    backup: {
      usual: d,
      name: 'Backup',
      server: { name: unused.name('BackupServer'), site },
      title: `Back up ${who}`,
      need: 'a backup server',
    },
    replication: {
      usual: 5 * m,
      name: 'ToStandby',
      server: { name: unused.name('Standby'), site, memory: writeSize(memory) },
      title: `Protect ${who} with Hyper-V Replica`,
      need: `another server with ${formatSize(memory)} of memory for replicas`,
    },
  }[kind];
  const values = { interval: writeDuration(intervalFor(cluster, kind, Math.min(rpo_ms, usual)) ?? usual) };
  const edits = addProtection(design, { kind, name: unused.name(name), values, server, owners });
  const price = paragraph(
    `That needs ${need}${where}.`,
    kind === 'replication' && isWorkgroup(cluster) && 'Without a domain, every host needs a certificate.',
    kind === 'replication' && owners.some(lacksBackup) && 'It replaces no backup.',
  );
  return [{ ...remedy(title, price, edits), cost: kind === 'backup' ? kind : 'hardware', series: kind }];
}

function rolesBehind(cluster: Cluster, holder: TargetResult['holder']): readonly Group[] {
  return distinct(
    [...membersBehind(cluster, holder)].flatMap((member) =>
      member.kind === 'virtual_machine' || member.kind === 'group' ? present(roleOfOwner(cluster, member)) : [],
    ),
  );
}

/** Lets clients find the network names of some roles within a time, after these have changed their subnet. */
function fasterClients(roles: readonly Group[], limit_ms: number): readonly Remedy[] {
  const changeOf = (some: readonly Group[], time_ms: number, title: (names: string) => string, price: string) => {
    const names = some
      .flatMap(({ resources }) => resources)
      .filter((resource) => resource.kind === 'network_name' && reconnectTimeOf(resource) > Math.max(0, limit_ms));
    const edits = names.flatMap((name) => withValues(name, { reconnect_time: writeDuration(time_ms) }));
    return names.length > 0 ? [remedy(title(formatSome(names.map(({ name }) => name))), price, edits)] : [];
  };
  const life_ms = [m, ...usualTimes].findLast((usual) => usual <= limit_ms);
  return [
    ...changeOf(
      roles.filter((role) => hasAvailabilityGroup(role) || role.resources.some(isSqlServer)),
      0,
      (names) => `Connect to ${names} with MultiSubnetFailover`,
      'Every client needs that in its connection string, and a driver that supports it. Also set RegisterAllProvidersIP of the name to 1. Other clients can then time out.',
    ),
    ...present(life_ms).flatMap((time_ms) =>
      changeOf(
        roles,
        time_ms,
        (names) => `Shorten the HostRecordTTL of ${names} to ${formatDuration(time_ms)}`,
        'That only helps if RegisterAllProvidersIP is 0. Clients then ask DNS more often. Every DNS server has to learn the new address within that time.',
      ),
    ),
  ];
}

/** Shortens the time in which clients find a new address, in a run without a missed target. */
export const fasterReconnect: RemedyKind = ({ missed, runs, affectedWithGuests }) => {
  const waits = runs.flatMap(({ run }) => run.outages).flatMap((outage) => outage.waits);
  if (missed || !waits.some(({ why }) => why === 'reconnect')) return [];
  return fasterClients(distinct(affectedWithGuests.map(({ group }) => group)), 5 * m);
};

/** States a better figure for one term of the downtime, shorter by all that is too much. */
function shorterParts(
  cluster: Cluster,
  { holder, downtime: { option, fault }, targets }: TargetResult,
): readonly Remedy[] {
  const excess = option.downtime.ms - targets.rto_ms;
  if (!(excess > 0 && excess < Infinity)) return [];
  return option.parts.flatMap(({ kind, ms }): readonly Remedy[] => {
    const within = (
      at: BlockAt | undefined,
      attribute: string,
      what: string,
      price: string,
      min_ms = 0,
    ): readonly Remedy[] => {
      const time = usualTimes.findLast((usual) => usual >= min_ms && usual <= ms - excess);
      if (!at || !time) return [];
      const edits = withValues(at, { [attribute]: writeDuration(time) });
      const cost = kind === 'repair' ? 'faster_repair' : 'faster_recovery';
      return [{ ...remedy(`${what} within ${formatDuration(time)}`, price, edits), cost, series: kind }];
    };
    if (kind === 'reconnect') return fasterClients(rolesBehind(cluster, holder), ms - excess);
    if (kind === 'reaction')
      return within(cluster.settings, 'reaction_time', 'React', 'Somebody has to be on call at all hours.');
    if (kind === 'repair' && fault)
      return within(
        elementToRate(cluster, fault),
        'mttr',
        `Repair or replace ${fault.name}`,
        'That needs spare hardware or a service contract.',
        h,
      );
    if (kind !== 'restore' || option.copy?.kind !== 'backup') return [];
    const {
      name,
      values: { restore_speed = Infinity },
    } = option.copy;
    const speed = usualSpeeds.find((usual) => (ms * restore_speed) / usual <= ms - excess);
    const price = 'The backup server, the network and the storage all have to reach that.';
    if (!speed) return [];
    const edits = withValues(option.copy, { restore_speed: writeSpeed(speed) });
    const cost = speed > maxOrdinarySpeed ? 'hardware' : 'faster_recovery';
    return [{ ...remedy(`Restore from ${name} at ${speed / 1000} Gbps`, price, edits), cost, series: kind }];
  });
}

/** Moves some services to the first turn: all roles ahead of them lose their lead, or they get the highest priority. */
function earlierTurns(
  cluster: Cluster,
  owners: readonly DataHolder[],
  { scope, targets }: TargetResult,
): readonly Remedy[] {
  const rolesOf = (holders: readonly DataHolder[]): readonly Group[] =>
    distinct(
      holders
        .filter((holder) => copiesOf(cluster, holder).length > 0)
        .flatMap((holder) => present(roleOfOwner(cluster, holder))),
    );
  const canWait = (holder: DataHolder): boolean =>
    (strictestTargets(cluster)[scope].get(holder)?.rto_ms ?? Infinity) > targets.rto_ms;
  const own = rolesOf(owners);
  const ahead = rolesOf(dataOwnersOf(cluster).filter(canWait)).filter(
    (role) => role.values.priority === 'high' && !own.includes(role),
  );
  const behind = own.filter(({ values }) => values.priority === 'low' || values.priority === 'medium');
  return (
    [
      [ahead, 'medium'],
      [behind, 'high'],
    ] as const
  ).map(([roles, priority]) => ({
    ...remedy(
      `Give ${formatHolders(roles)} the priority ${priority}`,
      'That costs nothing. It also changes the order of starts after a failover.',
      roles.flatMap((role) => withValues(role, { priority })),
    ),
    series: 'priority',
  }));
}

/** Returns the services behind some results, and all that these wait for. */
export function servicesBehind(cluster: Cluster, results: SomeResults): readonly DataHolder[] {
  const members = new Set(results.flatMap(({ holder }) => [...membersBehind(cluster, holder)]));
  const all = new Set(dataHoldersOf(cluster).filter((holder) => members.has(holder)));
  const destroyed = new DestroyedData(cluster, distinct(results.flatMap(({ downtime }) => present(downtime.fault))));
  // The loop also visits what it adds.
  for (const holder of all)
    for (const needed of elementsLacking(waitsOf(cluster, holder).backup, (other) => !destroyed.includes(other)))
      all.add(needed);
  return [...all].filter((holder) => isDataOwner(holder) || (holder.kind === 'server' && destroyed.includes(holder)));
}

/** Puts each server whose copies are lost with a site in each other site. */
function movedServers(cluster: Cluster, fault: Fault | undefined, holders: readonly DataHolder[]): readonly Remedy[] {
  if (fault?.kind !== 'site') return [];
  const places = distinct(copiesLostWith(cluster, fault, holders).map(({ place }) => place));
  const sites = cluster.sites.all.filter(({ key }) => key !== fault.key);
  return places
    .filter((place) => place.kind === 'server')
    .flatMap((server) =>
      sites.map(({ name }): Remedy => ({
        title: `Put ${server.name} in site ${name}`,
        cost: 'setting',
        price: `The server has to move, and the link to ${name} has to carry the copies.`,
        edits: withValues(server, { site: name, rack: undefined }),
        series: `site of ${server.key}`,
      })),
    );
}

/** Returns the changes for some results with one cause, the cheapest first. */
function changesOfCopies(design: Design, results: SomeResults): readonly Remedy[] {
  const { cluster } = design;
  const owners = servicesBehind(cluster, results);
  const slowest = largestOf(results, 'downtime');
  const rpo_ms = Math.min(...results.map(({ targets }) => targets.rpo_ms));
  const copies = [...cluster.backups.all, ...cluster.replications.all];
  const members = new Set(results.flatMap(({ holder }) => [...membersBehind(cluster, holder)]));
  const awaited = owners.filter((owner) => !members.has(owner));
  const { method, blockedReplica, cannotStart, delayedBy, downtime } = slowest.downtime.option;
  const lacksCopy = slowest.status === 'unrecoverable' || (downtime.ms === Infinity && (cannotStart ?? delayedBy));
  return [
    ...(method === 'backup' || blockedReplica || delayedBy ? earlierTurns(cluster, owners, slowest) : []),
    ...figureNames.flatMap((figure) => movedServers(cluster, largestOf(results, figure)[figure].fault, owners)),
    ...(awaited.length > 0 ? copies.flatMap((copy) => extendedCopy(design, copy, awaited, Infinity)) : []),
    ...copies.flatMap((copy) => extendedCopy(design, copy, owners, rpo_ms)),
    ...(lacksCopy ? newCopy(design, 'backup', owners, rpo_ms) : []),
    ...newCopy(design, 'replication', owners, rpo_ms),
  ];
}

/** Puts what has no copy into a backup that exists, and gives a replica only to the services of the other causes. */
function backupsBeforeReplicas(design: Design, results: SomeResults): readonly Remedy[] {
  const { cluster } = design;
  const fitsBackup = ({ status, targets }: TargetResult, backup: Copy): boolean =>
    status === 'unrecoverable' && intervalOf(cluster, backup) <= targets.rpo_ms;
  const backup = cluster.backups.all.find((copy) => results.some((result) => fitsBackup(result, copy)));
  if (!backup) return [];
  const byFit = groupBy(results, (result) => fitsBackup(result, backup));
  const forBackup = byFit.get(true);
  const forReplica = byFit.get(false);
  if (!forBackup || !forReplica) return [];
  const replicated = servicesBehind(cluster, forReplica);
  const backedUp = servicesBehind(cluster, forBackup).filter((owner) => !replicated.includes(owner));
  const [first] = extendedCopy(design, backup, backedUp, Infinity);
  if (!first || first.edits.length === 0) return [];
  const rpo_ms = Math.min(...forReplica.map(({ targets }) => targets.rpo_ms));
  const replicas = [
    ...cluster.replications.all.flatMap((copy) => extendedCopy(design, copy, replicated, rpo_ms)),
    ...newCopy(design, 'replication', replicated, rpo_ms),
  ];
  return replicas
    .filter(({ edits }) => edits.length > 0)
    .map((second) => ({ ...second, ...joinLabels(first, second), edits: [...first.edits, ...second.edits] }));
}

/** The changes for all causes of one scope together can pass where those for one cause only help. */
export const betterCopies: RemedyKind = ({ design, missed = [] }) => {
  const byScope = groupBy(missed.flat(), ({ scope }) => scope).values();
  return [
    ...missed.flatMap((results) => changesOfCopies(design, results)),
    ...[...byScope].flatMap((results) => [
      ...backupsBeforeReplicas(design, results),
      ...changesOfCopies(design, results),
    ]),
  ];
};

export const fasterRecovery: RemedyKind = ({ cluster, missed = [] }) =>
  missed.flatMap((results) => shorterParts(cluster, largestOf(results, 'downtime')));
