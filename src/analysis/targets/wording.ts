/** The results of targets in words. The warning, the command, the page and the report use these. */
import type { Member } from '../../model/applications';
import type { Copy } from '../../model/copies';
import { formatAtLeast, formatRoundedUp } from '../../model/duration';
import { elementKinds } from '../../model/kinds';
import { formatMemory, bytesPerMb } from '../../model/memory';
import type { Scope, TierHolder } from '../../model/tiers';
import { distinct } from '../../util/arrays';
import { formatCount, formatList, formatSome, paragraph } from '../../util/text';
import { describeReason, type Loss } from '../failures/losses';
import type { Service } from '../failures/services';
import {
  describeByReason,
  describeDown,
  formatFailed,
  formatServiceCount,
  formatServiceNames,
} from '../failures/wording';
import type { MissingFact, TargetStatus, RecoveryOption } from '../recovery/option';
import type { IncompleteCopy } from './lost-copies';
import type { FigureName } from './misses';
import type { TargetResult, WorstCase, UnjudgedResult } from './targets';

/** Returns `Shop, DB and 6 more`. */
export function formatHolders(holders: readonly Member[], maxNames = 2): string {
  return formatSome(distinct(holders.map(({ name }) => name)), maxNames);
}

/** Returns `1 application and 8 VMs`. */
export function formatHolderCount(holders: readonly TierHolder[]): string {
  const services = holders.filter((holder) => holder.kind !== 'application');
  const applications = holders.length - services.length;
  return formatList([
    ...(applications > 0 ? [formatCount(applications, 'application')] : []),
    ...(services.length > 0 ? [formatServiceCount(services, 'VM')] : []),
  ]);
}

/** Returns `if SAN is lost`, `if HV-01 fails` or `even without a failure`; empty if no failure could be judged. */
export function describeFailure({ fault, status }: WorstCase, scope: Scope): string {
  if (fault) return `if ${formatFailed(fault)} ${scope === 'disaster' ? 'is lost' : 'fails'}`;
  return status === 'unknown' || status === 'met' ? '' : 'even without a failure';
}

/** Why a copy does not start, after the name of its host. */
const replicaObstacleTexts: Readonly<Record<NonNullable<RecoveryOption['cannotStart']>, string>> = {
  memory: 'has too little memory',
  cut_off: 'is cut off',
  devices: 'lacks the assigned devices',
  local_tpm: 'lacks the certificates of the virtual TPM',
};

/** Returns `Standby is cut off`; undefined if the copy of an option starts. */
export function describeCopyObstacle({ copy, cannotStart, lackingMemory }: RecoveryOption): string | undefined {
  const host = copy?.kind === 'replication' ? (copy.values.destination?.name ?? '') : 'the new host';
  if (lackingMemory)
    return `${host} has ${formatMemory(lackingMemory / bytesPerMb)} too little memory for all the replicas that start in the same turn`;
  return cannotStart && `${host} ${replicaObstacleTexts[cannotStart]}`;
}

/** Returns `Until a repair, DB stays down: no node has enough free memory.`; empty without losses. */
export function describeUntilRepair(losses: readonly Loss[]): string {
  const describe = (some: readonly Service[], why: string): string =>
    `Until a repair, ${describeDown(some, losses, formatServiceNames)}: ${why}.`;
  return paragraph(...describeByReason(losses, describe));
}

/** Returns `G is down because the guest cluster has lost quorum: it has no witness.`; undefined if it only takes time. */
export function describeObstacle({ obstacle }: RecoveryOption): string | undefined {
  return obstacle && `${obstacle.service.name} is down because ${describeReason([obstacle])}.`;
}

export function describeLostCopy(
  { copy, place }: { readonly copy: Copy; readonly place: { readonly name: string } },
  { fault }: WorstCase,
): string {
  return `The ${copy.kind === 'backup' ? 'backup' : 'replica'} on ${place.name} is lost${fault ? ` with ${formatFailed(fault)}` : ''}.`;
}

export function describeIncompleteCopy({ copy, owner, why }: IncompleteCopy): string {
  const disks = owner.kind === 'virtual_machine' ? owner.passthroughDisks.map(({ disk }) => disk.name) : [];
  const leftOut = {
    passthrough_disk: `the pass-through ${disks.length === 1 ? 'disk' : 'disks'} ${formatSome(disks)} of ${owner.name}`,
    shared_disk: `the shared disks of ${owner.name}`,
    guest_cluster: `${owner.name}, which is a member of a guest cluster`,
    no_machine: `${owner.name}, which is not a virtual machine`,
  };
  return `${copy.name} cannot copy ${leftOut[why]}.`;
}

/** Returns the option that decides how much data is lost. */
export function optionOfLoss(option: RecoveryOption): RecoveryOption {
  return option.losesWith?.option ?? option;
}

export function targetOf({ targets }: Pick<UnjudgedResult, 'targets'>, figure: FigureName): number {
  return figure === 'downtime' ? targets.rto_ms : targets.rpo_ms;
}

/** A smaller lower bound only says that something is lost. */
const minBound_ms = 1000;

/** Returns a figure for a cell: `7 min 41 s`, `none`, `unknown` or `until repaired`. */
export function formatFigure(result: Pick<UnjudgedResult, FigureName | 'targets'>, figure: FigureName): string {
  const { option, status, fault, doubt } = result[figure];
  const { ms, missing } = option[figure];
  if (ms === Infinity && figure === 'dataLoss') return 'all';
  if (ms === Infinity)
    return option.method === 'unrecoverable'
      ? 'never back'
      : !missing && (option.cannotStart ?? option.delayedBy)
        ? 'does not start'
        : fault
          ? 'until repaired'
          : 'does not run';
  if ((missing ?? doubt) && status !== 'missed') return 'unknown';
  if (missing) return ms < minBound_ms ? 'the last writes' : formatAtLeast(ms);
  if (ms === 0) return 'none';
  const target_ms = targetOf(result, figure);
  return formatRoundedUp(ms, ms <= target_ms ? target_ms : Infinity);
}

/** Returns `is down for 7 min 41 s` or `loses up to 5 min of data`. */
export function describeFigure(result: TargetResult, figure: FigureName): string {
  const [{ ms, missing }, text] = [result[figure].option[figure], formatFigure(result, figure)];
  if (figure === 'downtime') return ms === 0 ? 'keeps running' : ms === Infinity ? 'stays down' : `is down for ${text}`;
  if (missing) return 'can lose data';
  return ms === 0 ? 'loses no data' : ms === Infinity ? 'loses all data' : `loses up to ${text} of data`;
}

/** Returns `misses its targets` or `meet their targets`, to follow the names of `count` holders. */
export function describeStatus(
  status: TargetStatus,
  count: number,
  targets = `${count === 1 ? 'its' : 'their'} targets`,
): string {
  if (status === 'unrecoverable') return 'cannot be recovered';
  const verbs = { missed: ['misses', 'miss'], unknown: ['may miss', 'may miss'], met: ['meets', 'meet'] } as const;
  return `${verbs[status][count === 1 ? 0 : 1]} ${targets}`;
}

/** Says why a figure is not known. */
export function describeMissing(missing: MissingFact): string {
  const unsaid = (what: string): string => `The design does not say ${what}.`;
  switch (missing.kind) {
    case 'lag':
      return unsaid(`how far the replica on ${missing.element.name} can be behind`);
    case 'restore_speed':
      return unsaid(`how fast ${missing.element.name} restores`);
    case 'size':
      return unsaid(`how large ${missing.element.name} is`);
    case 'site':
      return unsaid(`in which site ${missing.element.name} is`);
    case 'mttr':
      return unsaid(`how long the repair of ${missing.element.name} takes`);
    case 'data_size':
      return unsaid(`how much data ${missing.element.name} holds`);
    case 'protected_by':
      return unsaid(`which backup holds the data of ${missing.element.name}`);
    case 'owner':
      return unsaid(`on which node ${missing.element.name} is set up`);
    case 'host':
      return unsaid(`on which node ${missing.element.name} runs`);
    case 'state':
      return unsaid(`whether ${missing.element.name} runs, which has the priority no_auto_start`);
    case 'cycle':
      return `${formatSome(missing.members.map(({ name }) => name))} ${missing.members.length > 1 ? 'wait for each other' : 'waits for itself'}.`;
    case 'domain':
      if (missing.back.missing) return 'No domain controller is known to be back in time.';
      return `Every domain controller is destroyed, and ${missing.back.ms === Infinity ? 'none comes back' : `the first is back after ${formatRoundedUp(missing.back.ms)}`}.`;
    case 'files':
      return unsaid(`which files or disks hold the data of ${missing.element.name}`);
    case 'replicas':
      return `The replicas of ${missing.element.name} are unknown. Replace its resource with an availability_group block that lists them.`;
    case 'outdated':
      return `The replica on ${missing.element.name} takes over after it has lost contact.`;
    case 'both_serve':
      return `Both arrays of ${missing.element.name} serve without reaching each other.`;
    case 'second_replication':
      return `${missing.element.name} is a second replication, but Hyper-V sends a virtual machine to one server only.`;
    case 'ambiguous_destination':
      return `The destination ${missing.element.values.destination?.name ?? ''} of ${missing.element.name} is the name of several elements, so the copy may be lost too. Rename or remove one of them.`;
    case 'backup_machine':
      return `The largest disk of ${missing.element.name} is left, but ${missing.element.name} has to be set up again before it can restore. Keep all its files on the storage of the backups.`;
    case 'not_tested':
      return `The loss of ${formatList(missing.untested.faults.map(formatFailed))} is not tested.`;
    case 'no_disaster':
      return 'No disaster that was tried reaches it. Declare a site, and put the nodes in it.';
    case 'skipped':
      return `The design has too many ${elementKinds[missing.faultKind].plural} to fail each of them.`;
  }
}
