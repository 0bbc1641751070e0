/** The rule `scenario/unreachable`, explained in docs/rules/scenario/unreachable.md. */

import { millisecondsOf, writeDuration } from '../../../language/schema/units';
import type { ActionPhrase, AtStatement } from '../../../language/tree';
import type { Cluster } from '../../../model/cluster';
import type { Scenario } from '../../../model/elements';
import { startingNode } from '../../../model/owners';
import { elementsIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';
import { hasSyntaxErrors } from '../../queries/syntax';
import { reversibleActions } from './reversible-actions';

/** Finds actions that have no effect, because the element is already in the resulting state. */
export const unreachable: DeclarationRule = {
  code: 'scenario/unreachable',
  severity: 'warning',
  about: ['scenario'],
  check: (bound, { cluster }) =>
    elementsIn(bound, 'scenario')
      .filter(({ declaration }) => !hasSyntaxErrors(declaration))
      .flatMap((scenario) => inScenario(cluster, scenario)),
};

interface Step {
  readonly timeMs: number;
  readonly action: ActionPhrase;
}

function inScenario(cluster: Cluster, scenario: Scenario): readonly Found[] {
  const steps = stepsOf(scenario);
  return steps.flatMap((step, index) => {
    const before = steps.slice(0, index).filter(({ timeMs }) => timeMs < step.timeMs);
    const atOnce = steps.filter((other) => other !== step && other.timeMs === step.timeMs);
    const reason = atOnce.some(({ action }) => subjectOf(action) === subjectOf(step.action))
      ? undefined
      : (whyChangeHasNoEffect(cluster, step.action, before) ?? whyMoveHasNoEffect(cluster, step.action, before));
    if (reason === undefined) return [];
    const { declaration } = scenario;
    const written = declaration.text.slice(step.action.span.start, step.action.span.end);
    return [
      {
        message: `${reason}: '${written}' at ${writeDuration(step.timeMs)} has no effect.`,
        place: { declaration, span: step.action.span },
      },
    ];
  });
}

/** Returns the actions in order of time. */
function stepsOf({ statements }: Scenario): readonly Step[] {
  const isAction = (one: Scenario['statements'][number]): one is AtStatement => one.kind === 'at';
  return statements
    .filter(isAction)
    .flatMap(({ time, action }) => {
      const factor = time?.unit === undefined ? undefined : millisecondsOf(time.unit);
      return time && factor !== undefined && action ? [{ timeMs: Math.round(time.value * factor), action }] : [];
    })
    .sort((one, other) => one.timeMs - other.timeMs);
}

/** Returns a key for all names in an action. The two sites of a link can be named in either order. */
function subjectOf({ arguments: named }: ActionPhrase): string {
  const keys = named.flatMap(({ words }) => words.map(({ text }) => text.toLowerCase()));
  return (named[0]?.slot === 'SITE' ? keys.sort() : keys).join('\n');
}

function whyChangeHasNoEffect(cluster: Cluster, action: ActionPhrase, before: readonly Step[]): string | undefined {
  const own = reversibleActions.find((one) => action.form === one.action || action.form === one.reverse);
  if (!own || before.some((step) => own.alsoBy?.includes(step.action.form))) return undefined;
  const subject = subjectOf(action);
  const [site, otherSite] = action.arguments[0]?.slot === 'SITE' ? subject.split('\n') : [];
  if (site !== undefined && site === otherSite) return 'A link is between two different sites';
  const isOwn = ({ form }: ActionPhrase): boolean => form === own.action || form === own.reverse;
  const last = before.findLast((step) => isOwn(step.action) && subjectOf(step.action) === subject)?.action;
  const isChanged = last ? last.form === own.action : (own.fromStart?.(cluster, subject) ?? false);
  if (isChanged !== (action.form === own.action)) return undefined;
  if (own.mayEnd === true && before.length > 0) return undefined;
  return `${nameOf(action)} ${isChanged ? own.changed : own.normal}`;
}

function nameOf({ arguments: named }: ActionPhrase): string {
  return named[0]?.words[0]?.text ?? 'The witness';
}

/** Reports moves at the beginning of a scenario to the node on which the group starts. */
function whyMoveHasNoEffect(
  cluster: Cluster,
  { form, arguments: named }: ActionPhrase,
  before: readonly Step[],
): string | undefined {
  const [group, node] = named.map(({ words }) => words[0]?.text.toLowerCase());
  if (form !== 'move group' || before.length > 0 || node === undefined) return undefined;
  const moved = cluster.groups.get(group);
  const start = moved && startingNode(cluster, moved);
  return start?.key === node ? `${moved?.name ?? ''} already starts on ${start.name}` : undefined;
}
