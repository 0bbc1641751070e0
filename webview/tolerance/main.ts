import { h, render } from 'preact';
import { connectPage } from '../shared/host';
import '../styles/roles.css';
import '../styles/page.css';
import '../styles/tool-bar.css';
import '../styles/bars.css';
import '../shared/grid.css';
import './tolerance.css';
import { registerControls } from '../shared/controls';
import { parseToTolerance } from './messages';
import { TolerancePage } from './TolerancePage';

registerControls();
const kept = { uri: document.body.dataset['uri'] ?? '' };
render(
  h(TolerancePage, { host: connectPage(parseToTolerance, kept) }),
  document.getElementById('root') ?? document.body,
);
