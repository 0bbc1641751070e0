/** The verdicts at the top of the side bar, each in a few words. They use the results behind the pages that they open. */

import type { Fault } from '../../analysis/failures/faults';
import { lostApplications, untestedFaultsIn, worstFirst } from '../../analysis/failures/outcome';
import { servicesOf } from '../../analysis/failures/services';
import { formatServiceNames, outcomeCell } from '../../analysis/failures/wording';
import {
  partsOfPoints,
  singlePointsAmong,
  type SingleFault,
  type DesignFailures,
} from '../../analysis/tolerance/single-faults';
import { verdictForSinglePoints } from '../../analysis/tolerance/verdict';
import { findDoubts } from '../../analysis/verdict/doubts';
import type { Result } from '../../analysis/verdict/evidence';
import type { Mark } from '../../analysis/verdict/verdict';
import { ids } from '../../diagram/ids';
import { joinDetails } from '../../diagram/labels';
import { textWidth } from '../../diagram/paint/text';
import type { Cluster } from '../../model/cluster';
import type { Assumption } from '../../protocol/assumptions';
import type { ListedQuestion, QuestionView } from '../../protocol/questions';
import type { SideBarRow, VerdictRow } from '../../protocol/side-bar';
import { present } from '../../util/arrays';
import { formatCount, formatList, formatSome, paragraph, capitalised } from '../../util/text';
import type { CapacitySummary } from '../capacity/verdict';
import { describeScenarioQuestion } from '../questions/scenarios';
import { firstQuestions, formatQuestionCount } from '../questions/verdict';
import { pageWords } from '../stated-verdict';
import { withReservation, type Brief, type Briefs, type DesignVerdict } from '../tolerance/design-verdict';
import { verdictOnFailures } from '../tolerance/single-faults';
import { describeParts, pluralOfKind } from '../tolerance/verdict';
import { faultName } from '../verdict';
import { describeWhyUntested } from '../assumptions';

const titles = {
  targets: 'Recovery targets',
  tolerance: 'Failure tolerance',
  singlePoints: 'Single points',
  capacity: 'Capacity',
} as const;

type VerdictName = keyof typeof titles;

const marks = {
  green: { tone: 'good', icon: 'pass' },
  info: { tone: 'info', icon: 'info' },
  amber: { tone: 'warning', icon: 'warning' },
  red: { tone: 'bad', icon: 'error' },
  none: { tone: 'off', icon: 'circle-large-outline' },
  working: { tone: 'off', icon: 'loading~spin' },
} as const;

const fromBeforeEdit = 'This is the result from before your edit. It is being calculated again.';

/** The space for the text of a row at the default width of the side bar, in px as `textWidth` estimates them. */
const rowWidth = 240;
const labelFont = { size: 13 };
const descriptionFont = { size: 11.7 };
const descriptionGap = 6;

/** VS Code does not wrap a row, but cuts off its end. */
export function fitsRow([label, rest]: Brief): boolean {
  const restWidth = rest ? descriptionGap + textWidth(rest, descriptionFont) : 0;
  return textWidth(label, labelFont) + restWidth <= rowWidth;
}

/** Returns the first wording that fits, or else the last one. */
function fittingWords(briefs: Briefs): Pick<SideBarRow, 'label' | 'description'> {
  const [label, description = ''] = briefs.find(fitsRow) ?? briefs.at(-1) ?? briefs[0];
  return { label, description };
}

/** Moves a description that does not fit into the tooltip. */
function withFittingDescription(row: VerdictRow): VerdictRow {
  const { label, description, detail } = row;
  if (fitsRow([label, description])) return row;
  return { ...row, description: '', detail: [description, ...present(detail)].join('\n') };
}

/** Returns the rows of the view. The effects of edits come first, so that nothing pushes them out of sight. */
export function verdictsView(verdicts: readonly VerdictRow[], effects: VerdictRow | undefined): readonly VerdictRow[] {
  return [...present(effects).map(withFittingDescription), ...verdicts];
}

function verdictRow(name: VerdictName, mark: keyof typeof marks, ...briefs: Briefs): VerdictRow {
  return { key: name, page: name, ...marks[mark], ...fittingWords(briefs) };
}

export function calculatingVerdict(name: VerdictName): VerdictRow {
  return verdictRow(name, 'working', [titles[name], 'calculating…']);
}

/** A verdict of before the last edit, while it is calculated again. */
export function outdatedVerdict(row: VerdictRow): VerdictRow {
  const rows = row.rows?.map((child): SideBarRow => ({ ...child, tone: 'off' }));
  return { ...row, ...marks.working, detail: fromBeforeEdit, ...(rows && { rows }) };
}

/** A verdict is not green before its open questions are known. */
export function checkingVerdict(row: VerdictRow): VerdictRow {
  if (row.tone !== 'good') return row;
  return { ...row, ...marks.working, ...fittingWords([[row.label, 'checking…'], [row.label]]) };
}

/** `reason` is a sentence. */
export function skippedVerdict(name: VerdictName, reason: string): VerdictRow {
  return { ...verdictRow(name, 'none', [titles[name], 'not calculated']), detail: reason };
}

/** Replaces all verdicts while the design cannot be simulated. */
export function blockedVerdict(problem: string): VerdictRow {
  return {
    key: 'tolerance',
    page: 'problems',
    ...marks.red,
    label: 'No verdicts',
    description: 'cannot be simulated',
    detail: problem,
  };
}

const maxQuestionRows = 5;

export function questionRow({ question, reason = question }: ListedQuestion): SideBarRow {
  return {
    key: question,
    label: question,
    description: '',
    detail: reason,
    icon: 'question',
    tone: 'warning',
  };
}

/** Counts the open questions in the row of a verdict. */
function withQuestionCount(name: VerdictName, briefs: Briefs, { length }: readonly unknown[]): Briefs {
  const count = formatCount(length, 'question');
  return length === 0 ? briefs : withReservation(briefs, count, [titles[name], count]);
}

/**
 * Lists the open questions below their verdict, folded so that all verdicts stay in sight. A click opens the page that
 * has their fields.
 */
function withQuestionRows(row: VerdictRow, questions: readonly ListedQuestion[]): VerdictRow {
  if (questions.length === 0) return row;
  const rows = firstQuestions(questions, maxQuestionRows).map((view) => ({ ...questionRow(view), page: row.page }));
  return { ...row, children: 'collapsed', rows };
}

function assumptionRow({ text, advice }: Assumption, { page }: VerdictRow): SideBarRow {
  return { key: text, label: text, description: '', detail: advice, page, ...marks.info };
}

/** Lists below each green verdict what it relies on, unless a verdict above it has done so. */
export function withAssumptionRows(
  verdicts: readonly VerdictRow[],
  assumptions: Readonly<Record<'targets' | 'failures', readonly Assumption[]>>,
): readonly VerdictRow[] {
  const listed = new Set<string>();
  return verdicts.map((verdict) => {
    const all = verdict.page === 'targets' ? assumptions.targets : assumptions.failures;
    const shown = all.filter(({ isShown, text }) => isShown && !listed.has(text));
    if (verdict.tone !== 'good' || shown.length === 0) return verdict;
    for (const { text } of shown) listed.add(text);
    return { ...verdict, children: 'expanded', rows: shown.map((assumption) => assumptionRow(assumption, verdict)) };
  });
}

export const doubtRowKey = 'doubt';

/** The gravest doubt of a design has a row of its own, so that no verdict has to repeat it. */
export function doubtRows(cluster: Cluster): readonly VerdictRow[] {
  const [doubt, ...others] = findDoubts([cluster], {});
  if (!doubt) return [];
  const detail = paragraph(
    doubt.text,
    others.length > 0 && `The design has ${formatCount(others.length, 'other doubt')}.`,
  );
  const words = fittingWords([[capitalised(doubt.summary)], ['The verdicts are in doubt']]);
  return [{ key: doubtRowKey, page: 'problems', ...marks.amber, ...words, detail }];
}

/** The row is narrow, so it has a brief form. The tooltip has all of the verdict. */
export function designVerdictRow(
  name: VerdictName,
  verdict: DesignVerdict,
  questions: readonly ListedQuestion[] = [],
): VerdictRow {
  const { mark } = verdict;
  const { headline, sentence } = pageWords(verdict);
  const briefs = mark === 'amber' ? withQuestionCount(name, verdict.briefs, questions) : verdict.briefs;
  const row = { ...verdictRow(name, mark, ...briefs), detail: `${headline}. ${sentence}`.trim() };
  return withQuestionRows(row, questions);
}

function elementOf({ kind, name, adapter, sites }: Fault): string {
  if (sites) return `link:${sites.join('/')}`;
  return adapter ? ids.adapter(adapter.node, adapter.name) : `${kind}:${name}`;
}

function pointRow(point: SingleFault, isAccepted: boolean, mark: keyof typeof marks, parts: string): SideBarRow {
  const { fault, down } = point;
  const label = faultName(fault);
  const acceptance = isAccepted ? 'accepted' : '';
  const words = fittingWords([
    [label, joinDetails(outcomeCell(point), acceptance)],
    [label, acceptance],
  ]);
  const detail = `${paragraph('If it fails', parts)}, these stay down: ${formatServiceNames(down.length > 0 ? down : lostApplications(point))}.`;
  const element = elementOf(fault);
  return { key: element, element, menu: 'fail goToText', ...marks[mark], ...words, detail };
}

/** The page lists all single points of failure. */
const maxPoints = 50;

function singlePointsVerdict(
  cluster: Cluster,
  failures: DesignFailures,
  isAccepted: (fault: Fault) => boolean,
  questions: readonly QuestionView[],
): VerdictRow {
  const { atRest, results, skipped } = failures;
  const { mark } = verdictForSinglePoints(cluster, failures, questions);
  const points = singlePointsAmong(cluster, results).toSorted(worstFirst);
  const untested = untestedFaultsIn(results);
  const gaps = [
    ...(skipped.length > 0
      ? [`Not simulated, because there are too many: ${formatList(skipped.map(pluralOfKind))}.`]
      : []),
    ...new Set(untested.map(describeWhyUntested)),
    ...(atRest.down.length > 0 ? ['Roles that cannot run are left out.'] : []),
  ];
  const detail = gaps.length > 0 ? gaps.join(' ') : undefined;
  if (points.length > 0) {
    const label = formatCount(points.length, 'single point of failure', 'single points of failure');
    const names = formatSome(points.map(({ fault }) => `${faultName(fault)}${isAccepted(fault) ? ' (accepted)' : ''}`));
    const parts = partsOfPoints(cluster, results);
    const acceptance = points.every(({ fault }) => isAccepted(fault)) ? 'accepted' : '';
    const complete: Briefs = [[label, names], [label, acceptance], [label]];
    const incomplete: Briefs = [[label, 'or more'], [`${points.length} or more single points`]];
    return {
      ...verdictRow('singlePoints', mark, ...(gaps.length > 0 ? incomplete : complete)),
      detail: paragraph(`${names}.`, detail),
      children: 'collapsed',
      rows: points
        .slice(0, maxPoints)
        .map((point) => pointRow(point, isAccepted(point.fault), mark, describeParts(cluster, point.fault, parts))),
    };
  }
  if (servicesOf(cluster).length === 0)
    return verdictRow('singlePoints', 'none', [titles.singlePoints, 'no roles yet']);
  if (detail !== undefined)
    return { ...verdictRow('singlePoints', 'none', [titles.singlePoints, 'not all tested']), detail };
  const none = withQuestionCount('singlePoints', [['No single point of failure']], questions);
  return verdictRow('singlePoints', mark, ...none);
}

/** Returns the verdicts on the design and on its single points of failure. */
export function failureVerdicts(
  cluster: Cluster,
  found: DesignFailures,
  isAccepted: (fault: Fault) => boolean,
  questions: readonly QuestionView[] = [],
): readonly VerdictRow[] {
  return [
    designVerdictRow('tolerance', verdictOnFailures(cluster, found, questions), questions),
    singlePointsVerdict(cluster, found, isAccepted, questions),
  ];
}

const capacityAnswers: Readonly<Record<Result, string>> = {
  broken: 'is not enough',
  reservation: 'has reservations',
  holds: 'is enough',
  nothing_judged: 'is not calculated',
};

/** Shows the short answer of the capacity page. A purchase is not a warning, so only a doubt makes the row one. */
export function capacityVerdict({
  mark,
  result,
  doubts,
  headline,
  sentence,
  questions = [],
}: CapacitySummary): VerdictRow {
  const answers: Briefs = [[headline], [`Capacity ${capacityAnswers[result]}`]];
  const briefs = mark === 'red' ? answers : withQuestionCount('capacity', answers, questions);
  const look = mark === 'red' || doubts.length > 0 ? mark : 'info';
  const row = { ...verdictRow('capacity', look, ...briefs), detail: sentence };
  return mark === 'green' ? { ...row, icon: 'dashboard', tone: 'normal' } : withQuestionRows(row, questions);
}

/** The result of a scenario. `failed` lists the expectations that did not hold, or the reason why it could not run. */
export interface ScenarioOutcome {
  readonly mark: Mark;
  readonly expectations: number;
  readonly failed: readonly string[];
  /** The headline of its run, unless that is green. */
  readonly remark?: string;
  /** Why its expectations prove nothing. */
  readonly notTested?: string | undefined;
  readonly questions?: readonly QuestionView[];
  /** It is from before the last edit. */
  readonly isOutdated?: boolean;
}

function describeScenarioOutcome(
  outcome: ScenarioOutcome,
): Pick<SideBarRow, 'description' | 'detail'> & { icon?: string } {
  const { expectations, failed, remark, notTested, questions = [] } = outcome;
  if (failed.length > 0) return { description: 'failed', detail: failed.join('\n') };
  if (notTested !== undefined) return { description: 'not tested', detail: notTested };
  if (questions.length > 0) {
    const description = [`passed, with ${formatQuestionCount(questions)}`, ...present(remark)].join(' · ');
    return { description, detail: questions.map(describeScenarioQuestion).join('\n') };
  }
  if (remark !== undefined)
    return { description: `${expectations === 0 ? 'no expectations' : 'passed'} · ${remark}`, detail: `${remark}.` };
  if (expectations === 0) return { icon: 'beaker', description: 'no expectations' };
  return { description: '', detail: `Passed: ${formatCount(expectations, 'expectation')}.` };
}

/** Returns the mark and the words for a scenario; `undefined`: it has not run. */
export function scenarioVerdict(outcome: ScenarioOutcome | undefined): Omit<SideBarRow, 'key' | 'label'> {
  if (!outcome) return { ...marks.none, description: 'not run' };
  if (outcome.isOutdated)
    return { ...scenarioVerdict({ ...outcome, isOutdated: false }), ...marks.working, detail: fromBeforeEdit };
  return { ...marks[outcome.mark], ...describeScenarioOutcome(outcome) };
}
