/** Searches the remedies of the planning pages in the background, and keeps them for their buttons. */
import type { Document } from '../../language/document';
import { describeNoRemedy, lastResortOfMaintenance, type RemedyOffer } from '../../presentation/remedies/offers';
import type { PlannedFile } from '../../protocol/files';
import {
  findRemediesRequest,
  remediesFoundNotification,
  remedyChangeRequest,
  type RemedyList,
  type RemedyPage,
  stopRemediesNotification,
} from '../../protocol/remedies';
import { isSameFile } from '../../util/file-key';
import { editsTo, plannedFiles } from '../lsp/edits';
import type { ServerContext } from '../requests';
import type { Workspace } from '../workspace/workspace';
import { hasTextChanged } from './simulation/simulated-text';

/** Returns the edits of a remedy; undefined if the design no longer has the text with which it was `tried`. */
export function remedyEdits(
  workspace: Workspace,
  uri: string,
  tried: readonly Document[],
  { files }: RemedyOffer,
): readonly PlannedFile[] | undefined {
  const open = workspace.get(uri);
  const current = open ? workspace.analyse(open).design.documents : [];
  if (hasTextChanged(tried, current)) return undefined;
  const edits = current.flatMap((document) =>
    files.filter((file) => isSameFile(file.uri, document.file)).flatMap(({ text }) => editsTo(document, text)),
  );
  return plannedFiles(edits, (file) => workspace.get(file)?.version ?? null);
}

interface PageSearch {
  readonly question: string;
  readonly controller: AbortController;
  readonly offers: RemedyOffer[];
  documents: readonly Document[];
  /** Set when the search is complete. */
  result?: RemedyList;
}

function keyOf(uri: string, page: RemedyPage): string {
  return `${page} ${uri}`;
}

export function serveRemedies({ requests, workspace, createRunner }: ServerContext): void {
  const searches = new Map<string, PageSearch>();

  requests.handle(findRemediesRequest, 'The remedies', async ({ uri, search, question }): Promise<RemedyList> => {
    const key = keyOf(uri, question.page);
    const earlier = searches.get(key);
    earlier?.controller.abort();
    const own: PageSearch = {
      question: JSON.stringify(question),
      controller: new AbortController(),
      offers: [],
      documents: [],
    };
    searches.set(key, own);
    await workspace.ready(uri);
    const open = workspace.get(uri);
    if (!open || own.controller.signal.aborted) return { remedies: [], state: 'stopped', note: '' };
    const { design } = workspace.analyse(open);
    if (earlier?.result && earlier.question === own.question && !hasTextChanged(earlier.documents, design.documents)) {
      searches.set(key, earlier);
      return earlier.result;
    }

    own.documents = design.documents;
    const note = describeNoRemedy(
      design.cluster,
      question.page === 'maintenance' ? lastResortOfMaintenance : undefined,
    );
    const listNow = (state: RemedyList['state']): RemedyList => ({
      remedies: own.offers.map(({ view }) => view),
      state,
      note,
    });
    const onProgress = (steps: readonly { readonly found?: RemedyOffer }[]): void => {
      const found = steps.flatMap((step) => step.found ?? []);
      own.offers.push(...found);
      if (found.length > 0) requests.notify(remediesFoundNotification, { uri, search, list: listNow('working') });
    };
    const { signal } = own.controller;
    const end = await createRunner().runOnce('remedies', { design, question }, { signal, onProgress });
    if (end === 'canceled') return listNow('stopped');
    own.result = listNow('done');
    return own.result;
  });

  requests.on(stopRemediesNotification, ({ uri, page }) => searches.get(keyOf(uri, page))?.controller.abort());

  requests.handle(remedyChangeRequest, 'A change of the design', async ({ uri, page, title }) => {
    await workspace.ready(uri);
    const search = searches.get(keyOf(uri, page));
    const offer = search?.offers.find(({ view }) => view.title === title);
    const files = search && offer && remedyEdits(workspace, uri, search.documents, offer);
    return offer && files ? { texts: offer.files, files } : null;
  });
}
