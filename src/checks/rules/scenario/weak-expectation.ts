/** The rule `scenario/weak-expectation`, explained in docs/rules/scenario/weak-expectation.md. */

import { durationUnits, writeDuration } from '../../../language/schema/units';
import { isAtLeast } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import { durationOf } from '../../../model/duration';
import type { Group } from '../../../model/elements';
import { replaceValue } from '../../edits/value-fixes';
import type { DeclarationRule, Found } from '../../rule';
import {
  expectsService,
  kindOfSubject,
  roleFailingOver,
  roleOfTerm,
  rolesNeededBy,
  wordsOnlyInTitle,
  timedScenariosIn,
  type Expectation,
  type TimedScenario,
} from './steps';

/** Finds expectations that say nothing about how the cluster handles the actions of their scenario. */
export const weakExpectation: DeclarationRule = {
  code: 'scenario/weak-expectation',
  severity: 'hint',
  about: ['scenario'],
  check: (bound, { cluster }) =>
    timedScenariosIn(bound).flatMap((timed) => {
      const [first] = timed.expectations;
      const message = first && (whyNothingIsTested(cluster, timed) ?? whyTitleIsNotTested(cluster, timed));
      const related = timed.steps.slice(0, 1).map(({ place }) => ({ place, message: 'The first action is here.' }));
      return [
        ...(first && message ? [{ message, place: first.place, related }] : []),
        ...(message ? [] : aboveFirstAction(timed).map((found) => ({ ...found, related }))),
        ...timed.expectations.flatMap((expectation) => unusualLimit(cluster, timed, expectation)),
      ];
    }),
};

function whyNothingIsTested(cluster: Cluster, { steps, expectations }: TimedScenario): string | undefined {
  const [first, second] = steps;
  if (!first) {
    const awaitsAction = expectations.some(
      ({ term, time }) => time?.kind === 'within' || term.kind === 'outage' || term.kind === 'no_outage',
    );
    return awaitsAction ? "Nothing happens in this scenario: it has no 'at' line." : undefined;
  }
  if (expectations.every(({ toMs }) => toMs <= first.timeMs))
    return `Every expectation is checked before '${first.text}' can have an effect.`;
  const node = first.action.form === 'fail node' ? cluster.nodes.get(first.key) : undefined;
  if (!node) return undefined;
  const isAfterRepair = ({ term, fromMs }: Expectation): boolean =>
    (term.kind === 'all_services' || (expectsService(term) && !term.on)) && fromMs >= (second?.timeMs ?? 0);
  if (steps.length === 2 && second?.action.form === 'repair node' && expectations.every(isAfterRepair))
    return `Every expectation is checked after ${node.name} is repaired, so no failover is tested.`;
  if (steps.some(({ key }) => key !== node.key)) return undefined;
  const isUnaffected = ({ term }: Expectation): boolean => {
    if (term.kind === 'state' && kindOfSubject(cluster, term.subject) === 'node')
      return term.state.text === 'down' && term.subject.name.text.toLowerCase() === node.key;
    const owner = expectsService(term) || term.kind === 'outage' ? roleOfTerm(cluster, term)?.values.owner : undefined;
    return owner !== undefined && owner.key !== node.key;
  };
  return expectations.every(isUnaffected)
    ? `No expectation is about a role that starts on ${node.name}, so no failover is tested.`
    : undefined;
}

/** `within` counts from the start of the run if no action is above it, and what it expects usually holds then. */
function aboveFirstAction({ steps: [first], expectations }: TimedScenario): readonly Found[] {
  if (!first) return [];
  const message = `This expectation can be met before '${first.text}' happens. Write it below that action.`;
  return expectations
    .filter(({ term, time, fromMs }) => time?.kind === 'within' && expectsService(term) && fromMs < first.timeMs)
    .map(({ place }) => ({ message, place }));
}

function whyTitleIsNotTested(cluster: Cluster, { scenario, expectations }: TimedScenario): string | undefined {
  if (expectations.some(({ term }) => term.kind === 'all_services')) return undefined;
  const tested = expectations.flatMap(({ term }) => rolesNeededBy(cluster, term));
  const isAboutApplication = expectations.some(
    ({ term }) => 'subject' in term && kindOfSubject(cluster, term.subject) === 'application',
  );
  const service = wordsOnlyInTitle(scenario).find((word) => {
    const key = word.toLowerCase();
    if (cluster.applications.spelling(key) === word) return tested.length === 0 || isAboutApplication;
    return !isAboutApplication && cluster.groups.spelling(key) === word && !tested.some((role) => role.key === key);
  });
  return service && `The title names ${service}, but no expectation does.`;
}

const { s, h } = durationUnits;

/** Far longer than a quarantine, which is the longest wait of a cluster by default. */
const longMs = 5 * h;

/** Shorter than the start of a virtual machine. */
const shortFailoverMs = 20 * s;

function unusualLimit(cluster: Cluster, { steps }: TimedScenario, expectation: Expectation): readonly Found[] {
  const { term, time } = expectation;
  const limit = term.kind === 'outage' ? term.below : time?.kind === 'within' ? time.duration : undefined;
  const ms = limit && durationOf(limit);
  if (!limit || !ms) return [];
  const place = { ...expectation.place, span: limit.span };
  const fixes = limit.unit === 'm' ? [] : [replaceValue(place, `${limit.value}m`)];
  const isAboutService = term.kind === 'outage' || expectsService(term);
  const role = steps.length === 1 && isAboutService ? roleFailingOver(cluster, steps, term) : undefined;
  if (role ? ms < shortFailoverMs : ms < s && term.kind !== 'outage')
    return [{ message: `${limit.text} is far shorter than a failover takes. Check the unit.`, place, fixes }];
  const waitMs = role && steps[0]?.action.form === 'fail node' ? resiliencyPeriodOf(cluster, role) : 0;
  if (role && ms < waitMs)
    return [
      {
        message: `${limit.text} is shorter than the resiliency period of ${role.name}, which is ${writeDuration(waitMs)}.`,
        place,
      },
    ];
  // A failback can wait a day for its window.
  if (ms < longMs || ms <= 2 * (steps.at(-1)?.timeMs ?? 0) || roleOfTerm(cluster, term)?.values.auto_failback)
    return [];
  return [{ message: `${limit.text} is far longer than a failover takes. Check the unit.`, place, fixes }];
}

function resiliencyPeriodOf({ settings, version }: Cluster, { values }: Group): number {
  const waits = isAtLeast(version, '2016') && settings?.values.resiliency_level === 'always_isolate';
  return waits ? (values.resiliency_period ?? settings.values.resiliency_default_period) : 0;
}
