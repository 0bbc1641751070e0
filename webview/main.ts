import { h, render } from 'preact';
import { connectHost } from './diagram/host';
import { Panel } from './diagram/Panel';
import './styles/roles.css';
import './styles/page.css';
import './styles/bars.css';
import './diagram/panel.css';
import './simulation/simulation.css';
import { registerControls } from './ui/controls';

registerControls();
render(h(Panel, { host: connectHost() }), document.getElementById('root') ?? document.body);
