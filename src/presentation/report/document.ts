/** A report as plain text in parts. HTML and Markdown are both written from it. */
import type { ViewName } from '../../diagram/diagram';
import type { GridFigure, GridView } from '../../protocol/grid';
import type { StepLine } from '../../protocol/maintenance';
import type { DowntimeView, FollowUp, Instruction, StepView } from '../../protocol/result';
import { sumBy } from '../../util/arrays';
import { markedName, type NamedElement } from './assumed';

/** Names that are written out in a cell or sentence. */
export const maxNames = 12;

/** A table; `numbers` are the columns that are aligned to the right. A column without any text is left out. */
export interface ReportTable {
  readonly head: readonly string[];
  readonly numbers: readonly number[];
  readonly rows: readonly (readonly string[])[];
  /** Number of rows at the end that add up the others. */
  readonly sums?: number;
  /** The user's own text for each row. */
  readonly descriptions?: readonly (string | undefined)[];
  /** A second, smaller line for each cell. */
  readonly details?: readonly (readonly string[])[];
  /** The color of each cell. */
  readonly marks?: readonly (readonly (ReportSummary['mark'] | undefined)[])[];
  /** Titles of further columns, for the reader to fill in. */
  readonly blanks?: readonly string[];
}

/** Returns a table with a row for each element: its name, its cells and its description. */
export function elementTable<T extends NamedElement>(
  head: readonly string[],
  numbers: readonly number[],
  elements: readonly T[],
  cellsOf: (element: T) => readonly (string | number | undefined)[],
): ReportTable {
  const rows = elements.map((element) => [markedName(element), ...cellsOf(element).map((cell) => String(cell ?? ''))]);
  const descriptions = elements.map(({ values }: { values: { description?: string } }) => values.description);
  return { head, numbers, rows, descriptions };
}

export interface ReportGrid {
  readonly view: GridView;
  readonly figure: GridFigure;
}

export interface ChecklistLine extends StepLine {
  readonly commands: readonly string[];
}

export interface ReportSection {
  readonly title: string;
  readonly lead: string;
  readonly grid?: ReportGrid;
  readonly tables: readonly ReportTable[];
  /** Below the tables. */
  readonly note?: string;
  readonly list: readonly string[];
  /** Only in HTML. */
  readonly diagram?: ViewName;
  /** Only in Markdown, in place of the diagram. */
  readonly diagramTable?: ReportTable;
  /** Lines with a box to tick, after the list. */
  readonly checklist?: readonly ChecklistLine[];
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

/** The first lines of a report. */
interface ReportSummary {
  readonly mark: 'green' | 'amber' | 'red' | 'none';
  readonly verdict: string;
  /** The first follows the verdict; the others are a list below it. */
  readonly sentences: readonly string[];
}

export interface ReportDocument extends ReportSummary {
  /** `failover cluster report` */
  readonly kind: string;
  readonly name: string;
  readonly subtitle: string;
  /** Follows the summary of a run. */
  readonly downtime?: DowntimeView | undefined;
  /** With a cover, the summary, the overview and these sections are the first page. */
  readonly cover?: {
    readonly description: string;
    readonly facts: readonly (readonly [label: string, text: string])[];
    readonly sections: readonly ReportSection[];
  };
  readonly sections: readonly ReportSection[];
}
