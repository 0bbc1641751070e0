import { h, render } from 'preact';
import { connectWebview } from '../shared/host';
import '../styles/roles.css';
import '../styles/page.css';
import '../styles/tool-bar.css';
import '../styles/bars.css';
import '../styles/sheet.css';
import '../shared/planning.css';
import '../capacity/capacity.css';
import '../maintenance/maintenance.css';
import { registerControls } from '../shared/controls';
import { CapacityPage } from '../capacity/CapacityPage';
import { MaintenancePage } from '../maintenance/MaintenancePage';
import type { PlanHost } from '../shared/plan-state';

registerControls();
const { uri = '', view } = document.body.dataset;
const host: PlanHost = connectWebview();
host.keep({ uri });
render(
  h(view === 'maintenance' ? MaintenancePage : CapacityPage, { host }),
  document.getElementById('root') ?? document.body,
);
