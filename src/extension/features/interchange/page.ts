import * as vscode from 'vscode';
import {
  interchangePanelTypes,
  noChoices,
  type ChosenFile,
  type FromInterchangePage,
  type HostChoice,
  type ImportChoices,
  type InterchangeState,
  type ToInterchangePage,
} from '../../../protocol/interchange';
import { isPosition, isRecord } from '../../../protocol/parse';
import { messageOf, UserError } from '../../shared/errors';
import { fileNameOf } from '../../shared/files';
import { pageInPanel } from '../../shared/page-html';
import { fillPanel, pageOptions } from '../../shared/page-panel';
import type { Services } from '../../shared/services';

/** A page *Import* or *Compare*. */
export interface InterchangePage {
  /** Identifies the page in requests. */
  readonly id: string;
  /** Shows what a request returns, or why it failed. Only the newest request counts. `state` brings the page back after a reload. */
  readonly show: (state: InterchangeState, work: () => Promise<ToInterchangePage>) => Promise<void>;
  readonly post: (message: ToInterchangePage) => void;
  readonly close: () => void;
}

/** What a page shows, and where. */
export interface PageOptions {
  readonly kind: keyof typeof interchangePanelTypes;
  readonly title: string;
  /** A panel that VS Code has brought back, or the column for a new one. */
  readonly place: vscode.WebviewPanel | vscode.ViewColumn;
  readonly receive: (message: FromInterchangePage) => void;
  readonly closed?: () => void;
}

let pages = 0;

export function openPage({ extensionUri, log }: Services, options: PageOptions): InterchangePage {
  const { kind, title, place, receive, closed = () => undefined } = options;
  const panel =
    typeof place === 'number'
      ? vscode.window.createWebviewPanel(interchangePanelTypes[kind], title, place, pageOptions(extensionUri))
      : place;
  let last: ToInterchangePage = { type: 'working' };
  let kept: InterchangeState | undefined;
  let newest = 0;
  pages += 1;
  const page = pageInPanel<ToInterchangePage>(panel, {
    receive: (value) => {
      const message = parseFromPage(value);
      if (message?.type === 'ready') {
        page.noteReady();
        if (kept) page.post({ type: 'keep', state: kept });
        page.post(last);
      } else if (message) receive(message);
      else log.warn(`The page "${title}" sent an unknown message.`);
    },
    activity: () => undefined,
    closed,
  });
  fillPanel(panel, extensionUri, title, 'interchange', { page: kind });
  return {
    id: `${kind} ${pages}`,
    show: async (state, work) => {
      newest += 1;
      const own = newest;
      kept = state;
      page.post({ type: 'keep', state });
      page.post({ type: 'working' });
      let message: ToInterchangePage;
      try {
        message = await work();
      } catch (error) {
        log.error(`${title}:`, error instanceof Error ? error : String(error));
        message = { type: 'refused', message: messageOf(error) };
      }
      if (own !== newest) return;
      last = message;
      page.post(message);
    },
    post: page.post,
    close: () => {
      panel.dispose();
    },
  };
}

function textOrNull(value: unknown): string | null {
  return typeof value === 'string' && value.trim() !== '' ? value.trim() : null;
}

function numberOrNull(value: unknown): number | null {
  return typeof value === 'number' && value >= 0 && Number.isFinite(value) ? value : null;
}

function parseHosts(value: unknown): HostChoice | null {
  if (!isRecord(value)) return null;
  const { count, memory, reserve, processors, first } = value;
  const isCount = typeof count === 'number' && Number.isInteger(count) && count >= 1 && count <= 64;
  if (!isCount) return null;
  const [known, kept, logical] = [memory, reserve, processors].map(numberOrNull);
  return {
    count,
    memory: known ?? 0,
    reserve: kept ?? null,
    processors: logical === undefined || logical === null || !Number.isInteger(logical) || logical < 1 ? null : logical,
    first: textOrNull(first),
  };
}

function parseChoices(value: unknown): ImportChoices {
  if (!isRecord(value)) return noChoices;
  const { cluster, hosts, name, version } = value;
  return {
    cluster: textOrNull(cluster),
    hosts: parseHosts(hosts),
    name: textOrNull(name),
    version: textOrNull(version),
  };
}

/** What a page has kept over a reload of the window; undefined for anything else. */
export function parseState(value: unknown): InterchangeState | undefined {
  if (!isRecord(value)) return undefined;
  const { files, choices, design } = value;
  const names = Array.isArray(files) ? files.filter((one) => typeof one === 'string') : [];
  if (names.length === 0) return undefined;
  return { files: names, choices: parseChoices(choices), design: textOrNull(design) };
}

/** The message that a page sent; undefined for anything else. */
export function parseFromPage(value: unknown): FromInterchangePage | undefined {
  if (!isRecord(value)) return undefined;
  const { type, choices, uri, line, action, text, edit } = value;
  switch (type) {
    case 'ready':
    case 'create':
    case 'files':
    case 'again':
    case 'saveFixes':
      return { type };
    case 'choose':
      return { type, choices: parseChoices(choices) };
    case 'place':
      return typeof uri === 'string' && isPosition(line) ? { type, uri, line } : undefined;
    case 'copy':
      return typeof text === 'string' ? { type, text } : undefined;
    case 'simulate':
      return typeof action === 'string' ? { type, action } : undefined;
    case 'edit':
      return isPosition(edit) ? { type, edit } : undefined;
    default:
      return undefined;
  }
}

const megabyte = 1024 ** 2;

/** The limits of `hacluster import`. */
const limits = { fileBytes: 64 * megabyte, totalBytes: 256 * megabyte } as const;

const extensions = ['xlsx', 'xlsm', 'json', 'xml', 'clixml', 'csv', 'tsv', 'zip'];

/** Characters that are converted at a time: more arguments than this can exhaust the stack. */
const chunk = 0x8000;

function base64Of(bytes: Uint8Array): string {
  const parts: string[] = [];
  for (let start = 0; start < bytes.length; start += chunk)
    parts.push(String.fromCharCode(...bytes.subarray(start, start + chunk)));
  return btoa(parts.join(''));
}

/** Reads chosen files. */
export async function readAll(addresses: readonly string[]): Promise<readonly ChosenFile[]> {
  const files: ChosenFile[] = [];
  let total = 0;
  for (const address of addresses) {
    const uri = vscode.Uri.parse(address);
    const { size } = await vscode.workspace.fs.stat(uri);
    total += size;
    if (size > limits.fileBytes || total > limits.totalBytes)
      throw new UserError(
        `${fileNameOf(uri)} is too large: a file can have ${limits.fileBytes / megabyte} MB, all together ${limits.totalBytes / megabyte} MB. Export fewer virtual machines at a time.`,
      );
    files.push({ name: fileNameOf(uri), data: base64Of(await vscode.workspace.fs.readFile(uri)) });
  }
  return files;
}

/** Asks for files of a cluster or an inventory; undefined if the user cancels. A command of a test or extension can name them. */
export async function chooseFiles(
  title: string,
  given: unknown,
  others: readonly string[] = [],
): Promise<readonly string[] | undefined> {
  const named = Array.isArray(given) ? given.filter((one) => one instanceof vscode.Uri) : [];
  if (named.length > 0) return named.map(String);
  const chosen = await vscode.window.showOpenDialog({
    title,
    openLabel: 'Open',
    canSelectMany: true,
    filters: { 'RVTools, PowerShell output, diagnostic archives': [...extensions, ...others], 'All files': ['*'] },
  });
  return chosen?.map(String);
}

/** Names of files for a title. */
export function fileNamesOf(files: readonly string[]): string {
  const [first] = files;
  return files.length === 1 && first !== undefined ? fileNameOf(vscode.Uri.parse(first)) : `${files.length} files`;
}
