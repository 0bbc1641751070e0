/** Answers the panel's requests for the lists below a diagram. */

import { faultKinds } from '../../analysis/failures/fault-kinds';
import { FailureSimulator } from '../../analysis/failures/simulator';
import { listSingleFaults, type SingleFaults } from '../../analysis/tolerance/single-faults';
import { shapesOfFindings } from '../../diagram/anchors';
import type { Finding } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { presentSingleFaults } from '../../presentation/tolerance/single-faults';
import { describeMissingSites } from '../../presentation/verdict';
import type {
  DesignParams,
  FindingRow,
  FindingsView,
  SingleFaultsResult,
  SingleFaultsView,
} from '../../protocol/overview';
import { formatList, someOf } from '../../util/text';
import type { VerificationService } from '../verification/service';
import { problemOf, type Workspace } from '../workspace/workspace';

/** The Problems view lists all findings. */
const maxFindings = 10;

const severities: readonly Finding['severity'][] = ['error', 'warning', 'info'];

/** Returns the most severe findings of a design, without hints. */
export async function summarizeFindings(workspace: Workspace, { uri }: DesignParams): Promise<FindingsView | null> {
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

/** Simulates the single faults of the design that the panel shows. */
export interface SingleFaultsService {
  list(params: DesignParams): Promise<SingleFaultsResult>;
  dispose(): void;
}

interface Work {
  readonly cluster: Cluster;
  readonly uri: string;
  readonly faults: Promise<SingleFaultsView | null>;
  readonly stop: () => void;
}

/** The work runs in the background, for one design at a time. An edit cancels it; its answer is null then. */
export function createSingleFaults(workspace: Workspace, verification: VerificationService): SingleFaultsService {
  let work: Work | undefined;
  const cancel = (): void => {
    work?.stop();
    work = undefined;
  };
  const begin = (uri: string, design: Design): Work => {
    cancel();
    let last: SingleFaultsView | null = null;
    const running = verification.begin(design, { name: 'singleFaults', request: null }, (parts) => {
      last = parts.at(-1) ?? null;
    });
    return { cluster: design.cluster, uri, faults: running.end.then(() => last), stop: () => running.stop() };
  };
  workspace.onDidChange(({ uri, cause, others }) => {
    const isText = cause === 'edit' || cause === 'disk' || cause === 'close';
    if (isText && work && (work.uri === uri || others.includes(work.uri))) cancel();
  });
  return {
    list: async ({ uri }) => {
      await workspace.ready(uri);
      await workspace.checked(uri);
      const open = workspace.get(uri);
      if (!open) return null;
      const { version } = open;
      const analysis = workspace.analyse(open);
      const problem = problemOf(analysis);
      if (problem !== undefined) return { version, faults: { verdict: '', rows: [], notes: [problem] } };
      if (work?.cluster !== analysis.design.cluster) work = begin(uri, analysis.design);
      const faults = await work.faults;
      return faults && { version, faults };
    },
    dispose: cancel,
  };
}

/** The background job behind *If it fails*. */

function notesOf(cluster: Cluster, { results, redundant, skipped }: SingleFaults): readonly string[] {
  const names = someOf(redundant.map(({ name }) => name));
  const kinds = formatList(skipped.map((kind) => `${kind}s`));
  return [
    ...(results.some(({ fault }) => fault.kind === 'site') ? describeMissingSites(cluster) : []),
    ...(redundant.length > 0 ? [`Not listed, because the data is in several places: ${names}.`] : []),
    ...(skipped.length > 0 ? [`Not simulated, because the design has too many: ${kinds}.`] : []),
  ];
}

/** Yields null after each simulation, and the list at the end. */
export function* singleFaultSteps(cluster: Cluster): Generator<SingleFaultsView | null, void, undefined> {
  const steps = listSingleFaults(new FailureSimulator(cluster), faultKinds);
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) yield null;
  const { verdict, rows } = presentSingleFaults(cluster, step.value);
  const labeled = rows.map((row) => (row.faults.length > 1 ? { ...row, label: `Any of ${row.label}` } : row));
  yield { verdict: `The cluster ${verdict.text}.`, rows: labeled, notes: notesOf(cluster, step.value) };
}
