/** A one-line block as a row of a table. Consecutive blocks with the same keyword are aligned in columns. */
export interface FormatRow {
  /** Blocks of the same family can be aligned with each other. */
  readonly family: string;
  /** Keyword and label. */
  readonly head: string;
  readonly cells: readonly { readonly name: string; readonly text: string }[];
}

/** A line of the layout, before columns are aligned. */
export interface FormattedLine {
  /** Number of spaces before the text. */
  readonly indent: number;
  readonly blankBefore: boolean;
  /** Can contain line breaks inside a block comment. */
  readonly text: string;
  /** If the line begins with an attribute: offset of ` =` in the text. */
  readonly equalsAt: number | undefined;
  readonly row: FormatRow | undefined;
  /** A comment at the end of the line. */
  readonly comment: string | undefined;
  /** Whether the line continues the item of the previous line. */
  readonly continues: boolean;
}
