/** The report of an import, and the error for an input that cannot be imported. */
import { sumBy } from '../../util/arrays';
import { countOf, formatList, paragraph } from '../../util/text';
import { plainText } from './draft';

/** A line of the import report. */
export interface Remark {
  readonly kind: 'failed' | 'missing' | 'left_out' | 'assumed';
  readonly subject: string;
  readonly text: string;
  /** For the review page, which has fields instead of options. */
  readonly details: RemarkDetails & { readonly withoutOption: string };
}

interface RemarkDetails {
  /** The first of several names in the subject. */
  readonly firstName?: string | undefined;
  /** A last sentence that names an option of the command line. */
  readonly option?: string | undefined;
  /** It is about patterns of `--exclude` that match nothing. */
  readonly isUnmatched?: true;
  /** It is about rows that count, but may be totals. */
  readonly mayBeSum?: true;
  /** It is about so many rows without a name. */
  readonly unnamedRows?: number;
}

/** An input that cannot be imported. The message names the cause, the place and what to do. */
export class ImportError extends Error {
  /** `clusters`: names to choose from, if the input has several clusters and none was named. */
  constructor(
    message: string,
    readonly clusters: readonly string[] = [],
  ) {
    super(message);
  }
}

/** The input can be read once the user says what the commas in its disk sizes mean. */
export class DiskCommasError extends ImportError {}

/** Names that are written out in one remark. */
export const maxNames = { usual: 5, ofRows: 200 } as const;

interface CollectOptions extends RemarkDetails {
  /** The subjects are rows that are not in the design, so this is the only place that names them. */
  readonly namesRows?: true;
  /** Words for a comment `# assumed:` in the design, so that its report says this, too. */
  readonly toConfirm?: ((subjects: string) => string) | undefined;
  /** Words for a comment `# left out:`, which the report of the design lists. */
  readonly leftOut?: (subjects: string) => string;
}

interface Collected extends CollectOptions {
  readonly kind: Remark['kind'];
  readonly subjects: string[];
  readonly sentence: (subjects: string) => string;
}

function formatSubjects(subjects: readonly string[], max: number = maxNames.usual): string {
  const rest = subjects.length - max;
  return formatList(rest > 1 ? [...subjects.slice(0, max), countOf(rest, 'other')] : subjects);
}

/** The import report while it is written. */
export class ImportReport {
  #entries: Collected[] = [];
  readonly #collected = new Map<string, Collected>();

  add(kind: Remark['kind'], subject: string, text: string, details?: CollectOptions): void {
    this.#entries.push({ ...details, kind, subjects: [subject], sentence: () => text });
  }

  /** Adds a subject to the remark with this sentence, so that thousands of virtual machines with one gap make one line. */
  collect(kind: Remark['kind'], subject: string, sentence: Collected['sentence'], details?: CollectOptions): void {
    const key = sentence('');
    const known = this.#collected.get(key);
    if (known) {
      known.subjects.push(subject);
      return;
    }
    const entry: Collected = { ...details, kind, subjects: [subject], sentence };
    this.#collected.set(key, entry);
    this.#entries.push(entry);
  }

  /** Names a row that is not in the design. */
  leaveOutRow(name: string, sentence: Collected['sentence'], details?: CollectOptions): void {
    this.collect('left_out', name, sentence, { ...details, namesRows: true });
  }

  /** Drops the remarks about a subject that a later step has settled. */
  withdraw(kind: Remark['kind'], subject: string): void {
    this.#entries = this.#entries.filter((one) => one.kind !== kind || one.subjects.join() !== subject);
  }

  subjectsOf(kind: Remark['kind']): readonly string[] {
    return this.#entries.flatMap((one) => (one.kind === kind ? one.subjects : []));
  }

  possibleSums(): readonly string[] {
    return this.#entries.flatMap((one) => (one.mayBeSum ? one.subjects : []));
  }

  unnamedRows(): number {
    return sumBy(this.#entries, ({ unnamedRows }) => unnamedRows);
  }

  /** Returns the comments for the cluster block. */
  notes(): readonly string[] {
    return this.#entries.flatMap(({ subjects, toConfirm, leftOut }) => [
      ...(toConfirm ? [`assumed: ${toConfirm(formatSubjects(subjects))}`] : []),
      ...(leftOut ? [`left out: ${leftOut(formatSubjects(subjects))}`] : []),
    ]);
  }

  remarks(): readonly Remark[] {
    return this.#entries.map((entry) => {
      const { kind, subjects, sentence, option, firstName = subjects[0], isUnmatched, namesRows } = entry;
      const subject = formatSubjects(subjects);
      const withoutOption = plainText(sentence(namesRows ? formatSubjects(subjects, maxNames.ofRows) : subject));
      return {
        kind,
        subject: plainText(subject),
        text: paragraph(withoutOption, option),
        details: { firstName, option, ...(isUnmatched && { isUnmatched }), withoutOption },
      };
    });
  }
}
