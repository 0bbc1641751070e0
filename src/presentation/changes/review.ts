/** The review of a pull request, as text and as Markdown: one headline for each design, and its effects. */

import { verdictForDifferences } from '../../analysis/changes/verdict';
import type { Mark } from '../../analysis/verdict/verdict';
import type { Cluster } from '../../model/cluster';
import { plainMarkdown } from '../../model/markdown';
import type { EffectLine } from '../../protocol/effect-lines';
import { present } from '../../util/arrays';
import { formatNumber } from '../../util/text';
import { answer, type Printout } from '../printout';
import { markedHeadline, type StatedVerdict } from '../stated-verdict';

export type ReviewLine = Pick<EffectLine, 'text'> & Partial<Pick<EffectLine, 'actions'>>;

export interface DesignReview {
  readonly file: string;
  /** Undefined if the file is deleted, or is only a part of a design. */
  readonly cluster?: Cluster | undefined;
  readonly status: 'compared' | 'unchanged' | 'incomplete' | 'new' | 'deleted' | 'part';
  readonly worse: readonly ReviewLine[];
  readonly better: readonly ReviewLine[];
  readonly notes: readonly ReviewLine[];
}

function describeReview({ file, status, worse }: DesignReview, revision: string): string {
  const name = file.replace(/\.hacluster$/i, '');
  if (worse.length > 0) {
    const hasBaseline = status !== 'new' && status !== 'part';
    return hasBaseline ? `${name} is worse than in ${revision}` : `${name} has errors`;
  }
  const headlines: Readonly<Record<DesignReview['status'], string>> = {
    compared: `${name}: nothing is worse`,
    unchanged: `${name} is unchanged`,
    incomplete: `${name} could not be fully compared with ${revision}`,
    new: `${name} is new`,
    deleted: `${name} was deleted`,
    part: `${name} is only a part of a design`,
  };
  return headlines[status];
}

export function reviewedVerdict(review: DesignReview, revision: string): StatedVerdict {
  const { cluster, status, worse } = review;
  const isIncomplete = status !== 'compared' && status !== 'unchanged';
  const verdict = verdictForDifferences(present(cluster), { isWorse: worse.length > 0, isIncomplete });
  return { ...verdict, headline: describeReview(review, revision), sentence: '' };
}

/** The most lines of one kind in a design. */
const maxLines = 20;

function labelled(label: string, lines: readonly ReviewLine[]): readonly string[] {
  const shown = lines.slice(0, maxLines).map(({ text }) => label + text);
  const hidden = lines.length - shown.length;
  return hidden > 0 ? [...shown, `… and ${formatNumber(hidden)} more. --format json lists all.`] : shown;
}

function linesOf({ worse, better, notes }: DesignReview): readonly string[] {
  return [...labelled('', worse), ...labelled('Better: ', better), ...labelled('Note: ', notes)];
}

export function reviewText(reviews: readonly DesignReview[], revision: string): Printout {
  return reviews.flatMap((review) => {
    const { mark, text } = markedHeadline(reviewedVerdict(review, revision));
    return [answer(mark, text), ...linesOf(review).map((line) => `  - ${line}`)];
  });
}

const markdownMarks: Readonly<Record<Mark, string>> = { green: '✅', amber: '⚠️', red: '❌', none: '' };

export function reviewMarkdown(reviews: readonly DesignReview[], revision: string): string {
  const blocks = reviews.flatMap((review) => {
    const { mark, text } = markedHeadline(reviewedVerdict(review, revision));
    const items = linesOf(review).map((line) => `- ${plainMarkdown(line)}\n`);
    return [`### ${markdownMarks[mark]} ${plainMarkdown(text)}\n`, ...(items.length > 0 ? [items.join('')] : [])];
  });
  return blocks.join('\n');
}
