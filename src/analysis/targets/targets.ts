/** Holds everything that has a tier to its recovery targets, for each single failure (docs/targets.md). */
import { type Member, membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { type DataOwner, type Copy, destinationOf } from '../../model/copies';
import type { Server, Tier } from '../../model/elements';
import { type FaultKind, faultKinds } from '../../model/kinds';
import { quorumSetup } from '../../model/quorum';
import { isStated } from '../../model/stated';
import {
  ownersWithoutTarget,
  type Scope,
  scopes,
  type Targets,
  targetsOf,
  type TierHolder,
  tierHoldersOf,
} from '../../model/tiers';
import { isOffByDesign } from '../../run/applications';
import type { TimedAction } from '../../run/input';
import { distinct } from '../../util/arrays';
import { type Fault, isCabledNetwork, possibleFaults } from '../failures/faults';
import type { FailureOutcome, FailureSimulator } from '../failures/simulator';
import type { Progress } from '../progress';
import { holdsData } from '../recovery/copies';
import type { Recovery } from '../recovery/recovery';
import { timedRecovery } from '../recovery/timed-runs';
import {
  keepsRunning,
  rankOf,
  statusOf,
  type TargetStatus,
  targetStatuses,
  type RecoveryOption,
  withMissing,
  worstStatus,
} from '../recovery/option';
import { RecoveryOptions } from '../recovery/options';
import { listSingleFaults } from '../tolerance/single-faults';

/** The failure that is worst for one figure. */
export interface WorstCase {
  readonly status: TargetStatus;
  readonly option: RecoveryOption;
  /** Undefined if no failure makes the figure worse than it is without one. */
  readonly fault: Fault | undefined;
  /** The actions of the failure alone. */
  readonly actions: readonly TimedAction[];
}

/** How one service or application fares in one class of failures. */
export interface TargetResult {
  readonly holder: TierHolder;
  readonly tier: Tier;
  readonly scope: Scope;
  /** What is off by design has an endless RTO. */
  readonly targets: Targets;
  readonly status: TargetStatus;
  readonly downtime: WorstCase;
  readonly dataLoss: WorstCase;
}

export interface TargetsVerdict {
  readonly status: TargetStatus;
  /** By scope, applications first. Empty if nothing has a tier. */
  readonly results: readonly TargetResult[];
  /** The kinds of the failures that were tried. */
  readonly kinds: Readonly<Record<Scope, readonly FaultKind[]>>;
  /** Networks without adapters, and the building of a design without sites. */
  readonly notCounted: readonly { readonly kind: 'network' | 'building'; readonly name: string }[];
  /** What has no tier, and is needed by nothing that has one. */
  readonly withoutTarget: readonly DataOwner[];
  /** Whether a downtime includes a `reaction_time` that the design does not state. */
  readonly assumesReactionTime: boolean;
  /** The copies that are relied on. The last one of each is assumed to have succeeded. */
  readonly copies: readonly Copy[];
  /** Replica servers whose memory is assumed to be enough. */
  readonly withoutMemory: readonly Server[];
}

/** Whole networks are left out, because their switches and adapters fail instead. */
export const targetFaultKinds = faultKinds.filter((kind) => kind !== 'network');

const disasterKinds: readonly FaultKind[] = ['disk', 'storage', 'rack', 'site', 'link'];

/** A server with files counts as a storage, and a disk that is only the witness as a component. */
export function scopeOf(cluster: Cluster, { kind, key }: Pick<Fault, 'kind' | 'key'>): Scope {
  const dependsOnData = kind === 'server' || (kind === 'disk' && key === quorumSetup(cluster).disk);
  return (dependsOnData ? holdsData(cluster, { kind, key }) : disasterKinds.includes(kind)) ? 'disaster' : 'component';
}

function targetsOfHolder(cluster: Cluster, holder: TierHolder, tier: Tier, scope: Scope): Targets {
  return { ...targetsOf(tier, scope), ...(isOffByDesign(cluster, holder) && { rto_ms: Infinity }) };
}

/** Returns for each member the strictest targets that it, or anything that needs it, has. */
export function strictestTargets(cluster: Cluster, scope: Scope): ReadonlyMap<Member, Targets> {
  const strictest = new Map<Member, Targets>();
  for (const [holder, tier] of tierHoldersOf(cluster)) {
    const own = targetsOfHolder(cluster, holder, tier, scope);
    for (const member of membersBehind(cluster, holder)) {
      const { rto_ms, rpo_ms } = strictest.get(member) ?? own;
      strictest.set(member, { rto_ms: Math.min(rto_ms, own.rto_ms), rpo_ms: Math.min(rpo_ms, own.rpo_ms) });
    }
  }
  return strictest;
}

const figures = ['downtime', 'dataLoss'] as const;
const unaffected: WorstCase = { status: 'met', option: keepsRunning, fault: undefined, actions: [] };

/** By status, then by size. Of equal ones the first stays, but a storage stands for its disks. */
function isWorse(next: WorstCase, known: WorstCase, figure: (typeof figures)[number]): boolean {
  const excess =
    targetStatuses.indexOf(known.status) - targetStatuses.indexOf(next.status) ||
    rankOf(next.option, figure) - rankOf(known.option, figure);
  return excess > 0 || (excess === 0 && known.fault?.kind === 'disk' && next.fault?.kind === 'storage');
}

/** The worst cases of one scope so far. */
class WorstCases {
  readonly kinds = new Set<FaultKind>();
  readonly copies = new Set<Copy>();
  hasReaction = false;
  readonly #rows: (Omit<TargetResult, 'status' | 'downtime' | 'dataLoss'> & {
    downtime: WorstCase;
    dataLoss: WorstCase;
  })[];
  readonly #strictest: ReadonlyMap<Member, Targets>;

  constructor(
    readonly simulator: FailureSimulator,
    readonly scope: Scope,
  ) {
    const { cluster, atRest } = simulator;
    this.#strictest = strictestTargets(cluster, scope);
    this.#rows = [...tierHoldersOf(cluster)].map(([holder, tier]) => {
      const targets = targetsOfHolder(cluster, holder, tier, scope);
      return { holder, tier, scope, targets, downtime: unaffected, dataLoss: unaffected };
    });
    this.addOutcome(atRest, undefined);
  }

  addOutcome(outcome: FailureOutcome, recovery: Recovery | undefined): void {
    const { simulator, scope } = this;
    const options = new RecoveryOptions(simulator, outcome, recovery, {
      scope,
      targetsOf: (owner) => this.#strictest.get(owner),
    });
    for (const { kind } of outcome.faults) this.kinds.add(kind === 'disk' && scope === 'component' ? 'witness' : kind);
    this.#add(options.of, outcome.faults[0], outcome.actions);
  }

  addSkipped(faultKind: FaultKind): void {
    this.#add(() => withMissing(keepsRunning, { kind: 'skipped', faultKind }), undefined, []);
  }

  #add(
    optionOf: (holder: TierHolder) => RecoveryOption,
    fault: Fault | undefined,
    actions: readonly TimedAction[],
  ): void {
    for (const row of this.#rows) {
      const option = optionOf(row.holder);
      if (option === keepsRunning) continue;
      for (const copy of [option.copy, option.losesWith?.option.copy]) if (copy) this.copies.add(copy);
      this.hasReaction ||= option.parts.some(({ kind }) => kind === 'reaction');
      for (const figure of figures) {
        const next = { status: statusOf(option, figure, row.targets), option, fault, actions };
        if (isWorse(next, row[figure], figure)) row[figure] = next;
      }
    }
  }

  /** Without any failure, only what the design leaves open is a result. */
  get results(): readonly TargetResult[] {
    return this.#rows
      .map((row) => ({ ...row, status: worstStatus([row.downtime.status, row.dataLoss.status]) }))
      .filter(({ status }) => this.kinds.size > 0 || status === 'unknown');
  }
}

/** Simulates each single failure, and returns the worst for each service and application with a tier. */
export function* checkTargets(simulator: FailureSimulator): Generator<Progress, TargetsVerdict, undefined> {
  const { cluster } = simulator;
  const worst = { component: new WorstCases(simulator, 'component'), disaster: new WorstCases(simulator, 'disaster') };
  const { skipped } = yield* listSingleFaults(simulator, tierHoldersOf(cluster).size > 0 ? targetFaultKinds : [], {
    includesPools: true,
    *readOutcome(fault, outcome, progress) {
      worst[scopeOf(cluster, fault)].addOutcome(outcome, yield* timedRecovery(simulator, outcome, progress));
    },
  });
  for (const kind of skipped)
    for (const scope of distinct(possibleFaults(cluster, [kind]).map((fault) => scopeOf(cluster, fault))))
      worst[scope].addSkipped(kind);

  const all = scopes.map((scope) => worst[scope]);
  const results = all.flatMap((cases) => cases.results);
  const copies = distinct(all.flatMap((cases) => [...cases.copies]));
  const networks = possibleFaults(cluster, ['network']).filter((fault) => !isCabledNetwork(cluster, fault));
  const { settings, servers, sites } = cluster;
  return {
    status: worstStatus(results.map(({ status }) => status)),
    results,
    kinds: { component: [...worst.component.kinds], disaster: [...worst.disaster.kinds] },
    notCounted: [
      ...networks.map(({ name }) => ({ kind: 'network' as const, name })),
      ...(sites.all.length === 0 ? [{ kind: 'building' as const, name: cluster.name }] : []),
    ],
    assumesReactionTime:
      all.some(({ hasReaction }) => hasReaction) && !(settings && isStated(cluster, settings, 'reaction_time')),
    withoutTarget: ownersWithoutTarget(cluster),
    copies,
    withoutMemory: servers.all.filter(
      (server) =>
        server.values.memory === undefined &&
        copies.some((copy) => copy.kind === 'replication' && destinationOf(cluster, copy) === server),
    ),
  };
}
