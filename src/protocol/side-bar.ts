/** Requests of the side bar: the rows of its tree, and the actions and edits of the context menu. */

import { NotificationType, RequestType } from 'vscode-jsonrpc';
import type { ElementAction, ElementTarget } from './element-menu';
import type { PlannedFile } from './files';

/** Chooses the color of an icon. The text of the row always says the same. */
export type RowTone = 'normal' | 'good' | 'info' | 'warning' | 'bad' | 'off';

/** A row of the tree, ready to be shown. */
export interface SideBarRow {
  /** Unique among the children of one row, and stable while the design is edited. */
  readonly key: string;
  readonly label: string;
  readonly description: string;
  /** For screen readers: the state of an element that is fine, outside a run. */
  readonly unwrittenState?: string | undefined;
  /** More about it, for the tooltip. */
  readonly detail?: string | undefined;
  /** The name of a VS Code icon. */
  readonly icon: string;
  readonly tone: RowTone;
  /** Id of the element that the row shows, such as `node:HV-01`. */
  readonly element?: string | undefined;
  /** The items of its context menu; see `elementMenu`. */
  readonly menu?: string | undefined;
  /** The page that a click opens. */
  readonly page?: 'targets' | 'tolerance' | 'singlePoints' | 'capacity' | 'effects' | 'problems' | undefined;
  /** How a row with children is shown at first. */
  readonly children?: 'expanded' | 'collapsed' | undefined;
}

/** A row with all its children. */
export interface VerdictRow extends SideBarRow {
  readonly rows?: readonly SideBarRow[];
}

/** The children of the row that the keys lead to, and the name of the cluster; null if the design is not open. */
export const sideBarRowsRequest = new RequestType<
  { readonly uri: string; readonly keys: readonly string[] },
  { readonly cluster: string; readonly rows: readonly SideBarRow[] } | null,
  void
>('hacluster/sideBar/rows');

/** The rows from the top of the tree to that of an element; empty if it has none. */
export const sideBarPathRequest = new RequestType<ElementTarget, readonly SideBarRow[], void>('hacluster/sideBar/path');

/** A verdict has been calculated, so the rows have changed. */
export const sideBarChangedNotification = new NotificationType<{ readonly uri: string }>('hacluster/sideBar/changed');

export interface ChangeRefusal {
  readonly refused: string;
}

/** An item of the menu as an action of the design language, such as `fail node HV-01`. `node` is the target of a move. */
export const elementActionRequest = new RequestType<
  ElementTarget & { readonly action: ElementAction; readonly node?: string | undefined },
  { readonly action: string } | ChangeRefusal,
  void
>('hacluster/sideBar/action');

/** A node to which a role can go, with its free memory or with what prevents the move. */
export interface NodeChoice {
  readonly label: string;
  readonly description: string;
}

export const nodeChoicesRequest = new RequestType<ElementTarget, readonly NodeChoice[] | ChangeRefusal, void>(
  'hacluster/sideBar/nodes',
);

/** An element that another one can depend on. `picked`: it does so now. */
export interface ProviderChoice {
  readonly name: string;
  readonly description: string;
  readonly picked: boolean;
}

/** The list of *Depends On…*. Its title and hint say what a tick means for the element. */
export interface ProviderList {
  readonly title: string;
  readonly hint: string;
  readonly choices: readonly ProviderChoice[];
}

export const providerChoicesRequest = new RequestType<ElementTarget, ProviderList | ChangeRefusal, void>(
  'hacluster/sideBar/providers',
);

/** A change of the design. For a new node, the element of the request is its site or rack, if any. */
export type DesignChange =
  | { readonly kind: 'addNode' | 'addSwitches' }
  /** `others`: further elements that are selected. */
  | { readonly kind: 'delete' | 'duplicate'; readonly others?: readonly string[] }
  | {
      readonly kind: 'moveToVolume';
      readonly volume: string;
      readonly others: readonly string[];
      /** The keys of the locations whose files move. Left out: all files. */
      readonly from?: readonly string[] | undefined;
      /** The node on which the element is to start as well. */
      readonly node?: string | undefined;
    }
  | { readonly kind: 'dependsOn'; readonly providers: readonly string[] }
  | { readonly kind: 'changeOwner'; readonly node: string }
  /** `withFolder` is undefined until the user has been asked about the folder of a virtual machine. */
  | { readonly kind: 'rename'; readonly name: string; readonly withFolder?: boolean };

export interface PlannedChange {
  /** What the edits do, as a sentence. */
  readonly summary: string;
  readonly files: readonly PlannedFile[];
  /** Ids of the elements to select afterwards. */
  readonly elements: readonly string[];
  /** A folder that is named after the renamed element, and could be renamed too. */
  readonly folder?: string | undefined;
}

/** Returns the edits for a change. The extension applies them. */
export const designChangeRequest = new RequestType<
  ElementTarget & { readonly change: DesignChange },
  PlannedChange | ChangeRefusal,
  void
>('hacluster/sideBar/change');
