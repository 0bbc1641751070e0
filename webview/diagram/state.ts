/** Everything that the panel shows: what the extension has sent, and what the user has chosen. */

import type { Diagram, ShapeDetailsResult, Step } from '../../src/protocol/diagram';
import type { ToPanel, ViewName } from '../../src/protocol/diagram-panel';
import type { EffectsBarView } from '../../src/protocol/effects-bar';
import type { FindingsView, PartialFaults, SingleFaultsView } from '../../src/protocol/overview';
import type { RemedyList } from '../../src/protocol/remedies';
import type { RecoveryView, ResultView } from '../../src/protocol/result';
import type { EventDetails, EventPage, RefusedChange, RunView } from '../../src/protocol/timeline';
import type { SavedPageState } from './host';
import { zoomAfter, type ZoomChange } from './zoom';

/** A simulation. Its step is always that of the diagram; the rest arrives later, or on request. */
export interface RunState {
  readonly currentStep: Step;
  readonly view?: RunView;
  /** The view of the run before. Title and actions stay until the new view arrives, so that they keep the focus. */
  readonly earlierView?: RunView | undefined;
  readonly showsActions?: boolean | undefined;
  readonly refusedChange?: RefusedChange;
  readonly page?: EventPage;
  readonly details?: EventDetails;
  readonly result?: ResultView;
  readonly remedies?: RemedyList;
  /** null: neither a step nor a repair helps. */
  readonly recovery?: RecoveryView | null;
}

export interface PanelState extends SavedPageState {
  /** Counts the `design` messages. After each, the extension needs the options again. */
  readonly connection: number;
  /** undefined while the search field is closed. */
  readonly search?: string | undefined;
  /** Id of the highlighted element. It also follows the text and the side bar. */
  readonly selected?: string | undefined;
  /** Ids of the elements that were clicked in the diagram. Outside a run, their failure is previewed. */
  readonly picked: readonly string[];
  /** Id of the application or role that the Dependencies view draws alone. */
  readonly show?: string | undefined;
  readonly revision?: number;
  /** Whether a search for the outcomes of single faults has ended, with or without them. */
  readonly haveFaultsEnded?: true;
  readonly diagram?: Diagram;
  readonly run?: RunState | undefined;
  readonly details?: { readonly id: string; readonly details: ShapeDetailsResult };
  readonly findings?: FindingsView;
  readonly singleFaults?: { readonly revision: number; readonly faults: SingleFaultsView } | undefined;
  readonly partialFaults?: PartialFaults | undefined;
  readonly bar?: EffectsBarView | null;
  readonly problem?: Extract<ToPanel, { readonly type: 'unreadable' | 'failed' }> | undefined;
}

export type PanelAction =
  | ToPanel
  /** A click or Enter in the diagram. With `keepsOthers`, it adds the element or takes it out. Without `id`, it clears all. */
  | { readonly type: 'pick'; readonly id: string | undefined; readonly keepsOthers?: boolean }
  /** `select` only highlights an element, and brings it into view. */
  | { readonly type: 'select' | 'show'; readonly id: string | undefined }
  | { readonly type: 'zoom'; readonly change: ZoomChange }
  | { readonly type: 'toggleActions' }
  | { readonly type: 'toggle' | 'unfold'; readonly id: string }
  | { readonly type: 'search'; readonly search: string | undefined };

export function initialState(saved: SavedPageState | undefined): PanelState {
  return { uri: '', view: 'overview', unfolded: [], zoom: 100, ...saved, picked: [], connection: 0 };
}

function withDesign(state: PanelState, uri: string, view: ViewName): PanelState {
  const connection = state.connection + 1;
  return uri === state.uri
    ? { ...state, view, connection }
    : { uri, view, unfolded: [], picked: [], zoom: state.zoom, connection };
}

/** Adds an answer about a run, unless another run is shown by now. */
function withAnswer(state: PanelState, run: string, answer: Partial<RunState>): PanelState {
  return state.run?.currentStep.run === run ? { ...state, run: { ...state.run, ...answer } } : state;
}

const noSelection = { selected: undefined, picked: [] } as const;

/** An open preview stays. */
function withHighlight(state: PanelState, selected: string | undefined): PanelState {
  if (selected === state.selected) return state;
  const next = { ...state, selected };
  return hasDrawer(next) ? next : { ...next, picked: [] };
}

function withRenamed(state: PanelState, formerId: string, id: string): PanelState {
  const renamed = (other: string): string => (other === formerId ? id : other);
  // The id of what unfolds contains that of its node, disk or role.
  const unfolded = new Set([...state.unfolded, ...state.unfolded.map((toggle) => toggle.replace(formerId, () => id))]);
  return {
    ...state,
    selected: id,
    picked: state.picked.map(renamed),
    show: state.show && renamed(state.show),
    unfolded: [...unfolded],
  };
}

function withPick(state: PanelState, id: string, keepsOthers = false): PanelState {
  if (!keepsOthers || state.run) return { ...state, selected: id, picked: [id] };
  // Another view may have picked the same card under another id.
  const shownIds = new Map(state.diagram?.whatIf?.elements.map((element) => [element.id, element.shown]));
  const others = state.picked.filter((other) => other !== id && shownIds.get(other) !== id);
  const picked = others.length < state.picked.length ? others : [...others, id];
  return { ...state, selected: picked.at(-1), picked };
}

/** Whether the details have a place of their own, which is always on the screen. */
export function hasDrawer({ picked, selected = '', diagram }: PanelState): boolean {
  return picked.includes(selected) || (picked.length > 0 && diagram?.whatIf !== undefined);
}

interface ShownFaults {
  readonly faults: Partial<SingleFaultsView>;
  readonly isOutdated: boolean;
  /** `checking`: only the open questions are missing. */
  readonly stage: 'simulating' | 'checking' | 'complete';
  /** The open questions of these outcomes are not known. */
  readonly isUnchecked: boolean;
}

/** Returns the outcomes of single faults to show. Those of an earlier design stay until there is a new verdict. */
export function shownFaults({ singleFaults, partialFaults, revision = 0 }: PanelState): ShownFaults {
  if (singleFaults && singleFaults.revision >= revision)
    return { faults: singleFaults.faults, isOutdated: false, stage: 'complete', isUnchecked: false };
  const hasVerdict = partialFaults?.verdict !== undefined;
  if (singleFaults && !hasVerdict)
    return { faults: singleFaults.faults, isOutdated: true, stage: 'simulating', isUnchecked: false };
  const isOutdated = partialFaults !== undefined && partialFaults.revision < revision;
  return {
    faults: partialFaults ?? {},
    isOutdated,
    stage: hasVerdict && !isOutdated ? 'checking' : 'simulating',
    isUnchecked: true,
  };
}

/** Marks the outcomes of later revisions as outdated. */
function withLaterFaultsOutdated(
  { singleFaults, partialFaults }: PanelState,
  revision: number,
): Pick<PanelState, 'singleFaults' | 'partialFaults'> {
  const outdated = <Faults extends { readonly revision: number }>(faults: Faults): Faults =>
    faults.revision > revision ? { ...faults, revision: -1 } : faults;
  return {
    singleFaults: singleFaults && outdated(singleFaults),
    partialFaults: partialFaults && outdated(partialFaults),
  };
}

/** Returns the state after a message of the extension or an action of the user. */
export function reducePanel(state: PanelState, action: PanelAction): PanelState {
  switch (action.type) {
    case 'design':
      return withDesign(state, action.uri, action.view ?? state.view);
    case 'view':
      return { ...state, view: action.view, show: undefined };
    case 'pick':
      return action.id === undefined ? { ...state, ...noSelection } : withPick(state, action.id, action.keepsOthers);
    case 'select':
      return withHighlight(state, action.id);
    case 'selected':
      if (action.id !== null && action.formerId !== undefined) return withRenamed(state, action.formerId, action.id);
      return withHighlight(state, action.id ?? undefined);
    case 'show':
      return { ...state, ...noSelection, view: 'dependencies', show: action.id, search: undefined };
    case 'toggle': {
      const others = state.unfolded.filter((id) => id !== action.id);
      return { ...state, unfolded: others.length < state.unfolded.length ? others : [...others, action.id] };
    }
    case 'unfold':
      return { ...state, unfolded: [...new Set([...state.unfolded, action.id])] };
    case 'zoom':
      return { ...state, zoom: zoomAfter(state.zoom, action.change) };
    case 'toggleActions':
      return { ...state, run: state.run && { ...state.run, showsActions: !state.run.showsActions } };
    case 'refusedChange':
      return { ...state, run: state.run && { ...state.run, refusedChange: action.change } };
    case 'search':
      return { ...state, search: action.search };
    case 'diagram': {
      const { revision, diagram, currentStep } = action;
      const isSameRun = currentStep?.run === state.run?.currentStep.run;
      const kept = { earlierView: state.run?.view ?? state.run?.earlierView, showsActions: state.run?.showsActions };
      const run = currentStep && { ...(isSameRun ? state.run : kept), currentStep };
      // An undo or a new server can lower the revision. The outcomes of a higher one then belong to another design.
      const faults = revision < (state.revision ?? 0) && withLaterFaultsOutdated(state, revision);
      return { ...state, ...faults, revision, diagram, run, problem: undefined, ...(!isSameRun && noSelection) };
    }
    case 'unreadable':
    case 'failed':
      return { ...state, problem: action };
    case 'effectsBar':
      return { ...state, bar: action.bar };
    case 'details':
      return { ...state, details: action };
    case 'findings':
      return { ...state, findings: action.findings };
    case 'singleFaults':
      return { ...state, singleFaults: action, partialFaults: undefined };
    case 'faultsEnded':
      return { ...state, haveFaultsEnded: true };
    case 'partialFaults':
      // A list that is still growing does not replace one with a verdict.
      return state.partialFaults?.verdict && !action.verdict ? state : { ...state, partialFaults: action };
    case 'run':
      return withAnswer(state, action.run.run, { view: action.run });
    case 'events':
      return withAnswer(state, action.page.run, { page: action.page });
    case 'event':
      return withAnswer(state, action.details.run, { details: action.details });
    case 'result':
      return withAnswer(state, action.result.run, { result: action.result });
    case 'remedies':
      return withAnswer(state, action.run, { remedies: action.remedies });
    case 'recovery':
      return withAnswer(state, action.run, { recovery: action.recovery });
    case 'picture':
    case 'rasterize':
      return state;
  }
}
