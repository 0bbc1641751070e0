import { h, render } from 'preact';
import { connectPage } from '../shared/host';
import '../styles/roles.css';
import '../styles/page.css';
import '../styles/tool-bar.css';
import '../styles/bars.css';
import './branch.css';
import { registerControls } from '../shared/controls';
import { BranchPage } from './BranchPage';
import { parseToBranch } from './messages';

registerControls();
render(
  h(BranchPage, { host: connectPage(parseToBranch, undefined) }),
  document.getElementById('root') ?? document.body,
);
