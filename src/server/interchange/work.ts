import { createDocument } from '../../language/document';
import { readDesign } from '../../model/design';
import type { CompareParams, CompareResult, ImportReviewParams, ImportReviewResult } from '../../protocol/interchange';
import { compareDesign } from '../features/interchange/compare';
import { reviewImport } from '../features/interchange/import';

/** A comparison with the text of the design, which a thread of its own does not have. */
export interface DesignComparison extends CompareParams {
  readonly documents: readonly { readonly file: string; readonly text: string }[];
}

/** What takes seconds with thousands of virtual machines. */
export interface InterchangeTasks {
  readonly review: { readonly params: ImportReviewParams; readonly result: ImportReviewResult };
  readonly compare: { readonly params: DesignComparison; readonly result: CompareResult };
}

type Task = keyof InterchangeTasks;

/** Runs a task. A newer task of its kind for the same page cancels it. */
export type InterchangeWork = <T extends Task>(
  task: T,
  params: InterchangeTasks[T]['params'],
) => Promise<InterchangeTasks[T]['result']>;

export const tasks: { readonly [T in Task]: (params: InterchangeTasks[T]['params']) => InterchangeTasks[T]['result'] } =
  {
    review: reviewImport,
    compare: (params) => {
      const { cluster, documents } = readDesign(params.documents.map(({ file, text }) => createDocument(file, text)));
      return compareDesign(cluster, documents, params);
    },
  };

/** Runs tasks at once, where there are no threads. */
export const inlineInterchange: InterchangeWork = (task, params) => Promise.resolve(tasks[task](params));
