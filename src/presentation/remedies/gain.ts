/** Says what a remedy improves, for an answer whose headline does not show it. */
import type { ProblemChange, ProblemKind } from '../../analysis/remedies/problems';
import { formatRounded } from '../../model/duration';
import { formatNumber } from '../../util/text';

type Wording = (change: ProblemChange) => string;

function fewer(what: string): Wording {
  return ({ before, after }) => `The number of ${what} falls from ${formatNumber(before)} to ${formatNumber(after)}.`;
}

const wordings: Readonly<Record<ProblemKind, Wording>> = {
  applications_down: fewer('applications that stay down'),
  services_down: fewer('roles that stay down'),
  cluster_stopped: () => 'The cluster keeps running.',
  failed_expectations: fewer('failed expectations'),
  data_loss: fewer('replicas that may lack data'),
  recovery_steps: () => 'No administrator has to step in.',
  refused_actions: fewer('refused actions'),
  failed_moves: fewer('failed moves'),
  lucky_vote: () => 'It no longer matters which node loses its vote.',
  missed_targets: fewer('missed targets'),
  unrecoverable: fewer('cases without a recovery'),
  outage_seconds: ({ before, after }) =>
    `The longest outage falls from ${formatRounded(before * 1000)} to ${formatRounded(after * 1000)}.`,
  losses: fewer('cases in which a role stays down'),
  losses_beyond_memory: ({ after }) => `${after === 0 ? 'The' : 'Some'} roles that stay down only lack memory.`,
  impossible_plan: () => 'The plan is possible.',
  refused_drains: fewer('refused drains'),
  breakdowns: fewer('outages of the cluster or its storage'),
  interrupted_roles: fewer('interrupted roles'),
};

export function describeGain(change: ProblemChange): string {
  return wordings[change.kind](change);
}
