/** Answers the requests of the Properties view. */

import { withoutFailedExpectations } from '../../../analysis/rules/scenario/failed-expectation';
import { presentForm } from '../../../presentation/properties/form';
import { presentDraft } from '../../../presentation/properties/new-element';
import { formChangeRequest, formRequest } from '../../../protocol/properties';
import { plannedFiles } from '../../lsp/edits';
import type { ServerContext } from '../../requests';
import type { Analysis } from '../../workspace/workspace';
import type { Simulations } from '../simulation/sessions';
import { findingsFor, planFormChange } from './changes';
import { scenarioFailures, verdictOf } from './scenario-failures';

const notOpen = { refused: 'The design is not open.' } as const;

export function serveProperties(context: ServerContext, simulations: Simulations): void {
  const { requests, workspace } = context;
  const failuresOf = scenarioFailures(context);
  const analysisOf = async (uri: string, needsFindings: boolean): Promise<Analysis | undefined> => {
    await workspace.ready(uri);
    if (needsFindings) await workspace.checked(uri);
    const open = workspace.get(uri);
    return open && workspace.analyse(open);
  };
  const versionOf = (uri: string): number | null => workspace.get(uri)?.version ?? null;

  requests.handle(formRequest, 'The form of the selection', async (target) => {
    const analysis = await analysisOf(target.uri, !target.draft);
    if (!analysis) return notOpen;
    const { design } = analysis;
    const { draft } = target;
    const failures = draft ? [] : failuresOf(analysis, target);
    const form = draft
      ? presentDraft(design, target, draft)
      : presentForm(design, [...withoutFailedExpectations(findingsFor(analysis, target)), ...failures], target);
    if ('refused' in form) return form;
    const notice =
      simulations.presentationOf(target.uri) && 'A simulation is running. A change applies to the next run.';
    const findings = [...verdictOf(failures), ...form.findings];
    return { form: { ...form, notice, findings }, files: design.documents.map(({ file }) => file) };
  });
  requests.handle(formChangeRequest, 'The change in a form', async ({ change, ...target }) => {
    const analysis = await analysisOf(target.uri, change.type === 'fix');
    if (!analysis) return notOpen;
    const planned = planFormChange(analysis, target, change);
    return 'refused' in planned ? planned : { files: plannedFiles(planned.edits, versionOf), target: planned.target };
  });
}
