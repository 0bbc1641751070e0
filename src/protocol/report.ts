export type ReportFormat = 'html' | 'markdown';

/** How a report is written. */
export interface ReportOptions {
  readonly format: ReportFormat;
  /** Name of the program and date of the report, for its last line. */
  readonly origin: string;
}

/** `hacluster/designReport`: creates the report of a design. */
export interface DesignReportParams extends ReportOptions {
  readonly uri: string;
}

/** `refused`: the reason why there is no report. */
export type DesignReportResult = { readonly text: string } | { readonly refused: string };
