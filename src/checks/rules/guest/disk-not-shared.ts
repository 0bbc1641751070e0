/** The rule `guest/disk-not-shared`, explained in docs/rules/guest/disk-not-shared.md. */

import type { Fix } from '../../../language/declaration';
import { writeSize } from '../../../language/schema/units';
import { writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { pathWithoutDomain } from '../../../model/computer-names';
import { diskFormatOf } from '../../../model/disk-formats';
import {
  isDiskResource,
  isSqlServer,
  type GuestCluster,
  type Resource,
  type Vhd,
  type VirtualMachine,
} from '../../../model/elements';
import { membersOf } from '../../../model/guest-clusters';
import { isSameFile } from '../../../model/paths';
import { resolvePath } from '../../../model/paths';
import { groupBy } from '../../../util/arrays';
import { plainLines } from '../../edits/new-blocks';
import { insertStatements } from '../../edits/text';
import { formatSomeNames } from '../../phrases';
import { elementsIn } from '../../queries/elements';
import { blockLabelOf, hasSyntaxErrors } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds VHD Sets that only one node of a guest cluster has. Storage for some of the nodes is supported. */
export const guestDiskNotShared: DeclarationRule = {
  code: 'guest/disk-not-shared',
  severity: 'warning',
  mayReportErrors: true,
  about: ['guest_cluster'],
  check: (bound, { cluster }) => elementsIn(bound, 'guest_cluster').flatMap((guest) => unshared(cluster, guest)),
};

function unshared(cluster: Cluster, guest: GuestCluster): readonly Found[] {
  const members = [...new Set(membersOf(cluster, guest))];
  if (members.length < 2 || members.some(({ declaration }) => hasSyntaxErrors(declaration))) return [];
  const attached = members.flatMap((machine) =>
    machine.vhds.filter(({ path }) => diskFormatOf(path.text)?.extension === '.vhds').map((vhd) => ({ machine, vhd })),
  );
  const singles = [...groupBy(attached, ({ vhd }) => pathWithoutDomain(vhd.key)).values()].flatMap((alike) =>
    alike.filter((user) => !alike.some((other) => other !== user && isSameFile(cluster, other.vhd.key, user.vhd.key))),
  );
  const sharesNothing = singles.length === attached.length && !guest.values.storage?.length;
  const keepsRoleDown = sharesNothing && guest.groups.some(({ resources }) => resources.some(needsSharedDisk));
  return singles.map(({ machine, vhd }) => {
    const others = members.filter((member) => member !== machine);
    // If another node has a VHD Set of its own, one of the paths is probably mistyped.
    const counterpart = singles.find((single) => single.machine !== machine)?.vhd;
    const fix = counterpart ? usePathOf(counterpart, vhd) : attach(vhd, others);
    return {
      severity: keepsRoleDown ? 'error' : 'warning',
      message: `Only ${machine.name} has the VHD Set ${vhd.path.text}, so ${formatSomeNames(others)} cannot take over its data.`,
      detail: `Attach the same file to each node of ${guest.name}.`,
      place: vhd.path.place,
      related: others.map((member) => ({ place: blockLabelOf(member), message: `${member.name} does not have it.` })),
      fixes: isOpenOnAllNodes(cluster, counterpart ?? vhd) ? [fix] : [],
    };
  });
}

function needsSharedDisk(resource: Resource): boolean {
  return isDiskResource(resource) || isSqlServer(resource) || resource.kind === 'file_server';
}

function isOpenOnAllNodes(cluster: Cluster, { path }: Vhd): boolean {
  const target = resolvePath(cluster, path.text);
  return target.kind === 'share' || (target.kind === 'volume' && target.disk.values.shared_volume);
}

function usePathOf({ path }: Vhd, changed: Vhd): Fix {
  const edits = [{ place: changed.path.place, newText: writeString(path.text) }];
  return { title: `Change to ${path.text}`, preferred: false, edits };
}

function attach({ path, values: { size, kind } }: Vhd, machines: readonly VirtualMachine[]): Fix {
  const attributes = { kind, size: size === undefined ? undefined : writeSize(size) };
  const statement = plainLines({ keyword: 'vhd', label: path.text, attributes }).join('\n');
  const edits = machines.map((machine) => insertStatements(machine, [statement], machine.block.items.at(-1)));
  return { title: `Attach it to ${formatSomeNames(machines)}`, preferred: false, edits };
}
