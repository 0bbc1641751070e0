/** Starts a page. Import this file first: its style sheets have to come before those of the components. */
import { render, type VNode } from 'preact';
import '../styles/roles.css';
import '../styles/page.css';
import '../styles/bars.css';
import '../styles/tool-bar.css';
import '../styles/sheet.css';
import { registerControls } from './controls';

/** Renders the page into the document. */
export function mountPage<Props>(page: VNode<Props>): void {
  registerControls();
  render(page, document.getElementById('root') ?? document.body);
}
