/** The three resources that capacity counts, each with its demand and its supply, and the steps from the drives of a pool to its usable space. */
import {
  lacksProcessorsToo,
  limitingDevices,
  limitingFactorOf,
  type HostsNeeded,
} from '../../analysis/capacity/hosts-needed';
import { poolSpaces, processorSupply, volumeSize } from '../../analysis/capacity/resources';
import { sharedProcessors } from '../../analysis/capacity/sizing';
import { afterWorstLoss } from '../../analysis/capacity/tolerance';
import type { DemandTotals } from '../../analysis/capacity/totals';
import { initiallyRunningMachines } from '../../analysis/failures/services';
import { sizeUnits } from '../../language/schema/units';
import type { Disk } from '../../model/elements';
import { machineOverheadMb, nodeMb, formatMemory } from '../../model/memory';
import { formatSpace, usualMirrorShare, type PoolSpace, type VolumeSpace } from '../../model/pool-space';
import { isPool, type Pool } from '../../model/pools';
import { coresOf, usualPerCore, usualRatio } from '../../model/processors';
import type { PoolSteps, ResourceRow } from '../../protocol/capacity';
import { distinct } from '../../util/arrays';
import { formatCount, formatList, formatNumber, formatSome, paragraph } from '../../util/text';
import { formatAllowedPerCore, formatLoss, formatPerCore, formatUnequalRacks } from './sentences';

type Row = Omit<ResourceRow, 'isLimit'>;

function shareOf(needed: number, available: number): number {
  return available > 0 ? needed / available : 1;
}

function memoryRow(needed: HostsNeeded): Row {
  const { totals, built, usableMb } = needed;
  const haveMb = afterWorstLoss(built, needed, (node) => Math.max(0, nodeMb(node))).amount;
  const { running, memoryMb } = totals;
  return {
    name: 'Memory',
    needed: formatMemory(memoryMb),
    available: formatMemory(haveMb),
    share: shareOf(memoryMb, haveMb),
    why: paragraph(
      running > 0 &&
        `${formatCount(running, 'running VM')}, ${running === 1 ? '' : 'each '}with ${formatMemory(machineOverheadMb)} for Hyper-V.`,
      `A node has ${formatMemory(usableMb)} beside its reserve.`,
      memoryMb > haveMb && needed.count !== undefined && 'VMs that are not protected stay down with their node.',
    ),
  };
}

/** Returns `SQL has 48 virtual processors`, for the running virtual machine with the most. */
function formatLargest({ built, totals: { maxProcessors } }: HostsNeeded): string {
  const largest = initiallyRunningMachines(built).find(({ values }) => values.processors === maxProcessors);
  return `${largest?.name ?? 'A VM'} has ${formatCount(maxProcessors, 'virtual processor')}`;
}

/** Says how many cores each node needs, and what decides that: the largest virtual machine, or all together. */
function describeCoresNeeded(needed: HostsNeeded): string {
  const { totals, built } = needed;
  if (totals.running === 0) return 'Only running VMs count here, and the design has none.';
  const isOwnRatio = built.settings?.values.processor_ratio !== undefined;
  const ratio = isOwnRatio ? needed.ratio : Math.min(needed.ratio, usualRatio);
  const forAll = coresOf({ processors: sharedProcessors({ ...needed, ratio }) }) ?? 1;
  const forLargest = coresOf({ processors: totals.maxProcessors }) ?? 0;
  const perCore = `at ${formatPerCore((ratio * usualPerCore) / usualRatio)} virtual processors for each core`;
  return forLargest > forAll
    ? `Each needs at least ${forLargest}, because ${formatLargest(needed)}, and a core has two logical ones. Otherwise ${forAll} would do, ${perCore}.`
    : `Each needs at least ${forAll}, so that ${formatCount(Math.max(1, afterWorstLoss(built, needed).nodes.length), 'node')} can run all VMs ${perCore}.`;
}

function processorsRow(needed: HostsNeeded): Row {
  const { totals, built, node } = needed;
  const supply = processorSupply(built, needed);
  const row = { name: 'Processors', needed: `${formatNumber(totals.processors)} virtual` };
  if (!supply)
    return { ...row, available: null, share: null, why: `The nodes declare no cores. ${describeCoresNeeded(needed)}` };
  // In a node that is twice as large as it has to be, no virtual machine decides the size.
  const isByLargest = totals.maxProcessors > Math.max(sharedProcessors(needed), (node.processors ?? 0) / 2);
  const perCore = totals.processors / supply.cores;
  const isUsual = perCore <= usualPerCore && supply.virtual > supply.cores * usualPerCore;
  return {
    ...row,
    available: formatNumber(supply.virtual),
    share: shareOf(totals.processors, supply.virtual),
    why: paragraph(
      `${formatCount(supply.cores, 'core')} with ${formatCount(supply.logical, 'logical processor')}. Virtual processors for each core: ${formatPerCore(perCore)}, of ${formatAllowedPerCore(supply)} that are allowed${isUsual ? ` and ${usualPerCore} that are usual` : ''}.`,
      isByLargest && `${formatLargest(needed)}, so each node needs as many logical ones.`,
      isByLargest && needed.growth > 0 && 'Growth does not add processors to a single VM.',
    ),
  };
}

/** Returns the space that a pool has for volumes of its own. The replicas of others do not add to it. */
function ownSpace({ pool, volumes, usable }: PoolSpace, sizeOf: (disk: Disk) => number): number {
  const disks = volumes.flatMap((one) => one.disks);
  const replicas = disks.filter(({ values }) => values.storage?.key !== pool.storage.key);
  if (replicas.length > 0 && replicas.length === disks.length) return 0;
  return Math.max(0, usable - replicas.reduce((sum, disk) => sum + sizeOf(disk), 0));
}

/** The space for the files of virtual machines, in pools and on other disks. */
interface StorageSupply {
  /** Bytes; not a number if a disk has no size. */
  readonly available: number;
  readonly spaces: readonly PoolSpace[];
  readonly disks: readonly Disk[];
  readonly areMirrored: boolean;
  /** The size of the volumes in the pools, bytes. */
  readonly volumes: number;
}

function storageSupply({ totals, built }: HostsNeeded): StorageSupply {
  const spaces = poolSpaces(built, totals);
  const sizeOf = (disk: Disk): number => volumeSize(disk, totals);
  const counted = new Set(spaces.map(({ pool }) => pool.storage.key));
  const disks = [...totals.byDisk.keys()]
    .flatMap((key) => built.disks.get(key) ?? [])
    .filter(({ values }) => !counted.has(values.storage?.key ?? ''));
  const inPools = distinct(spaces.flatMap(({ pool }) => pool.volumes.map(({ disk }) => disk)));
  // Two pools that replicate all their volumes hold only as much as the smaller one.
  const areMirrored =
    spaces.length === 2 && inPools.length > 0 && spaces.every(({ pool }) => pool.volumes.length === inPools.length);
  const poolSpace = areMirrored
    ? Math.min(...spaces.map(({ usable }) => usable))
    : spaces.reduce((sum, space) => sum + ownSpace(space, sizeOf), 0);
  const available = disks.reduce((sum, { values }) => sum + (values.size ?? NaN), poolSpace);
  const volumes = inPools.reduce((sum, disk) => sum + sizeOf(disk), 0);
  return { available, spaces, disks, areMirrored, volumes };
}

/** Returns the space that the virtual machines lack on the nodes of an answer; undefined if none, or if that is unknown. */
export function formatMissingStorage(needed: HostsNeeded): string | undefined {
  const { available } = storageSupply(needed);
  const missing = needed.totals.provisioned - available;
  if (!(available > 0 && missing > 0)) return undefined;
  return formatSpace(missing, missing < sizeUnits.TB ? Math.ceil : Math.round);
}

/** Formats demand and supply. Both are in GB if rounding would make enough space look too little. */
function formatStorage(provisioned: number, { available, spaces }: StorageSupply): readonly [string, string] {
  const demand = formatSpace(provisioned, Math.ceil);
  const supply = formatSpace(available, spaces.length > 0 ? Math.floor : Math.round);
  const looksShort = provisioned <= available && demand !== supply && demand === formatSpace(available, Math.ceil);
  const inGb = (bytes: number): string => `${formatNumber(Math.ceil(bytes / sizeUnits.GB))} GB`;
  return looksShort ? [inGb(provisioned), inGb(available)] : [demand, supply];
}

/** Says what the storage that is needed leaves out, because the design does not state it. */
function describeUnknownStorage(totals: DemandTotals): string | undefined {
  const { provisioned, machines, uncounted, diskless, unused } = totals;
  if (provisioned === 0)
    return machines > 0
      ? 'The design does not say how much storage its VMs have. Give each a vhd with a size.'
      : `The design declares no size of a disk${unused.length > 0 ? ' that is in use' : ''}.`;
  const unknown = [
    ...(uncounted > 0 ? [`${formatCount(uncounted, 'virtual hard disk')} without a size`] : []),
    ...(diskless > 0 ? [`${formatCount(diskless, 'VM')} without a virtual hard disk`] : []),
  ];
  return unknown.length > 0 ? `Not counted: ${formatList(unknown)}.` : undefined;
}

function storageRow(needed: HostsNeeded): Row {
  const { totals, built, growth } = needed;
  const { provisioned, inUse, isUsePartial, byDisk, whole, unused } = totals;
  const storage = storageSupply(needed);
  const { available, spaces, disks, areMirrored, volumes } = storage;
  const [demand, supply] = formatStorage(provisioned, storage);
  const missing = formatMissingStorage(needed);
  const tooSmall = disks
    .filter(({ key, values }) => (byDisk.get(key) ?? 0) > (values.size ?? Infinity))
    .map(({ key, name }) => `${name} to ${Math.ceil((byDisk.get(key) ?? 0) / sizeUnits.GB)}GB`);
  const isKnown = available > 0;
  const withoutDrives = built.storages.all
    .filter((one) => isPool(one) && !spaces.some(({ pool }) => pool.storage.key === one.key))
    .map(({ name }) => name);
  const holders = [
    ...(spaces.length > 0 ? [`the usable space of the ${areMirrored ? 'smaller ' : ''}pool`] : []),
    ...(disks.length > 0 ? ['the size of the disks'] : []),
  ];
  return {
    name: 'Storage',
    needed: provisioned > 0 ? demand : 'no sizes',
    available: isKnown ? supply : null,
    share: isKnown ? shareOf(provisioned, available) : null,
    why: paragraph(
      provisioned > 0 && `As provisioned${isKnown ? `, against ${holders.join(' and ')}` : ''}.`,
      describeUnknownStorage(totals),
      growth > 0 &&
        whole.length > 0 &&
        `Counted without growth, because the design has only the size of the disk: ${formatSome(whole)}.`,
      missing !== undefined && `${missing} missing.`,
      missing !== undefined && tooSmall.length > 0 && `In the design, increase the size of ${formatSome(tooSmall)}.`,
      volumes > provisioned &&
        `${provisioned > 0 ? 'With their free space, the' : 'The'} volumes have ${formatSpace(volumes)}.`,
      inUse !== undefined &&
        `${formatSpace(inUse, Math.ceil)} in use${isUsePartial ? ', if disks without used_size are full' : ''}.`,
      unused.length > 0 &&
        `${formatSome(unused)} ${unused.length === 1 ? 'holds no VM and does' : 'hold no VM and do'} not count.`,
      withoutDrives.length > 0 &&
        `Set drives and drive_size in ${formatSome(withoutDrives)} to check the size of the pool.`,
    ),
  };
}

/** Returns memory, processors and storage of the cluster that is needed or, if no number is enough, of as many nodes as the design has. */
export function resourceRows(needed: HostsNeeded): readonly ResourceRow[] {
  const limiting = limitingDevices(needed).length > 0 ? undefined : limitingFactorOf(needed);
  return [
    { ...memoryRow(needed), isLimit: limiting === 'memory' },
    { ...processorsRow(needed), isLimit: limiting === 'processors' || lacksProcessorsToo(needed) },
    { ...storageRow(needed), isLimit: limiting === 'storage' },
  ];
}

function volumesStep(pool: Pool, volume: VolumeSpace): PoolSteps['steps'][number] {
  const { resiliency, disks, size, footprint } = volume;
  const racks = formatUnequalRacks({ pool, volumes: [volume] });
  const mirrored = resiliency === 'mirror_accelerated_parity' ? `, if ${usualMirrorShare * 100}% is mirrored` : '';
  const efficiency = `${Math.round((size / footprint) * 1000) / 10}% efficiency${mirrored}`;
  return {
    name: 'Volumes',
    size: formatSpace(footprint),
    why: `${formatSome(disks.map(({ name }) => name))}: ${formatSpace(size)} as ${resiliency}, ${efficiency}${racks === undefined ? '' : ` with ${racks}`}`,
  };
}

function stepsOf({ pool, drives, driveSize, raw, reserve, volumes, footprint, usable }: PoolSpace): PoolSteps {
  const servers = formatCount(pool.servers.length, 'node');
  const free = raw - reserve - footprint;
  return {
    title: `Storage ${pool.storage.name} with ${servers}`,
    steps: [
      {
        name: 'Drives',
        size: formatSpace(raw),
        why: `${servers} × ${formatCount(drives, 'drive')} × ${formatSpace(driveSize)}`,
      },
      { name: 'Reserve', size: formatSpace(reserve), why: 'for repairs: one drive in each node, at most four' },
      ...volumes.filter(({ size }) => size > 0).map((one) => volumesStep(pool, one)),
      {
        name: free < 0 ? 'Missing' : 'Free',
        size: formatSpace(Math.abs(free)),
        why: 'drives less reserve and volumes',
      },
      {
        name: 'Usable',
        size: formatSpace(usable, Math.floor),
        why: `for volumes${footprint > 0 ? ' like these' : ''}, in total`,
      },
    ],
  };
}

/** Returns the steps of each pool that declares its drives, for the same cluster as `resourceRows`. */
export function poolSteps({ built, totals }: HostsNeeded): readonly PoolSteps[] {
  return poolSpaces(built, totals).map(stepsOf);
}

/** Returns `With 6 nodes, after the loss of one`, the caption of `resourceRows`. */
export function resourcesTitle(needed: HostsNeeded): string {
  const { built, failures } = needed;
  const { loss } = afterWorstLoss(built, needed);
  const ofNodes = failures === 1 ? 'one' : `${failures}`;
  const lost = loss === 'node' ? failures > 0 && ofNodes : formatLoss(loss, failures);
  return `With ${formatCount(built.nodes.all.length, 'node')}${lost ? `, after the loss of ${lost}` : ''}`;
}
