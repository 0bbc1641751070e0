/** A remedy is a change of a design that might improve an answer. */
import type { Edit } from '../../language/declaration';
import { distinct, present, unique } from '../../util/arrays';
import { formatCount, paragraph } from '../../util/text';

/** What a change takes, in the order in which remedies are offered. */
export const remedyCosts = [
  'setting',
  'backup',
  'faster_recovery',
  'hardware',
  'smaller_guest',
  'faster_repair',
  'new_owner',
] as const;

export interface Remedy {
  readonly title: string;
  readonly cost: (typeof remedyCosts)[number];
  /** What has to be bought or done, and what becomes worse, in sentences. */
  readonly price?: string | undefined;
  /** Changes of one series are alternatives, the smallest first. Only one of them is offered. */
  readonly series?: string | undefined;
  readonly edits: readonly Edit[];
  /** Capacity and the quick fix begin with it too. */
  readonly isFirstAnswer?: boolean;
  /** It is due whatever its side effects are, so these are named but do not put it last. */
  readonly isEssential?: boolean;
  /** Cheaper changes leave a place in the list for this one. */
  readonly keepsPlace?: boolean;
  /** Set if the change has parts, of which some may not be needed. */
  readonly parts?: { readonly count: number; readonly without: (index: number) => Remedy };
}

/** What users read about a change. */
export type RemedyLabel = Pick<Remedy, 'title' | 'price' | 'isEssential'>;

/** Returns the label of two changes that are made together. Every title begins with a verb. */
export function joinLabels(first: RemedyLabel, second: RemedyLabel): RemedyLabel {
  return {
    title: `${first.title}, and ${second.title.replace(/^./, (letter) => letter.toLowerCase())}`,
    price: joinPrices([first, second]),
    isEssential: first.isEssential === true || second.isEssential === true,
  };
}

function joinPrices(labels: readonly RemedyLabel[]): string {
  return paragraph(...distinct(labels.flatMap(({ price }) => present(price))));
}

/** Is equal for edits that do the same. */
export function editKey({ place: { declaration, span }, newText }: Edit): string {
  return JSON.stringify([declaration.file, declaration.text, span.start, span.end, newText]);
}

function combined(first: Remedy, others: readonly Remedy[]): Remedy {
  const [second, ...rest] = others;
  if (!second) return first;
  const all = [first, ...others];
  const counted = `${first.title}, and make ${formatCount(others.length, 'more change')} of this kind`;
  return {
    ...first,
    title: rest.length === 0 ? joinLabels(first, second).title : counted,
    price: joinPrices(all),
    edits: unique(
      all.flatMap(({ edits }) => edits),
      editKey,
    ),
    parts: {
      count: all.length,
      without: (index) => (index === 0 ? combined(second, rest) : combined(first, others.toSpliced(index - 1, 1))),
    },
  };
}

/** Maximum number of changes of one kind that are tried alone. */
const maxAlone = 3;

/** For changes that each help one element: returns the first few alone, and then all as one change. */
export function aloneAndTogether(series: string, changes: readonly Remedy[]): readonly Remedy[] {
  const all = unique(changes, ({ edits }) => edits.map(editKey)).map((change) => ({ ...change, series }));
  const [first, ...others] = all;
  return first && others.length > 0 ? [...all.slice(0, maxAlone), combined(first, others)] : all;
}
