/** What in a design is behind a reason. The engine records this with the reason, and `analysis/failures/causes.ts` words it. */
import type { ElementKind } from '../model/kinds';
import { isSameList } from '../util/arrays';

/** The attributes that a reason or a part of a downtime can name. Saved simulations contain these words. */
export const settingAttributes = [
  'arbiter',
  'assigned_devices',
  'boot_time',
  'cluster_enforced_anti_affinity',
  'cross_site_delay',
  'cross_site_threshold',
  'cross_subnet_delay',
  'cross_subnet_threshold',
  'destination',
  'domain_controllers',
  'failover_mode',
  'failover_threshold',
  'features',
  'host',
  'interval',
  'looks_alive_poll_interval',
  'memory',
  'minimum',
  'mirrored',
  'mode',
  'monitored',
  'mttr',
  'networks',
  'node_weight',
  'nodes',
  'offline_time',
  'online_time',
  'path_timeout',
  'possible_owners',
  'priority',
  'processor_generation',
  'processor_vendor',
  'processors',
  'reaction_time',
  'reconnect_time',
  'regroup_time',
  'repair_time',
  'resiliency',
  'resiliency_default_period',
  'resiliency_period',
  'restore_speed',
  'retry_period_on_failure',
  'same_subnet_delay',
  'same_subnet_threshold',
  'site',
  'starts_after',
  'state',
  'switches',
  'virtual_switches',
  'virtual_tpm',
  'witness',
  'witness_site',
] as const;

export type SettingAttribute = (typeof settingAttributes)[number];

/** An element, or one of its attributes. A `witness` has the name of its cluster or guest cluster. */
export interface Setting {
  readonly kind: ElementKind;
  readonly name: string;
  readonly attribute?: SettingAttribute | undefined;
}

/** Why some nodes do not take a role, each with the reason that it counts as. */
export const refusalReasons = {
  affinity_rule: 'affinity',
  enforced_rule: 'affinity',
  enforced_class: 'affinity',
  processor_generation: 'other_processors',
  processor_vendor: 'other_processors',
  virtual_switch: 'no_network',
  no_network: 'no_network',
  no_path: 'no_path',
  no_replica: 'no_replica',
  no_device: 'no_device',
  local_tpm: 'local_tpm',
  tied_by_device: 'tied_by_device',
  too_few_processors: 'too_few_processors',
  features: 'not_possible_owner',
  not_possible_owner: 'not_possible_owner',
  quarantined: 'quarantined',
  paused: 'paused',
  already_tried: 'already_tried',
  memory: 'memory',
} as const;

export type RefusalCode = keyof typeof refusalReasons;

export function isRefusalCode(code: string): code is RefusalCode {
  return Object.hasOwn(refusalReasons, code);
}

/** Why a mirror does not serve although one of its arrays runs. */
const mirrorCauseCodes = [
  'no_arbiter',
  'no_preferred_array',
  'arbiter_lost',
  'array_outdated',
  'array_cut_off',
] as const;

export type MirrorCauseCode = (typeof mirrorCauseCodes)[number];

export function isMirrorCause(cause: Cause): cause is Cause & { readonly code: MirrorCauseCode } {
  return mirrorCauseCodes.some((code) => code === cause.code);
}

/** Saved simulations contain these words. */
export const causeCodes = [
  ...Object.keys(refusalReasons).filter(isRefusalCode),
  'no_witness',
  'witness_site',
  'witness_lost',
  'majority_site',
  'no_vote',
  'resiliency',
  'pool_quorum',
  'storage_site',
  'storage_paths',
  ...mirrorCauseCodes,
] as const;

export type CauseCode = (typeof causeCodes)[number];

export interface Cause {
  readonly code: CauseCode;
  /** The nodes that refuse the role, or have no vote. */
  readonly nodes?: readonly string[] | undefined;
  /** What it is about, such as a rule, a virtual switch, a site or an array. */
  readonly name?: string | undefined;
  readonly setting?: Setting | undefined;
}

const none: readonly never[] = [];

function isSameCause({ code, name, setting, nodes = none }: Cause, other: Cause | undefined): boolean {
  if (code !== other?.code) return false;
  return name === other.name && setting?.name === other.setting?.name && isSameList(nodes, other.nodes ?? none);
}

export function areSameCauses(left: readonly Cause[] = none, right: readonly Cause[] = none): boolean {
  if (left === right) return true;
  return left.length === right.length && left.every((cause, index) => isSameCause(cause, right[index]));
}
