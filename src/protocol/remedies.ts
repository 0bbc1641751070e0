/** The remedies of an answer, and the requests of the planning pages for them. */
import { NotificationType, RequestType } from 'vscode-jsonrpc';
import type { PlannedFile } from './files';

/** A change that was tried. */
export interface RemedyView {
  readonly title: string;
  /** The headline of the same answer with the change. */
  readonly then: string;
  /** The mark of that headline. */
  readonly mark: 'green' | 'amber' | 'red' | 'none';
  /** What improves, if the headline stays the same. It is shown instead of `then`. */
  readonly gain?: string | undefined;
  /** Whom it helps if that is not all, and its price; can be empty. */
  readonly remark: string;
  /** Whether the answer is then not red. */
  readonly passes: boolean;
  /** It is not an improvement, but a fact whose absence leaves a run untested. */
  readonly isFact?: true;
}

/** The remedies that have been found so far. */
export interface RemedyList {
  readonly remedies: readonly RemedyView[];
  readonly state: 'working' | 'stopped' | 'done';
  /** What to say if none is found. */
  readonly note: string;
}

/** A page with a red verdict, and what the user has selected on it. */
export type RemedyQuestion =
  | { readonly page: 'tolerance'; readonly failures: number; readonly kinds: readonly string[] }
  | { readonly page: 'targets' }
  | { readonly page: 'maintenance'; readonly order: readonly string[] | undefined };

export type RemedyPage = RemedyQuestion['page'];

export interface ChangedFile {
  readonly uri: string;
  readonly text: string;
}

/** Messages from the planning tab. `search` identifies the answers to one message. */
export type FromRemedies =
  | { readonly type: 'findRemedies'; readonly search: number; readonly question: RemedyQuestion }
  | { readonly type: 'stopRemedies'; readonly page: RemedyPage }
  | { readonly type: 'showRemedy' | 'applyRemedy'; readonly page: RemedyPage; readonly title: string };

export interface ToRemedies {
  readonly type: 'remedies';
  readonly search: number;
  readonly list: RemedyList;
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

/** Sends the list each time it has grown. */
export const remediesFoundNotification = new NotificationType<Omit<ToRemedies, 'type'> & { readonly uri: string }>(
  'hacluster/remediesFound',
);

export const stopRemediesNotification = new NotificationType<PageOfDesign>('hacluster/stopRemedies');

/** Returns the new texts and the edits of a remedy; null if the design has changed since it was tried. */
export const remedyChangeRequest = new RequestType<
  PageOfDesign & { readonly title: string },
  { readonly texts: readonly ChangedFile[]; readonly files: readonly PlannedFile[] } | null,
  void
>('hacluster/remedyChange');
