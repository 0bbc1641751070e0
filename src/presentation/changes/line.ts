/** Builds the line of one effect. */
import { type FailureKind, leavesOutNetwork } from '../../analysis/changes/same-failures';
import type { Fault } from '../../analysis/failures/faults';
import { formatAny, formatFailed } from '../../analysis/failures/wording';
import type { Cluster } from '../../model/cluster';
import type { EffectLine } from '../../protocol/effect-lines';
import type { TimedAction } from '../../run/input';
import { capitalised, paragraph } from '../../util/text';
import { formatAction } from '../verdict';

/** The clause is capitalized, so it must not begin with a name. */
export function effectLine(clause: string, detail = '', actions: readonly TimedAction[] = []): EffectLine {
  const headline = capitalised(clause);
  return { text: paragraph(headline, detail), headline, clause, detail, actions: actions.map(formatAction) };
}

/** Returns `any one node` or `the witness`. It only names what is tried in `cluster`. */
export function formatAnyFailure(cluster: Cluster, kind: FailureKind): string {
  if (kind === 'at_rest') return 'nothing';
  if (kind === 'network' && leavesOutNetwork(cluster)) return `${formatAny([kind])} without adapters`;
  return kind === 'witness' ? 'the witness' : formatAny([kind]);
}

const lostKinds: readonly Fault['kind'][] = ['disk', 'storage', 'rack', 'site'];

/** Returns `if SAN is lost`. If the fault is one of several, it returns `if HV-01 or another node fails`. */
export function describeIf(fault: Fault | undefined, isExample = false): string {
  if (!fault) return 'even without a failure';
  const others = isExample ? ` or another ${fault.kind}` : '';
  return `if ${formatFailed(fault)}${others} ${lostKinds.includes(fault.kind) ? 'is lost' : 'fails'}`;
}
