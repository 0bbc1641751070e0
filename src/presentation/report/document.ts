/** A report as plain text in parts. HTML and Markdown are both written from it. */
import type { FollowUp, Instruction, StepView } from '../../protocol/result';
import { sumBy } from '../../util/arrays';

/** A table; `numbers` are the columns that are aligned to the right. A column without any text is left out. */
export interface ReportTable {
  readonly head: readonly string[];
  readonly numbers: readonly number[];
  readonly rows: readonly (readonly string[])[];
  /** Number of rows at the end that add up the others. */
  readonly sums?: number;
}

export interface ReportSection {
  readonly title: string;
  readonly lead: string;
  readonly tables: readonly ReportTable[];
  readonly list: readonly string[];
  /** Whether the diagram of the cluster belongs here. */
  readonly hasDiagram?: true;
  /** Numbered steps, after the list. */
  readonly steps?: readonly Instruction[];
  /** The number of the first step; 1 by default. */
  readonly firstStep?: number;
  readonly sections?: readonly ReportSection[];
}

/** Returns a section in which all other parts are empty. */
export function reportSection(title: string, parts: Partial<ReportSection>): ReportSection {
  return { title, lead: '', tables: [], list: [], ...parts };
}

/** Returns the parts of a section for a recovery. Its steps and those that follow are numbered as one list. */
export function recoveryParts(views: readonly StepView[], followUps: readonly FollowUp[]): Partial<ReportSection> {
  const steps = views.flatMap(({ instructions }) => instructions);
  const sections = followUps.map((followUp, index) => {
    const firstStep = 1 + steps.length + sumBy(followUps.slice(0, index), (one) => one.steps.length);
    return reportSection(followUp.title, { ...followUp, firstStep });
  });
  return { steps, sections };
}

/** A number at the top of a report. */
export interface ReportFigure {
  readonly value: string;
  readonly label: string;
  /** How the number is calculated. */
  readonly why: string;
}

/** What the reader asks, such as `To buy`, and the answer. */
export type ReportAnswer = readonly [topic: string, text: string];

/** The first lines of a report. */
interface ReportSummary {
  readonly mark: 'green' | 'amber' | 'red';
  readonly verdict: string;
  /** The first follows the verdict; the others are a list below it. */
  readonly sentences: readonly string[];
  readonly answers?: readonly ReportAnswer[];
  readonly figures?: readonly ReportFigure[];
}

export interface ReportDocument extends ReportSummary {
  /** `failover cluster report` */
  readonly kind: string;
  readonly name: string;
  readonly subtitle: string;
  readonly sections: readonly ReportSection[];
}
