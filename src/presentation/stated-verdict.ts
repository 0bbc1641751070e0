/** A verdict with its words, and how pages, terminals and JSON show it. Only this file adds the doubts to an answer. */
import type { Doubt, DoubtCode } from '../analysis/verdict/doubts';
import type { Result } from '../analysis/verdict/evidence';
import { markOfRow, type Mark, type Verdict } from '../analysis/verdict/verdict';
import type { Cluster } from '../model/cluster';
import type { GreenState, PageVerdictView } from '../protocol/pages';
import type { Setting } from '../run/causes';
import { capitalised, formatCount, formatNumber, paragraph } from '../util/text';
import { fitsHeadline } from './headline-length';
import { answer, details, listItems, section, type Printout, type MarkedAnswer } from './printout';
import { describeOpenQuestions, formatQuestionCount } from './questions/verdict';
import { settingLinks } from './settings';

export interface VerdictWords {
  /** It has no full stop. */
  readonly headline: string;
  /** What follows the headline. */
  readonly sentence: string;
  /** The settings that the sentence blames. */
  readonly settings?: readonly Setting[] | undefined;
  /** The doubts that these words say themselves. */
  readonly saidDoubts?: readonly DoubtCode[];
}

export type StatedVerdict = Verdict & VerdictWords;

/** Every answer lists its open questions. A red one is only put in doubt by its design. */
function unsaidDoubts({ doubts, result, saidDoubts = [] }: StatedVerdict): readonly Doubt[] {
  const isSaid = ({ code, places }: Doubt): boolean =>
    code === 'open_question' || (places === undefined && (result === 'broken' || saidDoubts.includes(code)));
  return doubts.filter((doubt) => !isSaid(doubt));
}

function questionsOf({ doubts }: Verdict): readonly Doubt[] {
  return doubts.filter(({ code }) => code === 'open_question');
}

interface FirstLines {
  readonly headline: string;
  /** What the headline does not say about the gravest doubt; empty if nothing. */
  readonly ofDoubt: string;
}

/** The gravest doubt ends the headline. If that is red or would not fit, the doubt follows it. */
export function firstLines(stated: StatedVerdict, fits: (headline: string) => boolean = () => true): FirstLines {
  const { headline, result, doubts } = stated;
  const unsaid = unsaidDoubts(stated);
  const [doubt] = unsaid;
  const questions = questionsOf(stated);
  const isGood = result === 'holds' && unsaid.length + questions.length === doubts.length;
  if (doubt) {
    const full = isGood ? `${headline}, but ${doubt.summary}` : `${headline}. ${capitalised(doubt.summary)}`;
    const isInHeadline = result !== 'broken' && fits(full);
    return isInHeadline ? { headline: full, ofDoubt: doubt.detail ?? '' } : { headline, ofDoubt: doubt.text };
  }
  if (questions.length === 0 || result === 'broken') return { headline, ofDoubt: '' };
  const counted =
    headline + (isGood ? `, with ${formatQuestionCount(questions)}` : `. ${describeOpenQuestions(questions)}`);
  return { headline: fits(counted) ? counted : headline, ofDoubt: '' };
}

export interface JudgedHeadline extends MarkedAnswer {
  readonly passes: boolean;
}

/** Returns the headline with the gravest doubt, as a sentence. */
export function markedHeadline(stated: StatedVerdict): JudgedHeadline {
  return { mark: stated.mark, passes: stated.passes, text: `${firstLines(stated).headline}.` };
}

/** Returns the words for a page, whose headline has two lines at most. */
export function pageWords(stated: StatedVerdict): Pick<VerdictWords, 'headline' | 'sentence'> {
  const { headline, ofDoubt } = firstLines(stated, fitsHeadline);
  return { headline, sentence: paragraph(ofDoubt, stated.sentence) };
}

const states = {
  // oxlint-disable-next-line marks/not-chosen -- This is where a green verdict gets its glyph.
  green: 'online' as GreenState,
  amber: 'pending',
  red: 'failed',
  none: 'information',
} as const satisfies Record<Mark, PageVerdictView['state']>;

/** Returns the state whose glyph a cell of a table has. */
export function stateOfCell(cluster: Cluster, result: Result): (typeof states)[Mark] {
  return states[markOfRow(cluster, result)];
}

/** Returns a verdict as the head of a page shows it. */
export function verdictView(stated: StatedVerdict): PageVerdictView {
  const { mark, settings = [] } = stated;
  const { headline, sentence } = pageWords(stated);
  return {
    state: states[mark],
    title: headline,
    detail: sentence,
    ...(settings.length > 0 && { links: settingLinks(settings) }),
  };
}

/** Returns the doubts that the first lines leave out. */
export function otherDoubts(stated: StatedVerdict): readonly Doubt[] {
  return unsaidDoubts(stated).slice(1);
}

const maxOtherDoubts = 10;

/** Returns the lines that end the text of a command. */
export function otherDoubtLines(stated: StatedVerdict): Printout {
  const others = otherDoubts(stated);
  const listed = others.slice(0, maxOtherDoubts).map(({ text }) => text);
  const rest = others.length - listed.length;
  const items = rest > 0 ? [...listed, `… and ${formatNumber(rest)} more.`] : listed;
  return details(formatCount(others.length, 'other doubt'), section('Other doubts:', listItems(items)));
}

/** Returns the first lines of a command: the headline, the gravest doubt, and the sentence. */
export function verdictLines(stated: StatedVerdict): Printout {
  const { headline, ofDoubt } = firstLines(stated);
  const sentences = [ofDoubt, stated.sentence].filter((text) => text !== '');
  return [answer(stated.mark, `${headline}.`), ...sentences];
}

/** Returns the key `verdict` of a command's JSON. */
export function verdictJson(stated: StatedVerdict): { readonly verdict: object } {
  const { mark, passes, doubts } = stated;
  const headline = markedHeadline(stated).text;
  return { verdict: { mark, passes, headline, doubts: doubts.map(({ code, text }) => ({ code, text })) } };
}
