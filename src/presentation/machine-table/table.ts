/** The table of virtual machines: its cells, and the findings that mark them. */

import { statedAttribute } from '../../checks/edits/properties/blocks';
import { machineId } from '../../diagram/ids';
import type { Declaration, Finding, Place } from '../../language/declaration';
import type { Design } from '../../model/design';
import type { CellFinding, ColumnChoices, MachineTable } from '../../protocol/machine-table';
import { append } from '../../util/arrays';
import { writeCsv } from '../../util/spreadsheet';
import { applicableFixes, FormFindings } from '../properties/findings';
import { machineColumnsOf, machineRowsOf, usualColumns, type ColumnDefinition, type MachineRow } from './columns';

function shownColumns({ cluster }: Design, shown: ColumnChoices): readonly ColumnDefinition[] {
  const choices: ColumnChoices = { ...usualColumns(cluster), ...shown, name: true };
  return machineColumnsOf(cluster).filter(({ head }) => choices[head.key]);
}

export function presentMachineTable(design: Design, shown: ColumnChoices = {}): MachineTable {
  const rows = machineRowsOf(design);
  return {
    elements: rows.map(({ machine }) => machineId(machine)),
    columns: shownColumns(design, shown).map(({ head, choices, cellOf }) => ({
      ...head,
      choices: choices?.() ?? [],
      cells: rows.map(cellOf),
    })),
    allColumns: machineColumnsOf(design.cluster).map(({ head }) => head),
  };
}

/** Writes the usual columns that need no simulation. */
export function machineCsv(design: Design): string {
  return writeCsv(presentMachineTable(design, { owner: true, outage: false }).columns);
}

function placesOfCell({ fieldOf, placesOf }: ColumnDefinition, row: MachineRow): readonly Place[] {
  const field = fieldOf?.(row);
  const stated = field && 'block' in field ? statedAttribute(field.block, field.attribute) : undefined;
  return stated ? [{ declaration: stated.at.declaration, span: stated.item.span }] : (placesOf?.(row) ?? []);
}

/** Assigns errors and warnings to cells as the form does to fields. The name gets those without a column. */
export function presentCellFindings(
  design: Design,
  findings: readonly Finding[],
  shown: ColumnChoices,
): readonly CellFinding[] {
  const byDeclaration = new Map<Declaration | undefined, Finding[]>();
  for (const finding of findings.filter(({ severity }) => severity === 'error' || severity === 'warning')) {
    const places = [finding, ...applicableFixes(finding).flatMap(({ edits }) => edits)];
    for (const declaration of new Set(places.map(({ place }) => place.declaration)))
      append(byDeclaration, declaration, finding);
  }
  const columns = shownColumns(design, shown);
  return machineRowsOf(design).flatMap((row) => {
    const { machine, group, block } = row;
    const { declaration } = machine;
    const near = [declaration, block.common?.declaration].flatMap((key) => byDeclaration.get(key) ?? []);
    if (near.length === 0) return [];
    const left = new FormFindings(near, [block]);
    const spans = group ? [machine.block.span, group.block.header] : [machine.block.span];
    const taken = [
      ...columns.map((column) => [column.head.key, left.takeForValues(placesOfCell(column, row))] as const),
      ['name', left.takeAt(spans.map((span) => ({ declaration, span })))] as const,
    ];
    return taken.flatMap(([column, own]) =>
      own.map((finding) => ({ ...finding, element: machineId(machine), column })),
    );
  });
}
