/** The rule `language/unused`, explained in docs/rules/language/unused.md. */

import { blockHeaderOf, type Place } from '../../../language/declaration';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Disk } from '../../../model/elements';
import { adaptersOf } from '../../../model/cabling';
import { concatenated } from '../../../util/arrays';
import { classKeysOf, writtenClassOf } from '../../edits/anti-affinity';
import type { Checked } from '../../facts/types';
import { copiesIn } from '../../queries/copies';
import { isWitness } from '../../queries/disks';
import { disksIn, elementsIn, groupsIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';

/** Finds elements that nothing in the design uses. They are unnecessary, or something should use them. */
export const unused: DeclarationRule = {
  code: 'language/unused',
  severity: 'hint',
  about: ['disk', 'network', 'storage', 'switch', 'tier', 'replication', 'backup', 'anti_affinity_class_names='],
  check: (bound, design) =>
    concatenated(
      unusedDisks(bound, design),
      unusedStorages(bound, design),
      unusedNetworks(bound, design),
      unusedSwitches(bound, design),
      unusedClasses(bound, design),
      unusedTiers(bound, design),
      unusedCopies(bound, design),
    ).filter(({ place }) => !isNamedInUnreadText(design, place)),
};

/** `disks = [Data]` in a role is an error, but shows that the disk is meant to be used. */
function isNamedInUnreadText({ facts }: Checked, { declaration, span }: Place): boolean {
  const label = declaration.blocks.find(({ header }) => header === span)?.label;
  return label !== undefined && facts.unreadNames(label.text.toLowerCase()).length > 0;
}

function faded(message: string, place: Place): Found {
  return { message, place, faded: true };
}

/** The volumes that Storage Spaces Direct and Azure Local create for their own data. */
const systemVolumes = /\b(?:clusterperformancehistory|infrastructure_\d)\b/;

/** Storage Replica needs a log volume at both ends, and a design has no way to name it. */
function isReplicationLog({ disks }: Cluster, { key, values }: Disk): boolean {
  const isOnSameStorage = ({ replica, values: { storage } }: Disk): boolean =>
    replica !== undefined && [storage?.key, replica.target.key].includes(values.storage?.key);
  return key.includes('log') && disks.all.some(isOnSameStorage);
}

function unusedDisks(bound: BoundDeclaration, { cluster, facts }: Checked): readonly Found[] {
  // The list of all uses takes long to collect, so the usual ones come first.
  const isUsed = (disk: Disk): boolean =>
    facts.storedOnDisk(disk.key).length > 0 || isWitness(cluster, disk) || facts.diskUses(disk.key).length > 0;
  return disksIn(bound)
    .filter((disk) => !isUsed(disk) && !systemVolumes.test(disk.key) && !isReplicationLog(cluster, disk))
    .map((disk) => faded(`Nothing uses disk ${disk.name}: no resource, no file and no witness.`, blockHeaderOf(disk)));
}

/** A path can lead to a storage of kind smb by its name. */
function unusedStorages(bound: BoundDeclaration, { facts }: Checked): readonly Found[] {
  return elementsIn(bound, 'storage')
    .filter(({ key, values }) => values.kind !== 'smb' && facts.storageUses(key).length === 0)
    .map((storage) => faded(`Nothing uses storage ${storage.name}: it has no disks.`, blockHeaderOf(storage)));
}

/** A node without a list of networks is connected to all of them, so all networks are used. */
function unusedNetworks(bound: BoundDeclaration, { cluster, facts }: Checked): readonly Found[] {
  const networks = elementsIn(bound, 'network');
  if (networks.length === 0 || cluster.nodes.all.length === 0) return [];
  if (!cluster.nodes.all.every((node) => node.values.networks !== undefined)) return [];
  return networks
    .filter(({ key }) => facts.networkUses(key).length === 0)
    .map((one) => faded(`No node is connected to network ${one.name}.`, blockHeaderOf(one)));
}

function unusedSwitches(bound: BoundDeclaration, { cluster }: Checked): readonly Found[] {
  const { switches } = bound.parts;
  if (switches.length === 0) return [];
  const used = [
    ...[...adaptersOf(cluster), ...cluster.servers.all].flatMap(({ values }) => values.switch ?? []),
    ...cluster.switches.all.flatMap(({ values }) => values.uplinks ?? []),
  ];
  // An undeclared name may be a misspelling of the switch.
  if (used.some(({ key }) => !cluster.switches.get(key))) return [];
  return switches
    .filter((one) => !used.some(({ key }) => key === one.key))
    .map((one) => faded(`No adapter, server or uplink is connected to switch ${one.name}.`, blockHeaderOf(one)));
}

/** Finds anti-affinity classes with a single group: they have no effect. */
function unusedClasses(bound: BoundDeclaration, { cluster, facts }: Checked): readonly Found[] {
  return groupsIn(bound)
    .filter(({ values }) => values.anti_affinity_class_names)
    .flatMap((group) =>
      classKeysOf(group).flatMap((name) => {
        const written = facts.classMembers(name).length > 1 ? undefined : writtenClassOf(group, name);
        // `affinity/rule-without-effect` reports a class with the name of another role.
        if (!written || (name !== group.key && cluster.groups.get(name))) return [];
        const message = `Role ${group.name} is the only one in class ${written.text}, so the class has no effect.`;
        return faded(message, written.place);
      }),
    );
}

function unusedTiers({ parts }: BoundDeclaration, { facts }: Checked): readonly Found[] {
  return parts.tiers
    .filter(({ key }) => facts.tierUses(key).length === 0)
    .map((tier) => faded(`No application, role or virtual machine has tier ${tier.name}.`, blockHeaderOf(tier)));
}

function unusedCopies(bound: BoundDeclaration, { facts }: Checked): readonly Found[] {
  return copiesIn(bound)
    .filter(({ key }) => facts.copyUses(key).length === 0)
    .map((copy) => faded(`${copy.name} protects nothing: no protected_by names it.`, blockHeaderOf(copy)));
}
