import { describe, expect, it } from 'vitest';
import { cabledDesign, edited } from '../../support/infrastructure';
import { findingOf } from '../support';
import { testPlaces, type Row } from './places';

type Change = readonly [string, string];

const cabled = (...changes: readonly Change[]): string => edited(cabledDesign(), ...changes);
const unclustered = (folder: string): string =>
  `virtual_machine DC2 { host = H1  memory = 2GB  vhd "${folder}\\dc2.vhdx" }\n`;

const withoutDomain = (list: string, account: string): string =>
  `cluster C { version = "2022"  domain_controllers = ${list}  quorum { witness = "//NAS/W"  ${account} } }
node A { memory = 32GB }
node B { memory = 32GB }
`;

const rows: readonly Row[] = [
  {
    code: 'domain/inside-cluster',
    what: 'not clustered, but on a Cluster Shared Volume',
    text: `${cabled(['[DC1]', '«[DC2]»'])}${unclustered('C:\\ClusterStorage\\Volume1')}`,
  },
  {
    code: 'domain/inside-cluster',
    what: 'not on a local drive of a node',
    text: `${cabled(['[DC1]', '[DC2]'])}${unclustered('C:\\VMs')}`,
  },
  {
    code: 'domain/needed',
    what: 'a file share witness',
    text: withoutDomain('«[]»', ''),
  },
  { code: 'domain/needed', what: 'not with a local account', text: withoutDomain('[]', 'local_account = true') },
  {
    code: 'domain/needed',
    what: 'a virtual machine on a share',
    text: `${withoutDomain('«[]»', 'local_account = true')}group V { virtual_machine V { memory = 1GB  vhd "//NAS/VMs/V.vhdx" } }`,
  },
];

testPlaces(rows);

describe('domain/inside-cluster', () => {
  const machineOn = (version: string, path: string, storage: string): string => `
cluster C { version = "${version}"  tolerates = 0  domain_controllers = [DC] }
node A { memory = 32GB }
storage S { kind = ${storage} }
disk D { storage = S  volume "${path}" }
group DC { virtual_machine DC { memory = 4GB  vhd "${path}\\dc.vhd" } }
`;
  it.each([
    ['2012', 'F:', 'iscsi', 'info'],
    ['2008R2', 'F:', 'iscsi', 'error'],
    ['2022', '\\\\NAS\\VMs', 'smb', 'error'],
  ])('on %s with its files in %s (%s) is an %s', (version, path, storage, severity) => {
    expect(findingOf(machineOn(version, path, storage), 'domain/inside-cluster').finding.severity).toBe(severity);
  });
});
