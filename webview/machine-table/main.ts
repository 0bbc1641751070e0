/** The script of the table of virtual machines. */
import { mountPage } from '../shared/mount';
import { h } from 'preact';
import type { FromMachineTable, ToMachineTable } from '../../src/protocol/machine-table';
import { connectWebview } from '../shared/host';
import { MachineTablePage } from './MachineTablePage';
import './machine-table.css';

mountPage(h(MachineTablePage, { host: connectWebview<ToMachineTable, FromMachineTable>() }));
