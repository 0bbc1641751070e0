/** One option to recover from a failure, with its downtime and its loss of data, and how it compares with a target. */
import type { Member } from '../../model/applications';
import type { Copy, DataHolder } from '../../model/copies';
import type { Backup, Disk, Element, Replica, Server, Storage, Vhd, Group, VirtualMachine } from '../../model/elements';
import type { FaultKind } from '../../model/kinds';
import type { Targets } from '../../model/tiers';
import type { TimedAction } from '../../run/input';
import type { OutagePart } from '../downtime/parts';
import type { Loss } from '../failures/losses';
import type { UntestedFaults } from '../failures/outcome';

/** These words are part of the JSON output. */
export type RecoveryMethod =
  'none' | 'automatic' | 'administrator' | 'repair' | 'replication' | 'backup' | 'unrecoverable';

/** Why a figure is not known. Those before `files` are named after the attribute that the element lacks. */
export type MissingFact =
  | { readonly kind: 'lag'; readonly element: Replica }
  | { readonly kind: 'restore_speed'; readonly element: Backup }
  | { readonly kind: 'size'; readonly element: Vhd | Disk }
  | { readonly kind: 'site'; readonly element: Server | Storage }
  | { readonly kind: 'mttr'; readonly element: Element<Exclude<FaultKind, 'witness' | 'link' | 'array'>> }
  | { readonly kind: 'data_size'; readonly element: Server | Element<'availability_group'> }
  | { readonly kind: 'protected_by'; readonly element: Server }
  | { readonly kind: 'owner' | 'state'; readonly element: Group }
  | { readonly kind: 'host'; readonly element: VirtualMachine }
  | { readonly kind: 'files' | 'replicas'; readonly element: DataHolder }
  /** These wait for each other. */
  | { readonly kind: 'cycle'; readonly members: readonly Member[] }
  /** Every domain controller is destroyed. `back`: when the first one serves again. */
  | { readonly kind: 'domain'; readonly back: Figure }
  /** A synchronous replica takes over after it has lost contact. */
  | { readonly kind: 'outdated'; readonly element: Replica }
  /** Both arrays of a mirror serve without reaching each other. */
  | { readonly kind: 'both_serve'; readonly element: Storage }
  /** Hyper-V sends a virtual machine to one server only, which can pass it on. */
  | { readonly kind: 'second_replication'; readonly element: Copy }
  /** Another element with the name of its destination is lost. */
  | { readonly kind: 'ambiguous_destination'; readonly element: Copy }
  /** The virtual machine with the backups is destroyed, but its largest disk is left. */
  | { readonly kind: 'backup_machine'; readonly element: DataHolder }
  | { readonly kind: 'not_tested'; readonly untested: UntestedFaults }
  /** The design has no sites, and no other disaster reaches the service. */
  | { readonly kind: 'no_disaster' }
  | { readonly kind: 'skipped'; readonly faultKind: FaultKind };

/** A downtime, or the period whose data is lost. */
export interface Figure {
  /** Infinity: until repaired, or all data. With a missing fact, it is at least this. */
  readonly ms: number;
  readonly missing?: MissingFact | undefined;
}

/** One term of the sum that a downtime is. */
export interface DowntimePart extends Figure {
  readonly kind:
    | 'detection'
    | 'resiliency'
    | 'waiting'
    | 'reaction'
    | 'steps'
    | 'repair'
    | 'retries'
    | 'between_outages'
    | 'node_boot'
    | 'restore'
    | 'start'
    | 'reconnect';
  /** What the simulation says about it. */
  readonly simulated?: OutagePart;
  /** What a restore copies until then. */
  readonly bytes?: number;
}

export interface RecoveryOption {
  readonly method: RecoveryMethod;
  readonly downtime: Figure;
  readonly dataLoss: Figure;
  readonly parts: readonly DowntimePart[];
  /** With these, `simulate` shows the downtime. Undefined if that is calculated, or has no end. */
  readonly actions?: readonly TimedAction[] | undefined;
  readonly copy?: Copy | undefined;
  /** What keeps it, or the service that it waits for, from failing over at once. */
  readonly obstacle?: Loss | undefined;
  /** Why the copy does not start. */
  readonly cannotStart?: 'memory' | 'cut_off' | 'local_tpm' | 'devices' | undefined;
  /** Bytes of memory that the server lacks for the turn of the replica. */
  readonly lackingMemory?: number;
  /** The option of its replica, if that does not start. */
  readonly blockedReplica?: RecoveryOption;
  /** What it still waits for when its own data is ready. */
  readonly delayedBy?: Member | undefined;
  /** For what follows its needs: the member that it waits for longest, and the one that loses most. */
  readonly waitsFor?: Member | undefined;
  readonly losesWith?: { readonly member: Member; readonly option: RecoveryOption } | undefined;
}

export const zero: Figure = { ms: 0 };
export const endless: Figure = { ms: Infinity };
export const keepsRunning: RecoveryOption = { method: 'none', downtime: zero, dataLoss: zero, parts: [] };
export const unrecoverable: RecoveryOption = {
  method: 'unrecoverable',
  downtime: endless,
  dataLoss: endless,
  parts: [],
};

export function isSimulated({ method }: RecoveryOption): boolean {
  return method !== 'replication' && method !== 'backup' && method !== 'unrecoverable';
}

/** Checks whether a service keeps running, or returns without an administrator and without a repair. */
export function isBackByItself({ method, downtime }: RecoveryOption): boolean {
  return (method === 'none' || method === 'automatic') && downtime.ms < Infinity;
}

export const neverBack: RecoveryOption = { method: 'repair', downtime: endless, dataLoss: zero, parts: [] };

/** The fact that makes a figure endless comes first. */
function missingIn(figures: readonly Figure[]): MissingFact | undefined {
  return (figures.find(({ ms }) => ms === Infinity) ?? figures.find(({ missing }) => missing))?.missing;
}

export function largestFigure(figures: readonly Figure[]): Figure {
  return { ms: figures.reduce((most, { ms }) => Math.max(most, ms), 0), missing: missingIn(figures) };
}

export function sumOfFigures(figures: readonly Figure[]): Figure {
  return { ms: figures.reduce((sum, { ms }) => sum + ms, 0), missing: missingIn(figures) };
}

/** Returns an option whose figures are only lower bounds if a fact is missing. */
export function withMissing(option: RecoveryOption, missing: MissingFact | undefined): RecoveryOption {
  if (!missing) return option;
  const open = (figure: Figure): Figure => largestFigure([{ ms: 0, missing }, figure]);
  return { ...option, downtime: open(option.downtime), dataLoss: open(option.dataLoss) };
}

/** More than any time of a design, in ms. */
const beyondAll = 1e15;

/** Returns a number that orders figures: the known ones, then the unknown, the endless, and the unrecoverable. */
export function rankOf(option: RecoveryOption, figure: 'downtime' | 'dataLoss'): number {
  const { ms, missing } = option[figure];
  if (ms === Infinity) return (option.method === 'unrecoverable' ? 3 : 2) * beyondAll;
  return missing ? beyondAll + ms : ms;
}

/** The worst first. These words are part of the JSON output. */
export const targetStatuses = ['unrecoverable', 'missed', 'unknown', 'met'] as const;
export type TargetStatus = (typeof targetStatuses)[number];

export function worstStatus(statuses: readonly TargetStatus[]): TargetStatus {
  return targetStatuses.find((status) => statuses.includes(status)) ?? 'met';
}

/** Compares one figure of an option with its target. Equal is met, and so is an endless target. */
export function statusOf(
  option: RecoveryOption,
  figure: 'downtime' | 'dataLoss',
  { rto_ms, rpo_ms }: Targets,
): TargetStatus {
  const [{ ms, missing }, target_ms] = [option[figure], figure === 'downtime' ? rto_ms : rpo_ms];
  if (option.method === 'unrecoverable') return 'unrecoverable';
  if (ms > target_ms) return 'missed';
  return missing && target_ms < Infinity ? 'unknown' : 'met';
}

export function isMissed(status: TargetStatus): boolean {
  return status === 'missed' || status === 'unrecoverable';
}

/** Returns the fastest of the options that meet the targets; else of those that may; else of all. */
export function chooseOption(options: readonly RecoveryOption[], targets: Targets | undefined): RecoveryOption {
  const fit = (option: RecoveryOption): number =>
    targets
      ? targetStatuses.indexOf(
          worstStatus([statusOf(option, 'downtime', targets), statusOf(option, 'dataLoss', targets)]),
        )
      : 0;
  const [best] = options.toSorted(
    (left, right) =>
      fit(right) - fit(left) ||
      rankOf(left, 'downtime') - rankOf(right, 'downtime') ||
      rankOf(left, 'dataLoss') - rankOf(right, 'dataLoss'),
  );
  return best ?? unrecoverable;
}

/** Returns an option with the loss of another, if that is larger. */
export function withLossOf(option: RecoveryOption, other: RecoveryOption): RecoveryOption {
  const { losesWith } = other.dataLoss.ms > option.dataLoss.ms ? other : option;
  return { ...option, dataLoss: largestFigure([option.dataLoss, other.dataLoss]), losesWith };
}

/** Returns the later of two options that both have to end, with the larger loss. */
export function later(first: RecoveryOption, second: RecoveryOption): RecoveryOption {
  const excess = second.downtime.ms - first.downtime.ms || rankOf(second, 'downtime') - rankOf(first, 'downtime');
  const [slower, faster] = excess > 0 ? [second, first] : [first, second];
  return { ...withLossOf(slower, faster), downtime: largestFigure([slower.downtime, faster.downtime]) };
}
