/**
 * Messages between the extension and the diagram panel. The page says which version of the design and which run it
 * showed when it sent a message, so that a late click never acts on newer content.
 */

import type { Diagram, DiagramOptions, ViewName } from '../diagram/diagram';
import type { Step, ShapeDetailsResult } from './diagram';
import type { FromEffectsBar, ToEffectsBar } from './effects-bar';
import type { FindingsView, PartialFaults, SingleFaultsView } from './overview';
import type { RunFromPanel, RunToPanel } from './timeline';
import type { WireRange } from './files';

export type { ViewName } from '../diagram/diagram';

export type ToPanel =
  | ToEffectsBar
  | RunToPanel
  /** The panel now shows this design, in this view if one is given. The page answers with its options. */
  | { readonly type: 'design'; readonly uri: string; readonly view?: ViewName | undefined }
  /** A command has chosen a view. */
  | { readonly type: 'view'; readonly view: ViewName }
  /** A diagram of this version of the document and, during a simulation, of this step. */
  | {
      readonly type: 'diagram';
      readonly version: number;
      readonly revision: number;
      readonly diagram: Diagram;
      readonly currentStep: Step | undefined;
    }
  /** The file has a syntax error: the last diagram remains visible. `line` counts from 0. */
  | { readonly type: 'unreadable'; readonly line: number; readonly message: string }
  /** The diagram could not be drawn. */
  | { readonly type: 'failed'; readonly message: string }
  /** This element was selected in the text or the side bar. null: none. With `formerId`, it was just renamed. */
  | { readonly type: 'selected'; readonly id: string | null; readonly formerId?: string | undefined }
  | { readonly type: 'details'; readonly id: string; readonly details: ShapeDetailsResult }
  | { readonly type: 'findings'; readonly findings: FindingsView }
  /** The outcomes of single faults in this revision of the design. */
  | ({ readonly type: 'partialFaults' } & PartialFaults)
  | { readonly type: 'singleFaults'; readonly revision: number; readonly faults: SingleFaultsView }
  /** No further outcomes are on their way. Their search may have been canceled, or have failed. */
  | { readonly type: 'faultsEnded' }
  /** Answer to `copyPicture`. */
  | { readonly type: 'picture'; readonly svg: string }
  /** Asks the page to convert an image for the export, because only the page has a canvas. */
  | { readonly type: 'rasterize'; readonly svg: string };

/** Commands of the extension that the page may run. */
export type PanelCommand =
  'newDesign' | 'addSwitches' | 'simulateFailover' | 'exportPicture' | 'saveRunbook' | 'showLog';

export type FromPanel =
  | FromEffectsBar
  | RunFromPanel
  /** The page has loaded. */
  | { readonly type: 'ready' }
  /** The view, the size, the selection, the search or what is unfolded has changed. */
  | { readonly type: 'options'; readonly options: DiagramOptions }
  /** The user has selected this element in the page. null: none. */
  | { readonly type: 'select'; readonly id: string | null }
  /** Go to the declaration of an element. */
  | { readonly type: 'reveal'; readonly id: string }
  /** The role with this id was dropped on the node with this name. */
  | { readonly type: 'drop'; readonly id: string; readonly node: string }
  /** `from`: the `locations` of the card that was dragged. `node`: the column, if it was dropped into a cell. */
  | {
      readonly type: 'dropOnDisk';
      readonly id: string;
      readonly disk: string;
      readonly from: readonly string[];
      readonly node?: string | undefined;
    }
  /** Explain the state of the element at the current step of the simulation. */
  | { readonly type: 'why'; readonly id: string }
  /** Start a simulation with an action such as `fail node HostA`, which can have a time, or add it to the one that is shown. */
  | { readonly type: 'simulate'; readonly action: string }
  /** The same for the action that *Fail* in the menu of this element stands for. */
  | { readonly type: 'fail'; readonly id: string }
  /** Start the simulation of a preview, with its `actions`. */
  | { readonly type: 'stepThrough'; readonly actions: readonly string[] }
  /** Apply the quick fix with this title. */
  | { readonly type: 'fix'; readonly uri: string; readonly range: WireRange; readonly title: string }
  /** Open the documentation of a rule. */
  | { readonly type: 'rule'; readonly code: string }
  /** Go to a line, from 0, in a file of the design. */
  | { readonly type: 'place'; readonly uri: string; readonly line: number }
  | { readonly type: 'command'; readonly command: PanelCommand }
  /** Start the language server if it has stopped, and draw again. */
  | { readonly type: 'retry' }
  /** Give the panel the whole window, or take that back. */
  | { readonly type: 'wholeWindow' }
  /** Take the whole window back, if the panel has it. */
  | { readonly type: 'restoreWindow' }
  /** The keys for these items of the menu. `others` are selected too. */
  | { readonly type: 'rename'; readonly id: string; readonly others: readonly string[] }
  | { readonly type: 'delete'; readonly id: string; readonly others: readonly string[] }
  /** The page asks for the picture of its view, and then says whether the clipboard took it. */
  | { readonly type: 'copyPicture' | 'copied' | 'notCopied' }
  /** An error occurred in the page. It is written to the log. */
  | { readonly type: 'problem'; readonly message: string }
  /** Answer to `rasterize`. null: the image could not be created. */
  | { readonly type: 'png'; readonly bytes: Uint8Array | null };

/** The version of the document and the run that the page showed when it sent a message. null: none. */
export interface ShownVersion {
  readonly version: number | null;
  readonly run: string | null;
}

/** A message from the page, as it is posted. */
export interface PostedMessage {
  readonly about: ShownVersion;
  readonly message: FromPanel;
}

/** Type of the webview panel. VS Code stores it to restore the panel after a restart. */
export const panelType = 'hacluster.diagram';

/** The state that the page stores, so that the panel can be restored after a restart. */
export interface SavedPanelState {
  readonly uri: string;
  readonly view: ViewName;
}
