/** Answers the panel's requests for the lists below a diagram. */

import { shapesOfFindings } from '../../diagram/anchors';
import { deviceId, ids } from '../../diagram/ids';
import type { Finding } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import { miscabledPathsOf } from '../../model/single-paths';
import type { Design } from '../../model/design';
import type { SingleFaultsAnswers } from '../../presentation/overview';
import {
  findingsRequest,
  singleFaultsRequest,
  type DesignParams,
  type FindingRow,
  type FindingsView,
} from '../../protocol/overview';
import type { ServerContext } from '../requests';
import { simulationProblemOf, type Workspace } from '../workspace/workspace';

/** The Problems view lists all findings. */
const maxFindings = 10;

const severities: readonly Finding['severity'][] = ['error', 'warning', 'info'];

/** Returns the most severe findings of a design, without hints. */
async function summarizeFindings(workspace: Workspace, { uri }: DesignParams): Promise<FindingsView | null> {
  await workspace.ready(uri);
  await workspace.checked(uri);
  const open = workspace.get(uri);
  if (!open) return null;
  const { design, findings } = workspace.analyse(open);
  const all = severities.flatMap((severity) => findings.filter((finding) => finding.severity === severity));
  if (all.length === 0) return { listed: [], count: 0 };
  const { cluster } = design;
  const [inOverview, inNetwork] = [shapesOfFindings(cluster, 'overview'), shapesOfFindings(cluster, 'network')];
  const switchOf = new Map(
    miscabledPathsOf(cluster).map((one) => [deviceId(cluster, one.adapter), ids.switch(one.current.name)]),
  );
  const listed = all.slice(0, maxFindings).flatMap((finding): readonly FindingRow[] => {
    const { severity, code, message, place, fixes } = finding;
    const range = design.documents.map((document) => document.rangeOf(place)).find((found) => found);
    if (!range) return [];
    const plain = fixes.filter(({ snippet }) => snippet !== true);
    const fix = (plain.find(({ preferred }) => preferred) ?? plain[0])?.title ?? null;
    const part = inNetwork(finding) ?? '';
    const isAboutCabling = /^(?:switch|adapter):/.test(part);
    const fails =
      code === 'design/single-point-of-failure'
        ? inOverview(finding)
        : code.endsWith('/single-path')
          ? switchOf.get(part)
          : undefined;
    return [
      {
        severity,
        code,
        message,
        fix,
        uri: place.declaration.file,
        range,
        elementToFail: fails ?? null,
        isAboutCabling,
      },
    ];
  });
  return { listed, count: all.length };
}

/** The single faults of one design, while they are simulated and afterwards. */
interface SingleFaultsJob {
  readonly cluster: Cluster;
  readonly uri: string;
  readonly faults: Promise<SingleFaultsAnswers | 'canceled'>;
  readonly controller: AbortController;
}

/** Simulates the single faults of a design, or joins the job that already does. Undefined if it is canceled. */
export type SingleFaultsOf = (uri: string, design: Design) => Promise<SingleFaultsAnswers | undefined>;

/** Single faults are simulated for one design at a time. An edit cancels the job; its answer is null then. */
export function serveOverview({ requests, workspace, createRunner, onShutdown }: ServerContext): SingleFaultsOf {
  let job: SingleFaultsJob | undefined;
  const cancel = (): void => {
    job?.controller.abort();
    job = undefined;
  };
  const start = (uri: string, design: Design): SingleFaultsJob => {
    cancel();
    const controller = new AbortController();
    const faults = createRunner().runOnce('singleFaults', { design }, { signal: controller.signal });
    return { cluster: design.cluster, uri, faults, controller };
  };
  const singleFaultsOf: SingleFaultsOf = async (uri, design) => {
    if (job?.cluster !== design.cluster) job = start(uri, design);
    const faults = await job.faults;
    return faults === 'canceled' ? undefined : faults;
  };
  workspace.onDidChange(({ uri, cause, others }) => {
    const isText = cause === 'edit' || cause === 'disk' || cause === 'close';
    if (isText && job && (job.uri === uri || others.includes(job.uri))) cancel();
  });
  onShutdown(cancel);

  requests.handle(findingsRequest, 'The findings', (params) => summarizeFindings(workspace, params));
  requests.handle(singleFaultsRequest, 'The outcomes of single failures', async ({ uri }) => {
    await workspace.ready(uri);
    await workspace.checked(uri);
    const open = workspace.get(uri);
    if (!open) return null;
    const { version } = open;
    const analysis = workspace.analyse(open);
    const problem = simulationProblemOf(analysis);
    if (problem !== undefined) return { version, faults: { verdict: '', rows: [], notes: [problem] } };
    const faults = await singleFaultsOf(uri, analysis.design);
    return faults ? { version, faults: faults.overview } : null;
  });
  return singleFaultsOf;
}
