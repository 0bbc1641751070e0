/** The script of the pages *Import* and *Compare*. */
import { mountPage } from '../shared/mount';
import { h } from 'preact';
import type { FromInterchangePage, ToInterchangePage } from '../../src/protocol/interchange';
import { connectWebview } from '../shared/host';
import { ComparePage } from './ComparePage';
import { ImportPage } from './ImportPage';
import './interchange.css';

const host = connectWebview<ToInterchangePage, FromInterchangePage>();
mountPage(h(document.body.dataset['page'] === 'import' ? ImportPage : ComparePage, { host }));
