/** Answers the requests to import, update, compare and export a design. */

import { blocksSimulation } from '../../../checks/codes';
import { designToJson } from '../../../interchange/export/design';
import { buildScript } from '../../../interchange/export/powershell/script';
import { describeScriptRefusal } from '../../../presentation/script-refusal';
import {
  reviewImportRequest,
  collectedCardRequest,
  compareRequest,
  exportDesignRequest,
  verifyCollectedRequest,
  type RefusedInput,
} from '../../../protocol/interchange';
import { updateEditsRequest, updatePreviewRequest, updateVerdictRequest } from '../../../protocol/update';
import type { JobParams } from '../../jobs/jobs';
import { editsTo, plannedFiles } from '../../lsp/edits';
import type { ServerContext } from '../../requests';
import type { Analysis } from '../../workspace/workspace';

/** Describes an error that leaves the meaning of a design open. A missing value is not such an error. */
function problemOf({ design, findings }: Analysis): string | undefined {
  if (!design.cluster.settings) return 'This file is not a complete design: it has no cluster block.';
  const error = findings.find(({ code }) => blocksSimulation(code) && code !== 'language/missing-attribute');
  return error && `Fix the errors in the design first: ${error.message}`;
}

export function serveInterchange({ requests, workspace, createRunner }: ServerContext): void {
  const running = new Map<string, AbortController>();
  /** Runs a job for a page. It cancels the job that still runs for the same page. */
  const runNewest = async <
    N extends 'import' | 'compare' | 'collected' | 'collectedCard' | 'updatePreview' | 'updateVerdict',
  >(
    name: N,
    params: JobParams<N>,
  ) => {
    const key = `${name} ${params.uri}`;
    const controller = new AbortController();
    running.get(key)?.abort();
    running.set(key, controller);
    const result = await createRunner().runOnce(name, params, { signal: controller.signal });
    if (running.get(key) === controller) running.delete(key);
    return result === 'canceled' ? { refused: 'A newer request has replaced this one.' } : result;
  };
  const read = async (uri: string): Promise<Analysis | { readonly refused: string }> => {
    await workspace.ready(uri);
    const open = workspace.get(uri);
    const analysis = open && workspace.analyse(open);
    const refused = analysis ? problemOf(analysis) : 'The design is not open.';
    return refused === undefined && analysis ? analysis : { refused: refused ?? '' };
  };
  const readIfChosen = async (uri: string | null): Promise<Partial<Pick<Analysis, 'design'>> | RefusedInput> => {
    if (uri === null) return {};
    const analysis = await read(uri);
    return 'refused' in analysis ? analysis : { design: analysis.design };
  };

  requests.handle(reviewImportRequest, 'The import', (params) => runNewest('import', params));
  requests.handle(compareRequest, 'The comparison', async (params) => {
    const analysis = await read(params.uri);
    return 'refused' in analysis ? analysis : runNewest('compare', { ...params, design: analysis.design });
  });
  requests.handle(verifyCollectedRequest, 'The verification', async (params) => {
    const given = await readIfChosen(params.designUri);
    return 'refused' in given ? given : runNewest('collected', { ...params, ...given });
  });
  requests.handle(collectedCardRequest, 'The card', async (params) => {
    const given = await readIfChosen(params.designUri);
    return 'refused' in given ? given : runNewest('collectedCard', { ...params, ...given });
  });
  requests.handle(updatePreviewRequest, 'The update', async (params) => {
    const analysis = await read(params.uri);
    return 'refused' in analysis ? analysis : runNewest('updatePreview', { ...params, design: analysis.design });
  });
  requests.handle(updateVerdictRequest, 'The verdict after the update', async (params) => {
    const analysis = await read(params.uri);
    return 'refused' in analysis ? analysis : runNewest('updateVerdict', { ...params, design: analysis.design });
  });
  requests.handle(updateEditsRequest, 'The update', async (params) => {
    const { applySelected } = await import('../../jobs/update');
    const analysis = await read(params.uri);
    const updated = 'refused' in analysis ? analysis : applySelected(analysis.design, params);
    if ('refused' in updated) return updated;
    return { files: plannedFiles(updated.draft.edits(editsTo), (file) => workspace.get(file)?.version ?? null) };
  });
  requests.handle(exportDesignRequest, 'The export', async ({ uri, to }) => {
    const analysis = await read(uri);
    if ('refused' in analysis) return analysis;
    if (to !== 'json') return describeScriptRefusal(analysis.design) ?? buildScript(analysis.design);
    return { text: `${JSON.stringify(designToJson(analysis.design.cluster), undefined, 2)}\n`, missing: [] };
  });
}
