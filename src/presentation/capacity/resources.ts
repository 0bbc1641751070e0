/** The three resources that capacity counts, each with its demand and its supply, and the steps from the drives of a pool to its usable space. */
import {
  lacksProcessorsToo,
  limitingDevices,
  limitingFactorOf,
  type HostsNeeded,
} from '../../analysis/capacity/hosts-needed';
import { perCoreOf } from '../../analysis/capacity/new-nodes';
import { poolSpaces, processorSupply } from '../../analysis/capacity/resources';
import type { StorageTotals } from '../../analysis/capacity/storage';
import { afterWorstLoss, withRecoveredKinds } from '../../analysis/capacity/tolerance';
import { isLoadKnown, isStorageSized } from '../../analysis/capacity/uncounted';
import { machineOverheadMb, nodeMb, formatMemory } from '../../model/memory';
import {
  formatSpace,
  labeledTb,
  usualMirrorShare,
  type PoolSpace,
  type SizedPool,
  type VolumeSpace,
} from '../../model/pool-space';
import { resiliencyNames } from '../../model/pools';
import type { PoolSteps, ResourceRow } from '../../protocol/capacity';
import { distinct, sumBy } from '../../util/arrays';
import { formatCount, formatList, formatNumber, formatSome, paragraph } from '../../util/text';
import { formatLoss, formatUnequalRacks } from './sentences';

type Row = Omit<ResourceRow, 'isLimit'>;

function shareOf(needed: number, available: number): number {
  return available > 0 ? needed / available : 1;
}

function memoryRow(needed: HostsNeeded): Row {
  const { totals, built, usableMb } = needed;
  const haveMb = afterWorstLoss(built, withRecoveredKinds(built, needed), (node) => Math.max(0, nodeMb(node))).amount;
  const { running, memoryMb } = totals;
  return {
    name: 'Memory',
    needed: formatMemory(memoryMb),
    available: formatMemory(haveMb),
    share: shareOf(memoryMb, haveMb),
    why: paragraph(
      `${formatCount(running, 'running VM')}, ${running === 1 ? '' : 'each '}with ${formatMemory(machineOverheadMb)} for Hyper-V.`,
      `${needed.node.own ? 'The smallest' : 'A'} node has ${formatMemory(usableMb)} beside its reserve.`,
      memoryMb > haveMb && needed.count !== undefined && 'VMs that are not protected stay down with their node.',
    ),
  };
}

function processorsRow(needed: HostsNeeded): Row {
  const { totals, built } = needed;
  const supply = processorSupply(built, { ...needed, ...withRecoveredKinds(built, needed) });
  const [name, demand] = ['Processors', formatNumber(totals.processors)];
  if (!supply)
    return { name, needed: `${demand} virtual`, available: null, share: null, why: 'The nodes state no cores.' };
  return {
    name,
    needed: demand,
    available: `${formatNumber(supply.virtual)} virtual`,
    share: shareOf(totals.processors, supply.virtual),
    why: `${formatCount(supply.cores, 'core')}, each for ${Number(perCoreOf(needed).toFixed(2))} virtual processors.`,
  };
}

/** Formats storage to buy, which is rounded up. */
export function formatToBuy(bytes: number): string {
  return formatSpace(bytes, Math.ceil);
}

/** Returns the sites that buy storage, if there are several and no storage is elsewhere. */
export function buyingSites({ sites, contents }: StorageTotals): StorageTotals['sites'] {
  return sites.length > 1 && sumBy(sites, (one) => one.contents) === contents ? sites : [];
}

/** Checks whether several sites buy, or declare, the same. */
export function areSitesAlike(sites: StorageTotals['sites'], figure: 'toBuy' | 'declared' = 'toBuy'): boolean {
  return distinct(sites.map((site) => formatToBuy(site[figure]))).length === 1;
}

/** Gives the size of the volumes in use if that is more than the storage to buy, because they get built. */
export function describeDeclared({ built, totals }: HostsNeeded): string | undefined {
  const sites = buyingSites(totals);
  const isLarger = (sites.length > 0 ? sites : [totals]).some(
    ({ declared, toBuy }) => toBuy > 0 && declared > toBuy && formatToBuy(declared) !== formatToBuy(toBuy),
  );
  if (!isLarger || !isStorageSized(built)) return undefined;
  const ofSites =
    sites[0] && areSitesAlike(sites, 'declared')
      ? `${formatToBuy(sites[0].declared)} in each site`
      : formatList(sites.map(({ site, declared }) => `${formatToBuy(declared)} in ${site}`));
  return `As the volumes are declared, they take ${ofSites || formatToBuy(totals.declared)}.`;
}

function storageRows({ totals, freeSpace, growth }: HostsNeeded): readonly Row[] {
  const { whole } = totals;
  const sites = buyingSites(totals);
  const ofSites =
    areSitesAlike(sites) && areSitesAlike(sites, 'declared')
      ? sites.slice(0, 1).map((one) => ({ ...one, name: 'Storage in each site' }))
      : sites.map((one) => ({ ...one, name: `Storage in ${one.site}` }));
  const purchases = sites.length > 0 ? ofSites : [{ ...totals, name: 'Storage' }];
  const why = paragraph(
    `The virtual hard disks, saved memory and any replicas in the cluster, with ${freeSpace}% of each volume free.`,
    whole.length > 0 &&
      `Counted with their size${growth > 0 ? ' and the growth' : ''}: ${formatSome(whole.map(({ name }) => name))}.`,
  );
  return purchases
    .filter(({ toBuy }) => toBuy > 0)
    .map(({ name, toBuy, declared, isAllDeclared }) => ({
      name,
      needed: formatToBuy(toBuy),
      available: isAllDeclared ? formatToBuy(declared) : null,
      share: isAllDeclared ? shareOf(toBuy, declared) : null,
      why,
    }));
}

/**
 * Returns memory, processors and storage of the cluster that is needed or, if no number is enough, of as many nodes as the
 * design has. Nothing if a load is unknown. `showsVolumes`: whether the volumes of the design count as available.
 */
export function resourceRows(needed: HostsNeeded, { showsVolumes = true } = {}): readonly ResourceRow[] {
  if (!isLoadKnown(needed.built)) return [];
  const limiting = limitingDevices(needed).length > 0 ? undefined : limitingFactorOf(needed);
  return [
    { ...memoryRow(needed), isLimit: limiting === 'memory' },
    { ...processorsRow(needed), isLimit: limiting === 'processors' || lacksProcessorsToo(needed) },
    ...storageRows(needed).map((row) => ({
      ...row,
      available: showsVolumes ? row.available : null,
      isLimit: limiting === 'storage',
    })),
  ];
}

function volumesStep(pool: SizedPool, volume: VolumeSpace): PoolSteps['steps'][number] {
  const { resiliency, disks, size, footprint } = volume;
  const racks = formatUnequalRacks({ pool, volumes: [volume] });
  const mirrored = resiliency === 'mirror_accelerated_parity' ? `, if ${usualMirrorShare * 100}% is mirrored` : '';
  const efficiency = `${Math.round((size / footprint) * 1000) / 10}% efficiency${mirrored}`;
  return {
    name: 'Volumes',
    size: formatToBuy(footprint),
    why: `${formatSome(disks.map(({ name }) => name))}: ${formatToBuy(size)} as ${resiliencyNames[resiliency]}, ${efficiency}${racks === undefined ? '' : ` with ${racks}`}`,
  };
}

function stepsOf({ pool, drives, driveSize, raw, reserve, volumes, footprint, usable }: PoolSpace): PoolSteps {
  const servers = formatCount(pool.servers.length, 'node');
  const free = raw - reserve - footprint;
  return {
    title: `Space in ${pool.storage.name} with ${servers}`,
    steps: [
      {
        name: 'Drives',
        size: formatSpace(raw, Math.floor),
        why: `${servers} × ${formatCount(drives, 'drive')} × ${formatSpace(driveSize)} (${labeledTb(driveSize)} TB on the label)`,
      },
      { name: 'Reserve', size: formatSpace(reserve), why: 'for repairs: one drive in each node, at most four' },
      ...volumes.filter(({ size }) => size > 0).map((one) => volumesStep(pool, one)),
      {
        name: free < 0 ? 'Missing' : 'Free',
        size: free < 0 ? formatToBuy(-free) : formatSpace(free, Math.floor),
        why: 'drives less reserve and volumes',
      },
      {
        name: 'Upper limit',
        size: formatSpace(usable, Math.floor),
        why: `the total size up to which volumes${footprint > 0 ? ' like these' : ''} can grow`,
      },
    ],
  };
}

/** Returns the steps of each pool that declares its drives, for the same cluster as `resourceRows`. */
export function poolSteps({ built, totals }: HostsNeeded): readonly PoolSteps[] {
  return poolSpaces(built, totals).map(stepsOf);
}

/** Returns `6 nodes, after the loss of a site`, the caption of `resourceRows`. */
export function resourcesTitle(needed: HostsNeeded): string {
  const { built, failures, growth } = needed;
  const lost = formatLoss(afterWorstLoss(built, withRecoveredKinds(built, needed)).loss, failures);
  return `${formatCount(built.nodes.all.length, 'node')}${growth > 0 ? ' with growth' : ''}${lost ? `, after the loss of ${lost}` : ''}`;
}
