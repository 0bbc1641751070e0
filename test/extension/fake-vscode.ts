/** A part of the VS Code API, for tests outside VS Code. There is only one, because test files share their modules. */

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

export class EventEmitter {
  readonly #event = createEvent();
  readonly event = this.#event.on;
  readonly fire = this.#event.fire;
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

/** A URI without escapes. */
export class Uri {
  readonly scheme: string;
  readonly authority: string;
  readonly path: string;

  constructor(private readonly text: string) {
    const [, scheme = '', authority = '', path = text] = /^([^:]+):\/\/([^/]*)(.*)$/.exec(text) ?? [];
    [this.scheme, this.authority, this.path] = [scheme, authority, path];
  }

  get fsPath(): string {
    return this.path;
  }

  static parse(text: string): Uri {
    return new Uri(text);
  }

  static joinPath(base: Uri, ...parts: readonly string[]): Uri {
    return new Uri([base.text, ...parts].join('/'));
  }

  with({ path }: { readonly path: string }): Uri {
    return new Uri(`${this.scheme}://${this.authority}${path}`);
  }

  toString(): string {
    return this.text;
  }
}

interface Serializer {
  deserializeWebviewPanel(panel: FakePanel, state: unknown): Promise<void>;
}

/** What the extension has registered, opened and shown. */
export const workbench = {
  panels: [] as FakePanel[],
  errors: [] as string[],
  commands: new Map<string, (...given: readonly unknown[]) => Promise<unknown>>(),
  serializers: new Map<string, Serializer>(),
  mcpProviders: new Map<string, { provideMcpServerDefinitions(): Promise<unknown> }>(),
  views: new Map<string, { resolveWebviewView(view: FakePanel): void }>(),
  documentClosed: createEvent(),
  documentChanged: createEvent(),
};

function register<T>(all: Map<string, T>): (id: string, item: T) => { dispose(): void } {
  return (id, item) => {
    all.set(id, item);
    return { dispose: () => all.delete(id) };
  };
}

const initial = () => ({
  /** What the extension has done, in order. */
  calls: [] as string[],
  documents: [] as { readonly uri: Uri }[],
  folders: [] as readonly string[],
  missing: [] as readonly string[],
  /** The content of every file. */
  bytes: new Uint8Array(),
  /** The folder that the user selects. */
  selected: undefined as string | undefined,
  /** Settings by folder. */
  settings: {} as Record<string, Record<string, unknown>>,
  hasBrowser: true,
});

/** Files and folders, as on a Windows desktop. The user selects the button of every message. */
export const desktop = { ...initial(), reset: (): void => void Object.assign(desktop, initial()) };

function called<T>(call: string, result: T): Promise<T> {
  desktop.calls.push(call);
  return Promise.resolve(result);
}

const folderOf = (address: string): { readonly uri: Uri } => ({ uri: Uri.parse(address) });

export class WorkspaceEdit {
  readonly files: Uri[] = [];

  set(uri: Uri): void {
    this.files.push(uri);
  }
}

const decode = (bytes: Uint8Array, encoding: string): string =>
  Buffer.from(bytes).toString(encoding === 'utf8' ? 'utf8' : 'latin1');

export const workspace = {
  onDidCloseTextDocument: workbench.documentClosed.on,
  onDidChangeTextDocument: workbench.documentChanged.on,
  onDidOpenTextDocument: createEvent().on,
  onDidSaveTextDocument: createEvent().on,
  get textDocuments() {
    return desktop.documents;
  },
  get workspaceFolders() {
    return desktop.folders.map(folderOf);
  },
  /** Like VS Code, it returns a known document with its own URI, whatever the case of the given one. */
  openTextDocument: (given: Uri | { readonly content: string }, { encoding = 'utf8' } = {}) => {
    const uri = given instanceof Uri ? given : Uri.parse('untitled://new');
    const known = desktop.documents.find((one) => one.uri.toString().toLowerCase() === uri.toString().toLowerCase());
    return Promise.resolve(known ?? { uri, encoding, getText: () => decode(desktop.bytes, encoding) });
  },
  decode: (bytes: Uint8Array, { encoding = 'utf8' }) => Promise.resolve(decode(bytes, encoding)),
  encode: (text: string) => Promise.resolve(Buffer.from(text, 'latin1')),
  applyEdit: ({ files }: WorkspaceEdit) => called(`edit ${files.join()}`, true),
  getConfiguration: (_section: string, resource?: Uri) => ({
    get: (key: string) =>
      Object.entries(desktop.settings).find(([folder]) => resource?.toString().startsWith(folder))?.[1][key],
  }),
  fs: {
    isWritableFileSystem: () => true,
    stat: (uri: Uri) =>
      desktop.missing.includes(uri.toString()) || uri.path.endsWith('.pending-write')
        ? Promise.reject(new Error('not found'))
        : Promise.resolve({ type: 1 }),
    readFile: () => Promise.resolve(desktop.bytes),
    readDirectory: () => Promise.resolve([]),
    writeFile: (uri: Uri) => called(`write ${uri.toString()}`, undefined),
    rename: () => Promise.resolve(),
    delete: () => Promise.resolve(),
  },
};
export const commands = {
  registerCommand: register(workbench.commands),
  executeCommand: (command: string) => called(command, undefined),
};
export const window = {
  tabGroups: { all: [], activeTabGroup: {}, onDidChangeTabs: createEvent().on },
  onDidChangeActiveTextEditor: createEvent().on,
  registerWebviewViewProvider: register(workbench.views),
  registerWebviewPanelSerializer: register(workbench.serializers),
  createWebviewPanel: (): FakePanel => {
    const panel = new FakePanel();
    workbench.panels.push(panel);
    return panel;
  },
  showInformationMessage: (_message: string, button: string) => called(button, button),
  showWarningMessage: (message: string) => called(message, undefined),
  showWorkspaceFolderPick: () =>
    Promise.resolve(desktop.selected === undefined ? undefined : folderOf(desktop.selected)),
  showTextDocument: () => Promise.resolve(),
  showErrorMessage: (message: string): Promise<unknown> => Promise.resolve(workbench.errors.push(message)),
};
export const languages = { onDidChangeDiagnostics: createEvent().on };
export const debug = { onDidTerminateDebugSession: createEvent().on };
export const lm = { registerMcpServerDefinitionProvider: register(workbench.mcpProviders) };
export class McpStdioServerDefinition {
  constructor(
    readonly label: string,
    readonly command: string,
    readonly args: readonly string[],
    readonly env: object,
  ) {}
}
export const UIKind = { Desktop: 1, Web: 2 };
export const env = { uiKind: UIKind.Desktop, openExternal: () => called('openExternal', desktop.hasBrowser) };
export const Disposable = {
  from: (...items: readonly { dispose(): unknown }[]) => ({ dispose: () => items.forEach((item) => item.dispose()) }),
};
export const Range = Object;
export const EndOfLine = { CRLF: 2 };
export const TextEdit = { replace: () => ({}) };
export const ViewColumn = { Active: -1, Beside: -2 };
export const CancellationError = class extends Error {};
export { FakePanel as TabInputCustom, FakePanel as TabInputWebview };
