/** The messages and rows that all pages share. Pages import this file at run time, so it declares no requests. */
import type { FromEffectsBar, ToEffectsBar } from './effects-bar';
import type { FromRemedies, ToRemedies, ToRemedyCells } from './remedies';

/** A link to an element or to one of its attributes. */
export interface SettingLink {
  readonly label: string;
  readonly kind: string;
  readonly name: string;
  readonly attribute?: string | undefined;
}

declare const granted: unique symbol;

/** Only a verdict gives this state (src/presentation/stated-verdict.ts). */
export type GreenState = 'online' & { readonly [granted]: true };

/** A sentence, and the state whose glyph is shown beside it. `pending` stands for a warning. */
export interface PageVerdictView {
  readonly state: GreenState | 'failed' | 'pending' | 'information' | 'queued' | 'paused';
  readonly title: string;
  readonly detail: string;
  /** The settings that `detail` blames. */
  readonly links?: readonly SettingLink[];
}

/** Any message between a page and the extension. */
export interface PageMessage {
  readonly type: string;
}

/** Asks a page to store the state from which the extension restores it after a restart. */
export interface KeepMessage {
  readonly type: 'keep';
  readonly state: object;
}

/** Ctrl+Z was pressed outside a text field, in a page that has no use of its own for it. */
export interface UndoKeyMessage {
  readonly type: 'undoKey';
}

/** Asks the extension to show a line of a design, from 0. */
export interface PlaceMessage {
  readonly type: 'place';
  readonly uri: string;
  readonly line: number;
}

/** A question, and its answer. */
export interface PlanReason {
  readonly question: string;
  readonly text: string;
}

/** What the button beside an assumption or a single point of failure can do. */
export const assumptionActions = ['setSite', 'addSwitches', 'acceptPoint', 'goToText'] as const;

/** The button beside an assumption, and the element that it is for. */
export interface AssumptionFix {
  readonly action: (typeof assumptionActions)[number];
  readonly kind: string;
  readonly name: string;
  /** For `goToText`: the attribute whose line is shown. */
  readonly attribute?: string | undefined;
}

/** The buttons of an open question. */
export const answerActions = [
  'setValue',
  'keepValue',
  'selectComputers',
  'domainElsewhere',
  'noDomain',
  'setSites',
  'keepApart',
  'setLocations',
  'setMirrored',
  'enableFailback',
  'raisePriority',
  'addMemory',
] as const;

/** The answer to the question about an attribute of some elements. */
export interface QuestionAnswer {
  readonly action: (typeof answerActions)[number];
  readonly attribute: string;
  readonly kind: string;
  readonly names: readonly string[];
  /** The value that was typed, the selected computers, the sites of new domain controllers, a site or rack for each name, the roles to change, the MB of each node, or `failback`. */
  readonly texts: readonly string[];
}

/** The pages in the planning tab of a design with their labels, in the order of its head. */
export const planningViews = {
  failures: 'Failures',
  availability: 'Availability',
  capacity: 'Capacity',
  maintenance: 'Maintenance',
  moves: 'Moves',
} as const;
export type PlanningView = keyof typeof planningViews;

export function isPlanningView(value: unknown): value is PlanningView {
  return typeof value === 'string' && Object.hasOwn(planningViews, value);
}

/** Selects a view of the planning tab, or carries a message of one of its pages. */
type PlanningMessage<Inner> =
  | { readonly type: 'view'; readonly view: PlanningView }
  | { readonly type: 'page'; readonly page: PlanningView; readonly message: Inner };
export type ToPlanningTab = ToEffectsBar | PlanningMessage<PageMessage> | ToRemedies | ToRemedyCells;
export type FromPlanningTab =
  | FromEffectsBar
  | PlanningMessage<unknown>
  | FromRemedies
  | { readonly type: 'fix'; readonly fix: AssumptionFix }
  | { readonly type: 'answer'; readonly answer: QuestionAnswer };

/** Type of the webview panel of the planning tab. */
export const planningPanelType = 'hacluster.planning';

/** Character code of the letter for the first result of a move. The others follow. */
const firstLetter = 'a'.charCodeAt(0);

/** Returns the letter with which a row of moves refers to an index in `MoveTable.verdicts`. */
export function verdictLetter(place: number): string {
  return String.fromCharCode(firstLetter + place);
}

/**
 * Returns the index in `MoveTable.verdicts` for a column, from the letters of its row. undefined if the result has not arrived
 * yet.
 */
export function verdictIndex(letters: string, column: number): number | undefined {
  return column < letters.length ? letters.charCodeAt(column) - firstLetter : undefined;
}
