/** Answers the buttons beside assumptions with the quick fixes of the checks, or with the place to edit. */
import { siteFixes } from '../../analysis/rules/design/site-missing';
import { addFailureRates } from '../../checks/edits/failure-rates';
import { blockHeaderOf } from '../../checks/queries/syntax';
import type { Fix, Place } from '../../language/declaration';
import type { Design } from '../../model/design';
import { collectionOfKind } from '../../model/kinds';
import { assumptionEditsRequest } from '../../protocol/assumptions';
import type { AssumptionFix } from '../../protocol/pages';
import { placedEdits, plannedFiles, rangeIn } from '../lsp/edits';
import type { ServerContext } from '../requests';

interface Offer {
  readonly question: string;
  readonly fixes: readonly Fix[];
  readonly place: Place;
}

const kinds = ['storage', 'switch', 'server', 'virtual_machine', 'network'] as const;

function offerOf({ cluster, documents }: Design, { action, kind, name }: AssumptionFix): Offer | undefined {
  if (action === 'addFailureRates') {
    const edits = addFailureRates(documents);
    return edits[0] && { question: '', fixes: [{ title: 'Add mtbf', preferred: false, edits }], place: edits[0].place };
  }
  const known = kinds.find((one) => one === kind);
  const element = known ? collectionOfKind(cluster, known).get(name.toLowerCase()) : cluster.settings;
  if (!element) return undefined;
  const fixes = action === 'setSite' ? siteFixes(cluster, element, known ? 'site' : 'witness_site') : [];
  return { question: `In which site is ${known ? name : 'the witness'}?`, fixes, place: blockHeaderOf(element) };
}

export function serveAssumptions({ requests, workspace }: ServerContext): void {
  requests.handle(assumptionEditsRequest, 'The fix of an assumption', async ({ uri, fix }) => {
    await workspace.ready(uri);
    const open = workspace.get(uri);
    if (!open) return null;
    const { design } = workspace.analyse(open);
    const { documents } = design;
    const offer = offerOf(design, fix);
    const at = offer && rangeIn(documents, offer.place);
    if (!offer || !at) return null;
    const choices = offer.fixes.flatMap(({ title, edits }) => {
      const placed = placedEdits(edits, documents);
      return placed ? [{ title, files: plannedFiles(placed, (file) => workspace.get(file)?.version ?? null) }] : [];
    });
    return { question: offer.question, choices, place: { uri: at.uri, line: at.range.start.line } };
  });
}
