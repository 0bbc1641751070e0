/** What is wrong in an answer, in numbers. The search for remedies orders answers by them. */

export type ProblemKind =
  | 'applications_down'
  | 'services_down'
  | 'cluster_stopped'
  | 'failed_expectations'
  | 'data_loss'
  | 'recovery_steps'
  | 'refused_actions'
  | 'failed_moves'
  | 'lucky_vote'
  | 'missed_targets'
  | 'unrecoverable'
  | 'outage_seconds'
  /** A service counts once for each failure after which it stays down. */
  | 'losses'
  | 'losses_beyond_memory'
  | 'impossible_plan'
  | 'refused_drains'
  | 'breakdowns'
  | 'interrupted_roles';

/** The gravest first. All answers of a trial have the same kinds in the same order. */
export type Problems = readonly (readonly [kind: ProblemKind, count: number])[];

export interface ProblemChange {
  readonly kind: ProblemKind;
  readonly before: number;
  readonly after: number;
}

/** Returns the problems in which two answers differ, the gravest first. */
export function changedProblems(earlier: Problems, later: Problems): readonly ProblemChange[] {
  return earlier
    .map(([kind, before], index) => ({ kind, before, after: later[index]?.[1] ?? 0 }))
    .filter(({ before, after }) => before !== after);
}
