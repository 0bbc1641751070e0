/** A service that stays down, with the last reason that the engine has recorded for it. */
import type { Cluster } from '../../model/cluster';
import { isService } from '../../model/elements';
import { findGroup } from '../../model/guest-clusters';
import { isRefusalCode, refusalReasons, type Cause, type Setting } from '../../run/causes';
import { lostResourcesOfPartialRole } from '../../run/partial-roles';
import { downSubjectsOf } from '../../run/status/statuses';
import { subjectKey, type Outage, type Run } from '../../run/trace';
import { isTemporary, type Wait, type WaitReason, type Reason } from '../../run/waits';
import { distinct, groupBy, present } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { shortListOf } from '../../util/text';
import { clauseKey, describeCauses } from './causes';
import { memoryShortageOf, type MemoryShortage } from './memory-shortage';
import { downReasonOf, downReasonTexts, type DownReason } from './reasons';
import type { Service } from './services';
import { distinctSettings, withoutLines, type Cite } from './settings';

/** A role that is down. If it is partially online, `lost` and `left` divide its services. */
interface Part {
  readonly name: string;
  readonly isPartial: boolean;
  readonly lost: readonly string[];
  readonly left: readonly string[];
}

/** A service that stays down, and why. */
export interface Loss {
  readonly service: Service;
  readonly why: DownReason;
  /** The reason as the engine has it, which can be more exact. */
  readonly exactWhy?: WaitReason | undefined;
  /** Why a resource fails, such as an address outside its subnet, or why a replica does not take over. */
  readonly detail?: string | undefined;
  /** With the reason `disk`: what it lacks, such as `disk LUN1`. */
  readonly missing?: readonly string[] | undefined;
  /** The resource that fails, takes too long, or does not come online. */
  readonly resource?: string | undefined;
  readonly causes?: readonly Cause[] | undefined;
  readonly shortage?: MemoryShortage | undefined;
  /** What is down of a service that still runs in part: roles of a guest cluster, or the role itself. */
  readonly parts?: readonly Part[] | undefined;
}

const openOutagesOf = memoize(
  (run: Run) => new Map(run.outages.filter(({ to_ms }) => to_ms === null).map((one) => [subjectKey(one.subject), one])),
);

/** Returns the outage of a service that lasts until the end of a run. */
function openOutageOf(run: Run, { kind, name }: Service): Outage | undefined {
  const open = openOutagesOf(run);
  return open.get(subjectKey({ kind, name }));
}

/** With these reasons, a service only waits for virtual machines that start or move. */
const followingOthers: ReadonlySet<WaitReason> = new Set<WaitReason>([
  'guest_quorum',
  'too_few_hosts',
  'preempted',
  'machine',
  'members',
]);

/** Returns what first kept a service from starting during an outage; undefined if its start only took time. */
export function obstacleDuring({ waits }: Outage): Wait | undefined {
  return waits.find(({ why }) => !isTemporary(why) && !followingOthers.has(why));
}

/** Returns the loss of a service that is down at the end of a run of the engine, or else was for an earlier obstacle. */
export function lossIn(run: Run, service: Service, obstacle?: Wait): Loss {
  const wait = openOutageOf(run, service)?.waits.at(-1) ?? obstacle;
  if (!wait) throw new Error(`The simulation has recorded no reason why ${service.name} is down.`);
  return lossFor(service, wait);
}

export function lossFor(service: Service, { why, detail, names, causes }: Reason): Loss {
  return {
    service,
    why: downReasonOf(why),
    exactWhy: why,
    detail: why === 'failed' || why === 'no_replica' || why === 'dependency' ? detail : undefined,
    missing: why === 'disk' ? names : undefined,
    resource: why === 'failed' || why === 'timeout' || why === 'dependency' ? names?.[0] : undefined,
    causes,
  };
}

/** Returns the longest wait of some outages that does not end by itself; undefined if they only took time. */
export function longestObstacle(outages: readonly Outage[]): Wait | undefined {
  let longest: Wait | undefined;
  let longest_ms = 0;
  for (const { waits, to_ms } of outages)
    for (const [index, wait] of waits.entries()) {
      const ms = (waits[index + 1]?.from_ms ?? to_ms ?? Infinity) - wait.from_ms;
      if (isTemporary(wait.why) || ms <= longest_ms) continue;
      longest = wait;
      longest_ms = ms;
    }
  return longest;
}

/**
 * Returns the one word that is reported for a loss. Its `why` is `memory` whenever more memory would help, but memory
 * is not blamed while a node that has enough is refused for another reason.
 */
export function blamedReason({ why, causes = [] }: Loss): DownReason {
  const other = causes.map(({ code }) => code).find((code) => code !== 'memory');
  return why === 'memory' && other && isRefusalCode(other) ? downReasonOf(refusalReasons[other]) : why;
}

/** Adds to a loss what the end of the run shows: the memory that it lacks, or which roles are down if it still runs in part. */
export function withParts(cluster: Cluster, run: Run, loss: Loss): Loss {
  const { service } = loss;
  if (service.machine)
    return loss.why === 'memory' ? { ...loss, shortage: memoryShortageOf(cluster, run, service) } : loss;
  const subjects = downSubjectsOf(cluster, run, service);
  const parts = subjects.map((subject): Part => {
    const down = lostResourcesOfPartialRole(cluster, run, subject);
    const role = down.length > 0 ? findGroup(cluster, subject.name.toLowerCase()) : undefined;
    const all = role?.resources.filter(isService).map(({ name }) => name) ?? [];
    return {
      name: subject.name,
      isPartial: down.length > 0,
      lost: all.filter((name) => down.includes(name)),
      left: all.filter((name) => !down.includes(name)),
    };
  });
  return subjects[0] === service && !parts[0]?.isPartial ? loss : { ...loss, parts };
}

/** The texts of {@link downReasonTexts} that differ for several services. */
const pluralTexts: Readonly<Partial<Record<DownReason, string>>> = {
  affinity: 'anti-affinity excludes every node that could run them',
  local_tpm: 'the certificates of their virtual TPMs are only on their first owners',
  tied_by_device: 'assigned devices tie them to their nodes before Windows Server 2025',
  no_device: 'no node that could run them has a free device for them',
  threshold: 'their roles have reached their failover thresholds',
  already_tried: 'they failed on every node that could run them',
  down: 'every node that could run them is down',
  paused: 'the nodes that could run them are paused',
  isolated: 'the nodes that could run them are isolated',
  quarantined: 'the nodes that could run them are quarantined',
  ranked_lower: 'the cluster found no node for them',
  cut_off: 'clients cannot reach them: their nodes have lost the network',
  dependency: 'resources they depend on do not come online',
  no_auto_start: 'their priority is no_auto_start, so they are moved but not started',
  not_clustered: 'they are not clustered, and their nodes are down',
  too_few_hosts: 'too few of their virtual machines are available',
};

/** The texts for reasons that the JSON output has no word for. They fit one service and several. */
const exactTexts: Readonly<Partial<Record<WaitReason, string>>> = {
  other_processors: 'a saved state cannot be restored on other processors',
  no_partner: 'no other node can confirm that the remaining client network works',
};

/** These follow the name of a resource. */
const resourceTexts: Readonly<Partial<Record<WaitReason, string>>> = {
  failed: 'has failed and does not start again',
  timeout: 'needs longer to start than its pending timeout',
};

/** The reasons that follow from one attribute: of the service, its resource or the cluster. */
const ownSettings: Readonly<Partial<Record<string, Required<Omit<Setting, 'name'>>>>> = {
  local_tpm: { kind: 'virtual_machine', attribute: 'virtual_tpm' },
  tied_by_device: { kind: 'virtual_machine', attribute: 'assigned_devices' },
  no_device: { kind: 'virtual_machine', attribute: 'assigned_devices' },
  too_few_processors: { kind: 'virtual_machine', attribute: 'processors' },
  not_clustered: { kind: 'virtual_machine', attribute: 'host' },
  threshold: { kind: 'group', attribute: 'failover_threshold' },
  no_auto_start: { kind: 'group', attribute: 'priority' },
  timeout: { kind: 'resource', attribute: 'online_time' },
  no_domain: { kind: 'cluster', attribute: 'domain_controllers' },
};

function ownSetting({ service, resource }: Loss, why: string): Setting | undefined {
  const own = ownSettings[why];
  if (!own) return undefined;
  const names: Partial<Record<Setting['kind'], string | undefined>> = {
    virtual_machine: service.machine?.name,
    group: service.group?.name,
    resource,
    cluster: 'the cluster',
  };
  const name = names[own.kind];
  return name === undefined ? undefined : { ...own, name };
}

function causesOf(loss: Loss): readonly Cause[] {
  return (loss.causes ?? []).map((cause) =>
    cause.setting ? cause : { ...cause, setting: ownSetting(loss, cause.code) },
  );
}

/** Returns the settings that the reasons of some losses are about. */
export function settingsBehind(losses: readonly Loss[]): readonly Setting[] {
  return distinctSettings(
    losses.flatMap((loss) =>
      loss.causes
        ? causesOf(loss).flatMap(({ setting }) => present(setting))
        : present(ownSetting(loss, loss.exactWhy ?? loss.why)),
    ),
  );
}

/** Returns the causes of a loss, unless the text of its reason says as much. */
function furtherCauses({ why, causes = [] }: Loss): readonly Cause[] {
  const isSaid = why === 'no_replica' || causes.every(({ code }) => code === why && code in ownSettings);
  return isSaid ? [] : causes;
}

/** Is equal for losses that one sentence explains. */
export function reasonKey(loss: Loss): string {
  // Each virtual machine lacks a file of its own.
  const detail = loss.exactWhy === 'dependency' ? loss.exactWhy : loss.detail;
  return [loss.why, detail, ...distinct(furtherCauses(loss).map(clauseKey))].join(';');
}

/** Returns `resource ERP Configuration does not come online: B cannot find …`. Of several obstacles, the first is an example. */
function describeOfflineResources(losses: readonly Loss[]): string {
  const names = distinct(losses.flatMap(({ resource }) => resource ?? []));
  const [detail, otherDetail] = distinct(losses.flatMap((loss) => loss.detail ?? []));
  const who = names.length === 1 ? `resource ${shortListOf(names, 1)} does` : `resources ${shortListOf(names, 2)} do`;
  const example = otherDetail === undefined ? '' : 'for example, ';
  return `${who} not come online${detail === undefined ? '' : `: ${example}${detail}`}`;
}

function describeWithoutCauses(why: DownReason, losses: readonly Loss[]): string {
  const common = <T>(valueOf: (loss: Loss) => T): T | undefined => {
    const values = distinct(losses.map(valueOf));
    return values.length === 1 ? values[0] : undefined;
  };
  const missing = why === 'disk' ? distinct(losses.flatMap((loss) => loss.missing ?? [])) : [];
  if (missing.length > 0) return `${shortListOf(missing, 3)} ${missing.length === 1 ? 'is' : 'are'} unavailable`;
  if (losses.every(({ exactWhy, resource }) => exactWhy === 'dependency' && resource !== undefined))
    return describeOfflineResources(losses);
  const detail = common((loss) => loss.detail);
  if (detail) return why === 'no_replica' ? `${downReasonTexts[why]}: ${detail}` : detail;
  const exactWhy = common((loss) => loss.exactWhy);
  const ofResource = exactWhy && resourceTexts[exactWhy];
  if (ofResource)
    return `${common(({ resource }) => resource && `resource ${resource}`) ?? 'a resource'} ${ofResource}`;
  return (
    (exactWhy && exactTexts[exactWhy]) ?? (losses.length > 1 ? pluralTexts[why] : undefined) ?? downReasonTexts[why]
  );
}

/** Returns the reason of the first loss, to follow the names of all: `disk LUN1 is unavailable`, `B has no virtual switch DMZ`. */
export function describeReason(losses: readonly Loss[], cite: Cite = withoutLines): string {
  const [first] = losses;
  if (!first) return '';
  const key = reasonKey(first);
  const alike = losses.filter((loss) => reasonKey(loss) === key);
  if (furtherCauses(first).length === 0) return describeWithoutCauses(first.why, losses) + cite(settingsBehind(alike));
  const causes = alike.flatMap(causesOf);
  if (causes.some(({ code }) => isRefusalCode(code))) return describeCauses(causes, alike.length, cite);
  return `${describeWithoutCauses(first.why, alike)}: ${describeCauses(causes, alike.length, cite)}`;
}

/** Says why a forced failover does not bring some services back; empty without any. */
export function describeFutileFailover(losses: readonly Loss[] = []): string {
  const sentences = [...groupBy(losses, reasonKey).values()].map((some) => {
    const names = some.map(({ service }) => service.name);
    return `A forced failover would not bring back ${shortListOf(names, 3)}: ${describeReason(some)}.`;
  });
  return sentences.join(' ');
}
