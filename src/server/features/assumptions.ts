/** Answers the buttons beside assumptions with the quick fixes of the checks, or with the place to edit. */
import { siteFixes } from '../../analysis/rules/design/site-missing';
import { blockHeaderOf } from '../../checks/queries/syntax';
import type { Fix, Place } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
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

function offerOf(cluster: Cluster, { action, kind, name }: AssumptionFix): Offer | undefined {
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
    const { cluster, documents } = workspace.analyse(open).design;
    const offer = offerOf(cluster, fix);
    const at = offer && rangeIn(documents, offer.place);
    if (!offer || !at) return null;
    const choices = offer.fixes.flatMap(({ title, edits }) => {
      const placed = placedEdits(edits, documents);
      return placed ? [{ title, files: plannedFiles(placed, (file) => workspace.get(file)?.version ?? null) }] : [];
    });
    return { question: offer.question, choices, place: { uri: at.uri, line: at.range.start.line } };
  });
}
