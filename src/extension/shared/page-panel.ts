import * as vscode from 'vscode';
import { isRecord } from '../../protocol/parse';
import { createDisposables, type Disposable } from './async';
import { registerCommand, type CommandId } from './commands';
import { sameUri, type DesignPanel } from './designs';
import type { Services } from './services';

const nonceBytes = 24;

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

function escaped(text: string): string {
  return text.replace(/[&<>"']/g, (mark) => entities[mark] ?? mark);
}

function newNonce(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(nonceBytes));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Returns the folder with all files that a page can load. */
export function pageFolder(extensionUri: vscode.Uri): vscode.Uri {
  return vscode.Uri.joinPath(extensionUri, 'dist', 'webview');
}

/** Returns the options of a page: it can run scripts, and only load files from its own folder. */
export function pageOptions(extensionUri: vscode.Uri): vscode.WebviewOptions {
  return { enableScripts: true, localResourceRoots: [pageFolder(extensionUri)] };
}

/**
 * Returns the column for a new page. If a page is active, that is its column, so that no third column is created.
 * Otherwise it is the one next to the editor.
 */
export function columnOfPages(): vscode.ViewColumn {
  const { activeTab } = vscode.window.tabGroups.activeTabGroup;
  return activeTab?.input instanceof vscode.TabInputWebview ? vscode.ViewColumn.Active : vscode.ViewColumn.Beside;
}

/** Returns the icon for the tabs of pages. */
function pageIcon(extensionUri: vscode.Uri): { readonly light: vscode.Uri; readonly dark: vscode.Uri } {
  const icon = (look: string): vscode.Uri =>
    vscode.Uri.joinPath(extensionUri, 'media', 'icons', `hacluster-${look}.svg`);
  return { light: icon('light'), dark: icon('dark') };
}

/**
 * The control library inserts an empty style element and adds its rules with a script. This is the hash of the empty
 * element.
 */
const emptyStyle = "'sha256-47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU='";

type PageBundle = 'panel' | 'moves' | 'tolerance' | 'branch' | 'interchange' | 'plans';

/**
 * Returns the HTML of a page. `bundle` is its only script, which is allowed by a nonce. The page can only load files
 * from its own folder. It gets `data` as attributes of its body. Blob images are allowed for the export to PNG.
 */
function pageOf(
  webview: vscode.Webview,
  extensionUri: vscode.Uri,
  bundle: PageBundle,
  data: Readonly<Record<string, string>>,
): string {
  const folder = pageFolder(extensionUri);
  const script = webview.asWebviewUri(vscode.Uri.joinPath(folder, `${bundle}.js`)).toString();
  const style = webview.asWebviewUri(vscode.Uri.joinPath(folder, `${bundle}.css`)).toString();
  const nonce = newNonce();
  const own = webview.cspSource;
  const policy = `default-src 'none'; img-src ${own} blob:; style-src ${own} ${emptyStyle}; font-src ${own}; script-src 'nonce-${nonce}'`;
  const said = Object.entries(data).map(([name, value]) => ` data-${name}="${escaped(value)}"`);
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta property="csp-nonce" content="${nonce}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="stylesheet" href="${escaped(style)}">
<title>HA Cluster</title>
</head>
<body${said.join('')}>
<div id="root"></div>
<script nonce="${nonce}" src="${escaped(script)}"></script>
</body>
</html>`;
}

/** Shows a page in a panel, a new one or one that VS Code has restored. */
export function fillPanel(
  panel: vscode.WebviewPanel,
  extensionUri: vscode.Uri,
  title: string,
  bundle: PageBundle,
  data: Readonly<Record<string, string>>,
): void {
  panel.title = title;
  panel.iconPath = pageIcon(extensionUri);
  panel.webview.options = pageOptions(extensionUri);
  panel.webview.html = pageOf(panel.webview, extensionUri, bundle, data);
}

/** A page about a design, shown next to its text. */
export interface DesignPage extends DesignPanel, Disposable {
  /** Brings the page to the front and updates its answers for the current text. */
  renew(): void;
}

/** Returns the page of a design in its panel. `update` renews its answers. */
export function designPageIn(panel: vscode.WebviewPanel, uri: vscode.Uri, update: () => Promise<void>): DesignPage {
  return {
    uri,
    get active() {
      return panel.active;
    },
    renew: () => {
      panel.reveal(undefined, true);
      void update();
    },
    dispose: () => {
      panel.dispose();
    },
  };
}

/** Callbacks for user activity in a page, and for closing it. */
export interface PageOwner {
  readonly activity: () => void;
  readonly closed: () => void;
}

/** A type of page. Each design has at most one page of a type. VS Code restores it when the window is reopened. */
export interface PageKind {
  /** Type of its panels. */
  readonly type: string;
  readonly title: string;
  readonly command: CommandId;
  /** Description of the command for an error message. */
  readonly what: string;
  /** Creates the page in a panel. `kept` is the saved state of a restored page. */
  readonly create: (
    panel: vscode.WebviewPanel,
    uri: vscode.Uri,
    owner: PageOwner,
    kept: Readonly<Record<string, unknown>>,
  ) => DesignPage;
}

/** Registers the command that opens pages of this type, and restores them when VS Code starts. */
export function registerDesignPages({ designs, extensionUri, log }: Services, kind: PageKind): Disposable {
  const disposables = createDisposables();
  const pages = new Set<DesignPage>();
  const activity = designs.follow(pages);
  const adopt = (panel: vscode.WebviewPanel, uri: vscode.Uri, kept: Readonly<Record<string, unknown>>): void => {
    const page = kind.create(panel, uri, { activity, closed: () => pages.delete(page) }, kept);
    pages.add(page);
    page.renew();
  };
  const open = (uri: vscode.Uri): void => {
    const place = { viewColumn: columnOfPages(), preserveFocus: true };
    adopt(vscode.window.createWebviewPanel(kind.type, kind.title, place, pageOptions(extensionUri)), uri, {});
  };
  const of = (uri: vscode.Uri): DesignPage | undefined => [...pages].find((page) => sameUri(page.uri, uri));
  disposables.add({
    dispose: () => {
      for (const page of [...pages]) page.dispose();
    },
  });
  disposables.add(
    registerCommand(log, kind.command, kind.what, (given) => {
      const uri = designs.pick(given);
      const page = of(uri);
      if (page) page.renew();
      else open(uri);
    }),
  );
  disposables.add(
    designs.onSaved(({ from, to }) => {
      const page = of(from);
      if (!page) return;
      open(to);
      page.dispose();
    }),
  );
  disposables.add(
    vscode.window.registerWebviewPanelSerializer(kind.type, {
      deserializeWebviewPanel: (panel, state: unknown) => {
        const kept = isRecord(state) ? state : {};
        const { uri } = kept;
        if (typeof uri === 'string' && uri !== '') adopt(panel, vscode.Uri.parse(uri), kept);
        else panel.dispose();
        return Promise.resolve();
      },
    }),
  );
  return disposables;
}
