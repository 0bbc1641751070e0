/** The texts of events that the golden traces lack, and that other tests find by their data. */
import { expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { guestDesign } from './guests-support';
import { converged, sql, stretched, switchless, twoPaths, virtualDomain } from './infrastructure-designs';
import { runOf } from './support';

const guests = guestDesign({ version: '2008', hosts: [1, 2, 3], guest: 'same_subnet_threshold = 120' });

it.each<readonly [text: string, design: string, actions: string]>([
  ['Network SMB1 fails', converged, '0s restart switch ToR1'],
  ['Switch ToR1 is up again', converged, '0s restart switch ToR1'],
  ['The witness \\\\NAS\\Witness is unavailable', switchless, '0s fail server NAS'],
  ['The cluster stops: 1 of 3 votes are present, but 2 are needed', switchless, '0s fail server NAS; 1m fail node B'],
  [
    'The cluster forms again: 2 of 3 votes are present, 2 are needed',
    switchless,
    '0s restart switch Office; 30s fail node A',
  ],
  ['The other nodes keep serving the shares of Files', twoPaths, '1m fail node H2'],
  ['A domain controller is available again', virtualDomain, '0s offline group DC; 1h online group DC'],
  ['The replica of AG on DB2 is now the primary', sql, '0s fail node DB1'],
  ['The replica of AG on DB1 is outdated: the primary has lost contact with it', sql, '0s fail node DB1'],
  ['The replica of AG on DB1 has caught up', sql, '0s fail node DB1; 1h repair node DB1'],
  ['AG is forced to fail over to DR: data may be lost', sql, '0s force failover of AG to DR'],
  ['AG is forced to fail over to DB2: no data is lost', sql, '0s force failover of AG to DB2'],
  ['The link between North and South fails', stretched, '0s disconnect site North from site South'],
  [
    'The link between North and South is up again',
    stretched,
    '0s disconnect site North from site South; 1m connect site North to site South',
  ],
  ['FC: Svc resumes on A', guests, '0s move group A to HV-02'],
])('%s', (text, design, actions) => {
  expect(runOf(clusterOf(design), actions.split('; ')).events.map((event) => event.text)).toContain(text);
});
