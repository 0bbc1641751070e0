import { h, render } from 'preact';
import type { FromInterchangePage, ToInterchangePage } from '../../src/protocol/interchange';
import { isRecord } from '../../src/protocol/parse';
import { connectPage, type KeepingHost } from '../shared/host';
import '../styles/roles.css';
import '../styles/page.css';
import '../styles/tool-bar.css';
import '../styles/bars.css';
import '../styles/sheet.css';
import './interchange.css';
import { registerControls } from '../shared/controls';
import { ComparePage } from './ComparePage';
import { ImportPage } from './ImportPage';

/** Only the extension can send messages to a webview: their type is enough to tell them apart. */
function parse(data: unknown): ToInterchangePage | undefined {
  return isRecord(data) && typeof data['type'] === 'string' ? (data as unknown as ToInterchangePage) : undefined;
}

registerControls();
const host: KeepingHost<ToInterchangePage, FromInterchangePage> = connectPage(parse, undefined);
host.listen((message) => {
  if (message.type === 'keep') host.keep(message.state);
});
const page = document.body.dataset['page'] === 'import' ? ImportPage : ComparePage;
render(h(page, { host }), document.getElementById('root') ?? document.body);
