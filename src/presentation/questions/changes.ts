/** The changes that end a question which no fact answers, as advice and as buttons. */
import { higherPriority } from '../../analysis/questions/failover-order';
import { placementRulesOf } from '../../analysis/questions/placement-rules';
import type { QuestionRemedy } from '../../analysis/questions/question';
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { bytesPerMb } from '../../model/memory';
import type { ChangeOffer, QuestionView } from '../../protocol/questions';
import { distinct, groupBy } from '../../util/arrays';
import { formatSome } from '../../util/text';

const maxAdvisedRoles = 20;

function formatRoles(roles: readonly Group[]): string {
  return formatSome(
    roles.map(({ name }) => name),
    maxAdvisedRoles,
  );
}

function describeRemedy(cluster: Cluster, remedy: QuestionRemedy): string {
  if (remedy.kind === 'memory') return `${remedy.option.title}.`;
  if (remedy.kind === 'failback') {
    const [home, otherHome] = distinct(remedy.roles.map((role) => placementRulesOf(cluster).startOf(role)));
    const first = home && !otherHome ? home.name : 'the current node of each';
    return `Set auto_failback = true in ${formatRoles(remedy.roles)}, with ${first} first in preferred_owners.`;
  }
  const settings = [...groupBy(remedy.roles, higherPriority)].map(
    ([priority = '', roles]) => `priority = ${priority} in ${formatRoles(roles)}`,
  );
  return `Set ${settings.join(', and ')}.`;
}

function offerOf(remedy: QuestionRemedy): ChangeOffer {
  if (remedy.kind === 'memory') {
    const sizesMb = remedy.option.nodes.map(({ needs }) => Math.floor((needs?.memory ?? 0) / bytesPerMb));
    return { label: 'Add the Memory', action: 'addMemory', texts: sizesMb.map(String) };
  }
  const texts = remedy.roles.map(({ name }) => name);
  return remedy.kind === 'failback'
    ? { label: 'Turn On Failback', action: 'enableFailback', texts }
    : { label: 'Raise the Priority', action: 'raisePriority', texts };
}

/** Each of the remedies is enough. `otherwise` is the advice if there is none. */
export function offeredChanges(
  cluster: Cluster,
  remedies: readonly QuestionRemedy[],
  otherwise: string,
): Pick<QuestionView, 'advice' | 'form'> {
  const sentences = remedies.map((remedy) => describeRemedy(cluster, remedy));
  return {
    advice: sentences.length > 0 ? sentences.join(' Or: ') : otherwise,
    form: { kind: 'change', offers: remedies.map(offerOf) },
  };
}
