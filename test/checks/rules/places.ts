/** Runs tables of rules: each row has a design with marks at the expected findings. */

import { describe, expect, it } from 'vitest';
import { errorFindings } from '../../../src/checks/check';
import type { Finding } from '../../../src/language/declaration';
import { readDesign } from '../../../src/model/design';
import { disks, fabric, findingsOf, goodGroup, offsetsOf, unmark, wordsOf } from '../support';

/** A design with marks at the expected findings of one code. */
export interface Row {
  readonly code: string;
  readonly what: string;
  /** The marks enclose the places of the findings. Without marks, none are expected. Other errors must not occur. */
  readonly text: string;
  /** Another error that the text contains. */
  readonly besides?: string;
  /** The subjects of all findings, such as `group g`. */
  readonly about?: readonly string[];
  /** What each finding must contain: its wording in one row, and a list of names and figures in the others. */
  readonly says?: readonly (string | readonly string[])[];
}

/** Two correct groups, on LUN1 and LUN2. */
export const vm1 = goodGroup('VM1', 'LUN1', 'F:');
export const vm2 = goodGroup('VM2', 'LUN2', 'G:');

/** Nodes, storage and disks. */
export const base = fabric + disks;

/** Returns a group VM1 on LUN1 with another virtual machine block. */
const groupOf = (inner: string): string => `${base}group VM1 {
  owner = HV-01
  physical_disk LUN1
  virtual_machine_configuration "VM1 Configuration" { path = "F:\\VM1.xml"  depends_on = LUN1 }
${inner}
}
`;

/** Returns a group VM1 whose virtual machine has these lines. */
export const machineOf = (inner: string, header = 'virtual_machine VM1'): string =>
  groupOf(`  ${header} {
    memory = 2GB
${inner}
  }`);

/** The lines of a correct virtual machine for `machineOf`. */
export const good = `    configuration = "VM1 Configuration"
    vhd "F:\\os.vhd"
    depends_on = "VM1 Configuration" and LUN1`;

const subjectsOf = ({ subjects = [] }: Finding): string[] => subjects.map(({ kind, key }) => `${kind} ${key}`);

/** Tests that findings are at the cause of the problem, and that each problem is reported once. */
export function testPlaces(rows: readonly Row[]): void {
  describe('each problem has one finding, placed at its cause', () => {
    it.each(rows.map((row) => [`${row.code}: ${row.what}`, row] as const))(
      '%s',
      (_, { code, text: marked, about, says, besides }) => {
        const { text, spans } = unmark(marked);
        const { document, findings } = findingsOf(text);
        const own = findings.filter((finding) => finding.code === code);
        expect(own.map((finding) => offsetsOf(document, finding.place)).sort((a, b) => a.start - b.start)).toEqual(
          spans,
        );
        const others = findings.filter(
          (finding) => finding.severity === 'error' && finding.code !== code && finding.code !== besides,
        );
        expect(others.map((finding) => `${finding.code}: ${finding.message}`)).toEqual([]);
        // Fails if a rule lacks `mayReportErrors`.
        expect(errorFindings(readDesign([document]))).toEqual(findings.filter(({ severity }) => severity === 'error'));
        const inOrder = own.toSorted((a, b) => offsetsOf(document, a.place).start - offsetsOf(document, b.place).start);
        if (about) expect(inOrder.flatMap(subjectsOf)).toEqual(about);
        says?.forEach((words, index) => {
          for (const part of [words].flat()) expect(wordsOf(inOrder[index])).toContain(part);
        });
      },
    );
  });
}
