/** The script of the page that shows two runs side by side. */
import { mountPage } from '../shared/mount';
import { h } from 'preact';
import type { FromBranchPage, ToBranchPage } from '../../src/protocol/branch';
import { connectWebview } from '../shared/host';
import { BranchPage } from './BranchPage';
import './branch.css';

mountPage(h(BranchPage, { host: connectWebview<ToBranchPage, FromBranchPage>() }));
