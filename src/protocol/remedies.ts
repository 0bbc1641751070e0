/** The remedies of an answer, and the requests of the planning pages for them. */
import { NotificationType, RequestType } from 'vscode-jsonrpc';
import type { PlannedFile } from './files';
import type { GridView } from './grid';
import type { Parsed } from './schemas/common';
import type { fromRemedies, remedyPage, remedyQuestion } from './schemas/planning';

/** What a remedy makes worse. */
export interface SideEffectsView {
  /** The gravest in one sentence. */
  readonly headline: string;
  readonly text: string;
}

/** A change that was tried. */
export interface RemedyView {
  readonly title: string;
  /** A harmful one makes something else worse, or raises an open question. */
  readonly state: 'unchecked' | 'checked' | 'harmful';
  /** The headline of the same answer with the change; empty until it is checked. */
  readonly then: string;
  /** The mark of that headline. */
  readonly mark: 'green' | 'amber' | 'red' | 'none';
  /** What improves, if the headline does not show it. It is shown instead of `then`. */
  readonly gain?: string | undefined;
  /** On the page *Failures*: `Shop: 73 min → 6 min.` It comes before the headline. */
  readonly cellGain?: string | undefined;
  /** Whom it helps if that is not all, and its price; can be empty. */
  readonly remark: string;
  readonly sideEffects?: SideEffectsView | undefined;
  /** Whether the verdict then passes. False until the remedy is checked. */
  readonly passes: boolean;
  /** It is not an improvement, but a fact whose absence leaves a run untested. */
  readonly isFact?: true;
}

/** The remedies that have been found so far. The harmful ones come last. */
export interface RemedyList {
  readonly remedies: readonly RemedyView[];
  readonly state: 'working' | 'stopped' | 'done';
  /** What to say if none is found. */
  readonly note: string;
}

/** A red answer of a page, and what the user has selected for it. */
export type RemedyQuestion = Parsed<typeof remedyQuestion>;

export type RemedyPage = Parsed<typeof remedyPage>;

export interface ChangedFile {
  readonly uri: string;
  readonly text: string;
}

/** Messages from the planning tab. `search` identifies the answers to one message. */
export type FromRemedies = Parsed<typeof fromRemedies>;

export interface ToRemedies {
  readonly type: 'remedies';
  readonly search: number;
  readonly list: RemedyList;
}

/** The cells of the grid that a remedy changes. */
export interface ToRemedyCells {
  readonly type: 'remedyCells';
  readonly page: RemedyPage;
  readonly title: string;
  /** Null if it changes none. */
  readonly grid: GridView | null;
}

interface PageOfDesign {
  readonly uri: string;
  readonly page: RemedyPage;
}

/** Searches the remedies of a page, and stops its earlier search. */
export const findRemediesRequest = new RequestType<
  { readonly uri: string; readonly search: number; readonly question: RemedyQuestion },
  RemedyList,
  void
>('hacluster/findRemedies');

/** Sends the list each time a remedy was found or checked. */
export const remediesFoundNotification = new NotificationType<Omit<ToRemedies, 'type'> & { readonly uri: string }>(
  'hacluster/remediesFound',
);

export const stopRemediesNotification = new NotificationType<PageOfDesign>('hacluster/stopRemedies');

interface RemedyOfPage extends PageOfDesign {
  readonly title: string;
}

/** Has a remedy checked before all others. */
export const pointAtRemedyNotification = new NotificationType<RemedyOfPage>('hacluster/pointAtRemedy');

/** Returns the new texts of a remedy; null if the design has changed since it was tried. */
export const remedyTextsRequest = new RequestType<RemedyOfPage, readonly ChangedFile[] | null, void>(
  'hacluster/remedyTexts',
);

/** Returns the cells that a remedy changes. The answer is null if the remedy is outdated, or a newer request has come. */
export const remedyCellsRequest = new RequestType<RemedyOfPage, Pick<ToRemedyCells, 'grid'> | null, void>(
  'hacluster/remedyCells',
);

/** The edits of a remedy, or why it cannot be applied. */
export type RemedyChange = { readonly files: readonly PlannedFile[] } | { readonly refused: string };

/** The answer is null if the design has changed since the remedy was tried. */
export const remedyChangeRequest = new RequestType<RemedyOfPage, RemedyChange | null, void>('hacluster/remedyChange');
