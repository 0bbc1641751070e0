/** The steps for pools and shared volumes, which the simulation takes for granted. */
import { literal, wrappedLiterals } from '../../../interchange/export/powershell/text';
import type { Version } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import { hasPool } from '../../../model/pools';
import { storagesOf } from '../../../model/replicas';
import { formatNames, hostsOf, nameList, namesOf, offWithEquipment, stateOf, type WorkContext } from './context';
import { byHand, byScript, onlyIf, stepOf, type Commands, type Step } from './step';

/**
 * The cmdlet that returns the drives of hosts in the releases that need storage maintenance mode. Later ones set it in the drain (Microsoft,
 * Failover cluster maintenance procedures).
 */
const scaleUnits: Readonly<Partial<Record<Version, string>>> = {
  '2016': 'Get-StorageFaultDomain -Type StorageScaleUnit',
  '2019': 'Get-StorageScaleUnit',
};

export function scaleUnitsOf(cluster: Cluster): string | undefined {
  return hasPool(cluster) ? scaleUnits[cluster.version] : undefined;
}

/** Returns the commands that show the paths to arrays. Pools and shares do not use MPIO. */
export function multipathCommands({ storages }: Cluster): readonly string[] {
  const usesMpio = storages.all.some(({ values }) => values.kind !== 'storage_spaces_direct' && values.kind !== 'smb');
  return usesMpio
    ? ['mpclaim -s -d  # lists the disks', 'mpclaim -s -d 0  # for each disk: its paths must be Active']
    : [];
}

/** Once a pool lacks a node, it refuses the maintenance mode for the drives of another. So only the first node gets it. */
export function storageModeSteps(context: WorkContext, verb: 'Enable' | 'Disable'): readonly Step[] {
  const units = scaleUnitsOf(context.cluster);
  const [host] = hostsOf(context);
  if (units === undefined || host === undefined || context.step.measures.stopsCluster) return [];
  const drives = `${units} | Where-Object FriendlyName -eq ${literal(host)}`;
  const change: Commands = {
    commands: [`${drives} | ${verb}-StorageMaintenanceMode`],
    script: [
      `$drives = ${drives}`,
      `if (-not $drives) { throw ${literal(`The drives of ${host} were not found.`)} }`,
      `$drives | ${verb}-StorageMaintenanceMode`,
    ],
  };
  const text =
    verb === 'Enable'
      ? `Put the drives of ${host} into maintenance mode`
      : `Take the drives of ${host} out of maintenance mode`;
  return [stepOf(byScript(text, onlyIf(`${stateOf(host)} -ne 'Down'`, change)), { role: 'routine' })];
}

interface OfflineVolumes {
  /** `CSV1 and CSV2` */
  readonly text: string;
  /** The commands that find them. */
  readonly printed: string;
  readonly scripted: string;
}

/** Returns the shared volumes that are offline during the work; undefined if there are none. */
export function offlineVolumesOf(context: WorkContext): OfflineVolumes | undefined {
  const { cluster, step } = context;
  const all = 'Get-ClusterSharedVolume';
  if (step.measures.stopsCluster)
    return hasPool(cluster) ? { text: 'all shared volumes', printed: all, scripted: all } : undefined;
  const off = offWithEquipment(context).flatMap(({ storages }) => storages);
  const names = namesOf(
    cluster.disks.all.filter((disk) => {
      const copies = storagesOf(cluster, disk);
      return disk.values.shared_volume && copies.length > 0 && copies.every((storage) => off.includes(storage));
    }),
  );
  if (names.length === 0) return undefined;
  return {
    text: formatNames(names),
    printed: `${all} -Name ${nameList(names)}`,
    scripted: `Get-SharedVolume ${wrappedLiterals(names)}`,
  };
}

function volumeCommands({ printed, scripted }: OfflineVolumes, verb: 'Stop' | 'Start'): Commands {
  return {
    commands: [`${printed} | ${verb}-ClusterResource`],
    script: [`${scripted} | ${verb}-ClusterResource | Out-Host`],
  };
}

export function offlineVolumeSteps(context: WorkContext): readonly Step[] {
  const volumes = offlineVolumesOf(context);
  if (!volumes) return [];
  const offline = byScript(`Take ${volumes.text} offline`, volumeCommands(volumes, 'Stop'));
  return [stepOf(offline, { reason: 'Shared volumes go offline before their storage does.' })];
}

/** Microsoft's procedure for an offline update waits for a healthy pool before it starts the volumes. */
export function onlineVolumeSteps(context: WorkContext): readonly Step[] {
  const volumes = offlineVolumesOf(context);
  if (!volumes) return [];
  const healthy = byScript('Wait until the pool is healthy', {
    commands: ['Get-StoragePool -IsPrimordial $false'],
    script: ['Wait-Pool'],
  });
  const paths = byHand('Wait until each node has its paths to the storage again', multipathCommands(context.cluster));
  const checks = [hasPool(context.cluster) ? healthy : paths];
  return [stepOf(byScript(`Bring ${volumes.text} online`, volumeCommands(volumes, 'Start')), { checks })];
}
