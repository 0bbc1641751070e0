/** The rule `domain/inside-cluster`, explained in docs/rules/domain/inside-cluster.md. */

import type { Fix } from '../../../language/declaration';
import { isAtLeast } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import type { ClusterSettings, VirtualMachine } from '../../../model/elements';
import { isOnShare, providersOf, type StorageProvider } from '../../../model/needs/storage';
import { quorumSetup } from '../../../model/quorum';
import { formatList, paragraph } from '../../../util/text';
import { addToList, attributeIn, insertion, lineBreakOf } from '../../edits/text';
import { releaseName } from '../../queries/releases';
import { writtenValueOf } from '../../queries/syntax';
import type { DesignRule } from '../../rule';

/** Finds clusters whose domain controllers are all virtual machines of the cluster itself. */
export const domainInsideCluster: DesignRule = {
  code: 'domain/inside-cluster',
  severity: 'info',
  mayReportErrors: true,
  checkAll: ({ cluster }) => {
    const { settings } = cluster;
    const listed = settings?.values.domain_controllers ?? [];
    const machines = listed
      .flatMap(({ key }) => (cluster.servers.get(key) ? [] : (cluster.virtualMachines.get(key) ?? [])))
      .filter((machine) => needsCluster(cluster, machine));
    if (!settings || machines.length === 0 || machines.length < listed.length) return [];
    const names = formatList(machines.map(({ name }) => name));
    const subject =
      machines.length > 1 ? `All domain controllers, ${names}, run` : `The only domain controller, ${names}, runs`;
    const deadlock = deadlockOf(cluster, machines);
    const { witness, disk } = quorumSetup(cluster);
    const needsNetwork = witness !== undefined && disk === undefined;
    const [effect, reason] =
      deadlock === undefined
        ? [
            'while it is down, there is no domain',
            needsNetwork && 'Without DNS, it may have to start without a file share or cloud witness.',
          ]
        : ['after a power failure, neither starts', `${deadlock}.`];
    return [
      {
        severity: deadlock === undefined ? 'info' : 'error',
        message: `${subject} in this cluster: ${effect}.`,
        detail: paragraph(reason, 'Add a domain controller outside the cluster.'),
        place: writtenValueOf(settings, 'domain_controllers'),
        fixes: addServer(cluster, settings),
      },
    ];
  },
};

/** A virtual machine that is not clustered needs the cluster, too, if its files are on a disk or share of the cluster. */
export function needsCluster(cluster: Cluster, machine: VirtualMachine): boolean {
  const isClustered = (one: StorageProvider): boolean =>
    one.kind === 'group' || (one.kind === 'disk' && (one.values.shared_volume || !!cluster.diskResources.get(one.key)));
  return machine.group !== '' || providersOf(cluster, machine).some(isClustered);
}

/** Returns why the domain controllers need the domain to start; undefined if one does not. */
function deadlockOf(cluster: Cluster, machines: readonly VirtualMachine[]): string | undefined {
  if (!isAtLeast(cluster.version, '2012'))
    return `A cluster of ${releaseName(cluster.version)} needs the domain to form`;
  return machines.every((one) => isOnShare(cluster, one))
    ? 'The file share with the virtual hard disks needs the domain'
    : undefined;
}

function addServer({ servers, virtualMachines }: Cluster, { block, declaration }: ClusterSettings): readonly Fix[] {
  const list = attributeIn(block, 'domain_controllers')?.value;
  if (list?.kind !== 'list') return [];
  let number = 1;
  while (servers.get(`dc${number}`) ?? virtualMachines.get(`dc${number}`)) number += 1;
  const name = `DC${number}`;
  const edits = [
    addToList(declaration, list, [name]),
    insertion(declaration, block.span.start, `server ${name}${lineBreakOf(declaration)}`),
  ];
  return [{ title: `Add server ${name} as a domain controller outside the cluster`, preferred: false, edits }];
}
