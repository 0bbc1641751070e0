/** The script of the Properties view. */
import { mountPage } from '../shared/mount';
import { h } from 'preact';
import type { FromPropertiesPage, ToPropertiesPage } from '../../src/protocol/properties';
import { connectWebview } from '../shared/host';
import { registerDropdown } from './controls';
import { PropertiesPage } from './PropertiesPage';
import './properties.css';

registerDropdown();
mountPage(h(PropertiesPage, { host: connectWebview<ToPropertiesPage, FromPropertiesPage>() }));
