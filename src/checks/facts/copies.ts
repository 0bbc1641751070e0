/**
 * Facts about what replications and backups protect. They are names and numbers, and read only the name of a copy, so
 * that typing in one role or copy does not check all the others again.
 */

import type { BoundDeclaration } from '../../model/bind/declaration';
import { roleOfOwner, whyNotCopied, type DataOwner, isHyperVReplica, isRoleWithData } from '../../model/copies';
import type { VirtualMachine } from '../../model/elements';
import { runningMemory } from '../../model/memory';
import { shouldRun } from '../../model/owners';
import { isRestricted } from '../../model/ties';
import { distinct, ofEach, present } from '../../util/arrays';
import { holderKey, soleHoldersOf } from '../queries/copies';
import { allGroupsIn, groupsIn, machinesIn } from '../queries/elements';
import { noFacts, underAnyKey, type FactTable } from './fact';
import type { Checked, CopyFacts } from './types';

export function copyFactKey(copy: string, detail: string): string {
  return `${copy}\n${detail}`;
}

/** Returns each name in the `protected_by` of each virtual machine and other role of a declaration. */
function protectionsIn(bound: BoundDeclaration, { cluster, facts }: Checked) {
  const owners: readonly DataOwner[] = [...machinesIn(bound), ...allGroupsIn(bound).filter(isRoleWithData)];
  return ofEach(owners, (owner) => {
    const role = roleOfOwner(cluster, owner);
    const names = owner.values.protected_by ?? role?.values.protected_by ?? noFacts;
    const guests = ofEach(facts.guestClusterOf(owner.key), (name) =>
      present(cluster.guestClusters.get(name.toLowerCase())),
    );
    return distinct(names.map(({ key }) => key)).map((copy) => {
      const kind = cluster.replications.spelling(copy) === undefined ? 'backup' : 'replication';
      return { owner, role, copy, kind, obstacle: whyNotCopied(cluster, kind, owner, guests) };
    });
  });
}

function runningMachinesIn(
  bound: BoundDeclaration,
  { cluster }: Checked,
  hasBackup: boolean,
): readonly VirtualMachine[] {
  return machinesIn(bound).filter(({ values, group }) => {
    const role = groupsIn(bound).find(({ key }) => key === group);
    const names = values.protected_by ?? role?.values.protected_by ?? noFacts;
    const isRunning = values.state === 'running' && (!role || shouldRun(role));
    return isRunning && names.some(({ key }) => cluster.backups.spelling(key) !== undefined) === hasBackup;
  });
}

export const copyFacts: FactTable<CopyFacts> = {
  withBackup: {
    about: ['protected_by='],
    collect: (bound, design) => underAnyKey(runningMachinesIn(bound, design, true).map(() => true)),
  },
  withoutBackup: {
    about: ['virtual_machine'],
    collect: (bound, design) => underAnyKey(runningMachinesIn(bound, design, false).map(({ key }) => key)),
  },
  protectedNames: {
    about: ['protected_by='],
    collect: (bound, design) =>
      ofEach(protectionsIn(bound, design), ({ owner, copy, obstacle }) =>
        (obstacle ? [obstacle] : soleHoldersOf(design.cluster, owner).map(holderKey)).map(
          (detail) => [copyFactKey(copy, detail), owner.name] as const,
        ),
      ),
  },
  replicatedTwice: {
    about: ['protected_by='],
    collect: (bound, design) =>
      protectionsIn(bound, design)
        .filter(({ kind, obstacle }) => kind === 'replication' && !obstacle)
        // Only a second replication reads the methods.
        .filter(({ owner }, index, all) => all[index - 1]?.owner === owner || all[index + 1]?.owner === owner)
        .filter(({ copy }) => present(design.cluster.replications.get(copy)).some(isHyperVReplica))
        .filter(({ owner }, index, all) => all[index - 1]?.owner === owner)
        .map(({ copy, owner }) => [copy, owner.name] as const),
  },
  replicaBytes: {
    about: ['protected_by='],
    collect: (bound, design) =>
      ofEach(protectionsIn(bound, design), ({ owner, role, copy, kind, obstacle }) => {
        if (kind !== 'replication' || obstacle || owner.kind === 'group' || isRestricted(owner)) return noFacts;
        return owner.values.state === 'running' && (!role || shouldRun(role))
          ? [[copy, runningMemory(owner)] as const]
          : noFacts;
      }),
  },
};
