/** `hacluster compare --against`: says what has become worse in each design since a revision of git. */

import { findEffects } from '../../analysis/changes/effects';
import { verdictForNothing, worstVerdict } from '../../analysis/verdict/verdict';
import type { Diagnostic } from '../../interchange/diagnostics';
import { createDesignReader, type Design } from '../../model/design';
import { hasCluster } from '../../model/includes';
import { presentEffects } from '../../presentation/changes/effects';
import {
  reviewMarkdown,
  reviewText,
  reviewedVerdict,
  type DesignReview,
  type ReviewLine,
} from '../../presentation/changes/review';
import type { StatedVerdict } from '../../presentation/stated-verdict';
import { memoize } from '../../util/memoize';
import { printedOutcome, type CommandOutcome, type OnProgress, type ReviewCall } from '../call';
import type { DesignWithIncludes } from '../io/design-folders';
import { readDesignVersions, type DesignVersions } from '../io/design-versions';
import { branchOfMergeBase } from '../io/git';
import { checkSource, readToRun, refuseInputAsOutput } from '../io/read';
import { withSimulationFindings } from './check';
import { runWithProgress, withOutputFile } from './common';
import { answerJson } from './verdicts';

type Result = Omit<DesignReview, 'file'>;

const noEffects = { worse: [], better: [], notes: [] } as const;

/** Git can convert line breaks when it checks a file out. */
function textOf({ sources }: DesignWithIncludes): string {
  return JSON.stringify(sources.map(({ text }) => text.replaceAll('\r\n', '\n')));
}

function isWhole(design: DesignWithIncludes | undefined): boolean {
  return design?.documents.some(hasCluster) === true;
}

const designOf = memoize(({ documents }: DesignWithIncludes): Design => createDesignReader().read(documents));

function errorLine({ file = '', range, message }: Diagnostic): ReviewLine {
  return { text: `Error in ${file}:${range.start.line + 1}: ${message}` };
}

function errorsOf({ source }: DesignWithIncludes): readonly ReviewLine[] {
  return withSimulationFindings(checkSource(source)).files.flatMap(({ file, diagnostics }) =>
    diagnostics.filter(({ severity }) => severity === 'error').map((error) => errorLine({ ...error, file })),
  );
}

function compareVersions(before: DesignWithIncludes, after: DesignWithIncludes, onProgress: OnProgress): Result {
  // A `Design` does not know that one of its files is missing.
  if (after.findings.length > before.findings.length)
    return { ...noEffects, status: 'incomplete', worse: readToRun(after.source).errors.map(errorLine) };
  const effects = runWithProgress(findEffects(designOf(before), designOf(after)), 'Failures', onProgress);
  const { worse, better, notes, isComplete } = presentEffects(effects);
  const missing = [before, after].flatMap(({ findings }) => findings.map(({ message }) => message));
  return {
    status: isComplete && missing.length === 0 ? 'compared' : 'incomplete',
    worse,
    better,
    notes: [...[...new Set(missing)].map((text) => ({ text })), ...notes],
  };
}

function resultOf({ before, after }: DesignVersions, onProgress: OnProgress): Result {
  if (!after)
    return {
      ...noEffects,
      status: 'deleted',
      notes: [{ text: 'The services of a deleted design are no longer checked.' }],
    };
  if (before && textOf(before) === textOf(after)) return { ...noEffects, status: 'unchanged' };
  if (before && isWhole(before)) return compareVersions(before, after, onProgress);
  const checked = { ...noEffects, worse: errorsOf(after) };
  if (!isWhole(after)) return { ...checked, status: 'part', notes: [{ text: 'No design includes it.' }] };
  return { ...checked, status: 'new', notes: [{ text: 'A new design is only checked for errors.' }] };
}

/** Names a revision in a sentence. */
function formatRevision(against: string): string {
  const branch = branchOfMergeBase(against);
  return branch === undefined ? against : `the merge base with ${branch}`;
}

/** What the other branch has improved in the meantime looks worse in this one. */
function mergeBaseHint(against: string): ReviewLine {
  return {
    text: `${against} has commits that this branch lacks. Use --against ${against}... to see only the changes of this branch.`,
  };
}

function reviewDesign(versions: DesignVersions, against: string, onProgress: OnProgress): DesignReview {
  const { file, before, after, unversioned, revision } = versions;
  const cluster = after && isWhole(after) ? designOf(after).cluster : undefined;
  const result = { ...resultOf(versions, onProgress), cluster };
  if (!before || !after) return { file, ...result };
  const notes = [
    ...(result.worse.length > 0 && revision.isAheadOfBranch() ? [mergeBaseHint(against)] : []),
    ...unversioned.map((name) => ({
      text: `${name} is not in ${formatRevision(against)}, so its changes are unknown.`,
    })),
    ...result.notes,
    ...(before.source.name === file ? [] : [{ text: `Its file was ${before.source.name}.` }]),
  ];
  return { file, ...result, status: unversioned.length > 0 ? 'incomplete' : result.status, notes };
}

export function effectsJson({ worse, better, notes }: Pick<DesignReview, 'worse' | 'better' | 'notes'>): object {
  const entries = (lines: readonly ReviewLine[]): readonly object[] =>
    lines.map(({ text, actions = [] }) => ({ text, actions }));
  return { worse: entries(worse), better: entries(better), notes: entries(notes) };
}

function reviewJson(review: DesignReview): object {
  return { file: review.file, status: review.status, ...effectsJson(review) };
}

function worstReview(reviews: readonly DesignReview[], revision: string): StatedVerdict {
  const nothing = { ...verdictForNothing([]), headline: 'There is no design to compare', sentence: '' };
  return worstVerdict(reviews.map((review) => reviewedVerdict(review, revision))) ?? nothing;
}

export function reviewCommand({ files, against, format, output }: ReviewCall, onProgress: OnProgress): CommandOutcome {
  const designs = readDesignVersions(files, against).filter(
    ({ before, after }) => after !== undefined || isWhole(before),
  );
  refuseInputAsOutput(
    output,
    designs.flatMap(({ after }) => after?.sources.map(({ name }) => name) ?? []),
  );
  const reviews = designs.map((versions) => reviewDesign(versions, against, onProgress));
  const texts = {
    text: () => reviewText(reviews, formatRevision(against)),
    markdown: () => reviewMarkdown(reviews, formatRevision(against)),
    json: () => answerJson(worstReview(reviews, formatRevision(against)), { designs: reviews.map(reviewJson) }),
  };
  return withOutputFile(
    printedOutcome(
      texts[format](),
      reviews.every(({ worse }) => worse.length === 0),
    ),
    output,
  );
}
