/** Tables for a terminal. */

/** Returns indented lines with aligned columns. `numbers`: the columns that are aligned to the right. */
export function columnLines(rows: readonly (readonly string[])[], numbers: readonly number[] = []): readonly string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  const aligned = (cell: string, column: number): string =>
    numbers.includes(column) ? cell.padStart(widths[column] ?? 0) : cell.padEnd(widths[column] ?? 0);
  return rows.map((row) => `  ${row.map(aligned).join('  ')}`.trimEnd());
}
