import { blocksSimulation } from '../../../checks/codes';
import { designToJson } from '../../../interchange/export/design';
import { buildScript } from '../../../interchange/export/powershell/script';
import type {
  CompareParams,
  CompareResult,
  ExportDesignParams,
  ExportDesignResult,
  ImportReviewParams,
  ImportReviewResult,
} from '../../../protocol/interchange';
import type { Analysis, Workspace } from '../../workspace/workspace';
import type { InterchangeWork } from '../../interchange/work';

/** Import, comparison and export of designs for the editor. */
export interface Interchange {
  review(params: ImportReviewParams): Promise<ImportReviewResult>;
  compare(params: CompareParams): Promise<CompareResult>;
  export(params: ExportDesignParams): Promise<ExportDesignResult>;
}

/** Errors that leave the meaning of a design unclear. A missing value does not. */
function problemOf({ design, findings }: Analysis): string | undefined {
  if (!design.cluster.settings) return 'This file is not a complete design: it has no cluster block.';
  const error = findings.find(({ code }) => blocksSimulation(code) && code !== 'language/missing-attribute');
  return error && `Fix the errors in the design first: ${error.message}`;
}

export function createInterchange(workspace: Workspace, work: InterchangeWork): Interchange {
  const read = async (uri: string): Promise<Analysis | { readonly refused: string }> => {
    await workspace.ready(uri);
    const open = workspace.get(uri);
    const analysis = open && workspace.analyse(open);
    const refused = analysis ? problemOf(analysis) : 'The design is not open.';
    return refused === undefined && analysis ? analysis : { refused: refused ?? '' };
  };
  return {
    review: (params) => work('review', params),
    compare: async (params) => {
      const analysis = await read(params.uri);
      if ('refused' in analysis) return analysis;
      const documents = analysis.design.documents.map((one) => ({ file: one.file, text: one.text() }));
      return work('compare', { ...params, documents });
    },
    export: async ({ uri, to }) => {
      const analysis = await read(uri);
      if ('refused' in analysis) return analysis;
      if (to === 'json')
        return { text: `${JSON.stringify(designToJson(analysis.design.cluster), undefined, 2)}\n`, missing: [] };
      return buildScript(analysis.design);
    },
  };
}
