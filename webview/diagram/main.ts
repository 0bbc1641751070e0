/** Starts the page of the diagram panel. */

import { h, render } from 'preact';
import { connectHost } from './host';
import { Panel } from './Panel';
import '../styles/roles.css';
import '../styles/page.css';
import '../styles/bars.css';
import './panel.css';
import '../simulation/simulation.css';
import '../simulation/run-actions.css';
import '../simulation/phases.css';
import '../simulation/events.css';
import '../simulation/timeline.css';
import '../simulation/result.css';
import '../simulation/recovery.css';
import { registerControls } from '../shared/controls';

registerControls();
render(h(Panel, { host: connectHost() }), document.getElementById('root') ?? document.body);
