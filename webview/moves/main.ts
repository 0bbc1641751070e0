import { h, render } from 'preact';
import { connectPage } from '../shared/host';
import '../styles/roles.css';
import '../styles/page.css';
import '../styles/tool-bar.css';
import '../styles/bars.css';
import '../shared/grid.css';
import './moves.css';
import { registerControls } from '../shared/controls';
import { parseToMoves } from './messages';
import { MovesPage } from './MovesPage';

registerControls();
const kept = { uri: document.body.dataset['uri'] ?? '' };
render(h(MovesPage, { host: connectPage(parseToMoves, kept) }), document.getElementById('root') ?? document.body);
