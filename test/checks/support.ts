/** Helpers that the tests of rules and fixes share. */

import { checkDesign } from '../../src/checks/check';
import { applyEdits, fixAll } from '../../src/checks/fix';
import type { Finding, Fix, Place } from '../../src/language/declaration';
import { createDocument, type Document } from '../../src/language/document';
import { readDesign } from '../../src/model/design';
import { paragraph } from '../../src/util/text';

/** A text without its « » marks, and the offsets that they enclosed. */
export interface Marked {
  readonly text: string;
  readonly spans: readonly { readonly start: number; readonly end: number }[];
}

/** Removes the marks from a text: `«` before and `»` after each place. */
export function unmark(marked: string): Marked {
  let text = '';
  const spans: { start: number; end: number }[] = [];
  for (const character of marked) {
    if (character === '«') spans.push({ start: text.length, end: text.length });
    else if (character === '»') {
      const last = spans.at(-1);
      if (last) last.end = text.length;
    } else text += character;
  }
  return { text, spans };
}

/** Returns the findings of a text that is a complete design. */
export function findingsOf(text: string): { readonly document: Document; readonly findings: readonly Finding[] } {
  const document = createDocument('test.hacluster', text);
  return { document, findings: checkDesign(readDesign([document])) };
}

/** Returns the offsets of a place in the text. */
export function offsetsOf(document: Document, place: Place): { readonly start: number; readonly end: number } {
  const range = document.rangeOf(place);
  if (!range) throw new Error('the place is not in the document');
  return { start: document.offsetAt(range.start), end: document.offsetAt(range.end) };
}

/** Returns the text of a place. */
export function textOf(document: Document, place: Place): string {
  const { start, end } = offsetsOf(document, place);
  return document.text().slice(start, end);
}

/** Returns the first finding with a code. */
export function findingOf(text: string, code: string): { readonly document: Document; readonly finding: Finding } {
  const { document, findings } = findingsOf(text);
  const finding = findings.find((one) => one.code === code);
  if (!finding) throw new Error(`no ${code} in: ${findings.map((one) => one.code).join(', ') || 'nothing'}`);
  return { document, finding };
}

/** Returns the message of a finding with its detail. */
export function wordsOf(finding: Finding | undefined): string {
  return paragraph(finding?.message, finding?.detail);
}

/** Returns the text after a fix. */
export function fixed(document: Document, fix: Fix): string {
  return applyEdits(document, fix.edits);
}

/** Returns the text after all fixes, or those of one rule, and their codes. */
export function fixText(text: string, only?: string): { readonly text: string; readonly applied: readonly string[] } {
  const result = fixAll([createDocument('test.hacluster', text)], only);
  return { text: result.documents[0]?.text() ?? '', applied: result.applied.map(({ code }) => code) };
}

/** Returns the errors in a text, each with its code. */
export function errorsOf(text: string): readonly string[] {
  return findingsOf(text)
    .findings.filter(({ severity }) => severity === 'error')
    .map(({ code, message }) => `${code}: ${message}`);
}

/** Returns the findings in a format that can be compared between different objects. */
export function summaryOf(documents: readonly Document[], findings: readonly Finding[]): unknown {
  const at = (place: Place): unknown =>
    documents.flatMap((document) => {
      const range = document.rangeOf(place);
      return range ? [[document.file, range]] : [];
    })[0] ?? 'nowhere';
  return findings.map(({ code, severity, message, detail, place, related, fixes, faded }) => ({
    code,
    severity,
    message,
    detail,
    faded,
    at: at(place),
    related: related.map((one) => [at(one.place), one.message]),
    fixes: fixes.map((fix) => [fix.title, fix.preferred, fix.edits.map((one) => [at(one.place), one.newText])]),
  }));
}

/** Returns the comments of a text, sorted. A fix can move comments but must keep them. */
export function commentsOf(text: string): readonly string[] {
  return createDocument('test.hacluster', text)
    .declarations.flatMap((declaration) => declaration.comments.map((comment) => comment.text))
    .sort();
}

/** A cluster with the nodes `HV-01` and `HV-02` and one storage, as the beginning of other designs. */
export const fabric = `cluster "C" { version = "2008"  tolerates = 0 }
node HV-01 { memory = 32GB }
node HV-02 { memory = 32GB }
storage SAN1 { nodes = [HV-01, HV-02] }
`;

/** The disks LUN1 with F:, LUN2 with G:, LUN3 with H: and I:, and LUN4 without a volume. */
export const disks = `disk LUN1 { storage = SAN1  volume "F:" }
disk LUN2 { storage = SAN1  volume "G:" }
disk LUN3 { storage = SAN1  volume "H:"  volume "I:" }
disk LUN4 { storage = SAN1 }
`;

/** Returns a correct group with a virtual machine on one disk. */
export function goodGroup(name: string, disk: string, drive: string): string {
  return `group ${name} {
  owner = HV-01
  physical_disk ${disk}
  virtual_machine_configuration "${name} Configuration" { path = "${drive}\\${name}\\${name}.xml"  depends_on = ${disk} }
  virtual_machine ${name} {
    memory        = 2GB
    configuration = "${name} Configuration"
    vhd "${drive}\\${name}\\os.vhd" { size = 40GB }
    depends_on    = "${name} Configuration" and ${disk}
  }
}
`;
}
