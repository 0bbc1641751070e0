import { h, render } from 'preact';
import { connectWebview } from '../shared/host';
import '../styles/roles.css';
import '../styles/page.css';
import '../styles/tool-bar.css';
import '../styles/bars.css';
import '../shared/grid.css';
import './moves.css';
import { registerControls } from '../shared/controls';
import { MovesPage } from './MovesPage';

registerControls();
const host = connectWebview<never, unknown>();
host.keep({ uri: document.body.dataset['uri'] ?? '' });
render(h(MovesPage, { host }), document.getElementById('root') ?? document.body);
