/** Answers the panel's requests for the lists below a diagram. */

import { shapesOfFindings } from '../../diagram/anchors';
import type { Finding } from '../../language/finding';
import type { DesignParams, FindingRow, FindingsView, SingleFaultsResult } from '../../protocol/overview';
import type { Workspace } from '../workspace';

/** The Problems view lists all findings. */
const maxFindings = 10;

const severities: readonly Finding['severity'][] = ['error', 'warning', 'info'];

/** Returns the most severe findings of a design, without hints. */
export async function listFindings(workspace: Workspace, { uri }: DesignParams): Promise<FindingsView | null> {
  await workspace.ready(uri);
  await workspace.checked(uri);
  const open = workspace.get(uri);
  if (!open) return null;
  const { design, findings } = workspace.analyse(open);
  const all = severities.flatMap((severity) => findings.filter((finding) => finding.severity === severity));
  if (all.length === 0) return { listed: [], count: 0 };
  const elementOf = shapesOfFindings(design.cluster, 'overview');
  const listed = all.slice(0, maxFindings).flatMap((finding): readonly FindingRow[] => {
    const { severity, code, message, place, fixes } = finding;
    const range = design.documents.map((document) => document.rangeOf(place)).find((found) => found);
    if (!range) return [];
    const plain = fixes.filter(({ snippet }) => snippet !== true);
    const fix = (plain.find(({ preferred }) => preferred) ?? plain[0])?.title ?? null;
    return [{ severity, code, message, fix, uri: place.declaration.file, range, element: elementOf(finding) ?? null }];
  });
  return { listed, count: all.length };
}

export function singleFaultsOf(): Promise<SingleFaultsResult> {
  return Promise.resolve(null);
}
