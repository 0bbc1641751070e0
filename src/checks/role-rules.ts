/** The rules about roles, networks and pools. */

import type { Rule } from './rule';
import { dependencyIncomplete } from './rules/dependency/incomplete';
import { waitsForOffline } from './rules/group/waits-for-offline';
import { guestDiskNotShared } from './rules/guest/disk-not-shared';
import { networkRoleMismatch } from './rules/network/role-mismatch';
import { networkTooSlow } from './rules/network/too-slow';
import { primaryManual } from './rules/replica/primary-manual';
import { replicaVoteMissing } from './rules/replica/vote-missing';
import { resourceFailoverDisabled } from './rules/resource/failover-disabled';
import { sqlUnsupported } from './rules/resource/sql-unsupported';
import { typeMisspelled } from './rules/resource/type-misspelled';
import { folderUnavailable } from './rules/storage/folder-unavailable';

export const roleRules: readonly Rule[] = [
  dependencyIncomplete,
  waitsForOffline,
  guestDiskNotShared,
  networkRoleMismatch,
  networkTooSlow,
  primaryManual,
  replicaVoteMissing,
  resourceFailoverDisabled,
  sqlUnsupported,
  typeMisspelled,
  folderUnavailable,
];
