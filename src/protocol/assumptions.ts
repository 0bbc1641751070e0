/** What an answer assumes and which failures it leaves out, as a list below its verdict. */
import { RequestType } from 'vscode-jsonrpc';
import type { PlannedFile } from './files';
import type { AssumptionFix } from './pages';

/** One assumption, or some failures that were not tested for one reason. */
export interface Assumption {
  /** One short sentence. */
  readonly text: string;
  /** What to write in the design instead, as a sentence; empty if there is nothing to write. */
  readonly advice: string;
  /** The number of failures that were not tested; 0 for an assumption. */
  readonly untested: number;
  /** Whether it names something else that the answer does not cover, such as a whole kind of failure. */
  readonly isLeftOut?: true;
  /** It can make the answer look better, and no open question tries it. So it is never folded. */
  readonly isShown?: true;
  readonly fix: AssumptionFix | null;
}

/** The edits to choose from. Without any, the user is taken to `place`. */
export interface AssumptionEdits {
  readonly question: string;
  readonly choices: readonly { readonly title: string; readonly files: readonly PlannedFile[] }[];
  readonly place: { readonly uri: string; readonly line: number };
}

/** Returns the edits for a fix; null if the design no longer has its element. */
export const assumptionEditsRequest = new RequestType<
  { readonly uri: string; readonly fix: AssumptionFix },
  AssumptionEdits | null,
  void
>('hacluster/assumptionEdits');
