/** The part of the VS Code API that pages use, for tests outside VS Code. */

type Listener = (value: unknown) => void;

function createEvent(): { readonly on: (listener: Listener) => { dispose(): void }; readonly fire: Listener } {
  const listeners = new Set<Listener>();
  return {
    on: (listener) => {
      listeners.add(listener);
      return { dispose: () => listeners.delete(listener) };
    },
    fire: (value) => {
      for (const listener of [...listeners]) listener(value);
    },
  };
}

/** A webview panel. The test plays its page. */
export class FakePanel {
  readonly #message = createEvent();
  readonly #viewState = createEvent();
  readonly #disposed = createEvent();
  /** The messages that the extension has sent. */
  readonly posted: unknown[] = [];
  visible = true;
  isClosed = false;
  readonly onDidChangeViewState = this.#viewState.on;
  readonly onDidDispose = this.#disposed.on;
  readonly webview = {
    onDidReceiveMessage: this.#message.on,
    postMessage: (message: unknown) => this.posted.push(message),
    asWebviewUri: (uri: Uri) => uri,
  };

  /** Sends a message to the extension. */
  readonly send = this.#message.fire;

  setVisible(visible: boolean): void {
    this.visible = visible;
    this.#viewState.fire(undefined);
  }

  reveal(): void {
    this.setVisible(true);
  }

  dispose(): void {
    this.isClosed = true;
    this.#disposed.fire(undefined);
  }
}

export class Uri {
  constructor(readonly path: string) {}

  static parse(text: string): Uri {
    return new Uri(text);
  }

  static joinPath(base: Uri, ...parts: readonly string[]): Uri {
    return new Uri([base.path, ...parts].join('/'));
  }

  toString(): string {
    return this.path;
  }
}

interface Serializer {
  deserializeWebviewPanel(panel: FakePanel, state: unknown): Promise<void>;
}

/** What the extension has registered, opened and shown. */
export const workbench = {
  panels: [] as FakePanel[],
  errors: [] as string[],
  commands: new Map<string, (given: unknown) => Promise<unknown>>(),
  serializers: new Map<string, Serializer>(),
  documentClosed: createEvent(),
};

function register<T>(all: Map<string, T>): (id: string, item: T) => { dispose(): void } {
  return (id, item) => {
    all.set(id, item);
    return { dispose: () => all.delete(id) };
  };
}

export const commands = { registerCommand: register(workbench.commands) };
export const workspace = { onDidCloseTextDocument: workbench.documentClosed.on };
export const window = {
  tabGroups: { activeTabGroup: {} },
  registerWebviewPanelSerializer: register(workbench.serializers),
  createWebviewPanel: (): FakePanel => {
    const panel = new FakePanel();
    workbench.panels.push(panel);
    return panel;
  },
  showErrorMessage: (message: string): Promise<unknown> => Promise.resolve(workbench.errors.push(message)),
};
export const ViewColumn = { Active: -1, Beside: -2 };
export const CancellationError = class extends Error {};
export { FakePanel as TabInputCustom, FakePanel as TabInputWebview };
