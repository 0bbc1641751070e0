import { h, render } from 'preact';
import { isRecord } from '../../src/protocol/parse';
import type { ToPlanPage } from '../../src/protocol/plans';
import { connectPage } from '../shared/host';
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

/** Only the extension can send messages to a webview: their type is enough to tell them apart. */
function parse(data: unknown): ToPlanPage | undefined {
  return isRecord(data) && typeof data['type'] === 'string' ? (data as unknown as ToPlanPage) : undefined;
}

registerControls();
const { uri = '', view } = document.body.dataset;
const host: PlanHost = connectPage(parse, { uri });
render(
  h(view === 'maintenance' ? MaintenancePage : CapacityPage, { host }),
  document.getElementById('root') ?? document.body,
);
