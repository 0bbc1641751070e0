import * as vscode from 'vscode';
import { isRecord } from '../../protocol/parse';
import { registerCommand } from './commands';
import type { CommandId } from './commands';
import { sameUri } from './designs';
import type { DesignPanel } from './designs';
import { createDisposables } from './disposables';
import type { Disposable } from './disposables';
import { columnOfPages, pageOptions } from './page';
import type { Services } from './services';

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
