/** The script of the tab with the planning pages. */
import { mountPage } from '../shared/mount';
import { h } from 'preact';
import { connectWebview } from '../shared/host';
import { PlanningTab, type TabHost } from './PlanningTab';

const host: TabHost = connectWebview();
mountPage(h(PlanningTab, { host }));
