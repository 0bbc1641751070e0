import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { planMaintenance } from '../../../src/analysis/maintenance/planner';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { maintenanceScript } from '../../../src/presentation/maintenance/script';
import { databases, pair, racks, rooms } from './work-designs';

const cluster = clusterOf(readFileSync('examples/availability-group.hacluster', 'utf8'));
const text = maintenanceScript(cluster, runToEnd(planMaintenance(cluster, { order: undefined, update_ms: 60_000 })));

describe('the text of a maintenance checklist', () => {
  it('has a byte order mark and CR LF', () => {
    expect(text).toMatch(/^\uFEFF(?:[^\r\n]*\r\n)+$/);
  });

  it('is one statement, without tabs, which a console would take for keys', () => {
    expect(text.split('\r\n').filter((line) => !/^(?:\uFEFF?#| {4}|$)/.test(line))).toEqual(['& {', '}']);
    expect(text).not.toContain('\t');
  });

  it('says nothing about virtual machines where there are none', () => {
    expect(text).not.toMatch(/virtual ?machine|\bVMs?\b/i);
  });
});

function checklistFor(design: string, element?: string): string {
  const own = clusterOf(design);
  const request = { of: element === undefined ? undefined : [element], order: undefined, update_ms: 3_600_000 };
  return maintenanceScript(own, runToEnd(planMaintenance(own, request)));
}

describe('the words of a maintenance checklist', () => {
  // prettier-ignore
  it.each([
    ['what is off', rooms, 'site East', /^ {8}Read-Answer 'This plan has an outage\. Without site East, Desk is off [^']*' 'accept'/m],
    ['what a requested stop takes with it', racks, 'cluster', /Shop: 22:00 to [^]*Read-Answer 'This plan has an outage\. The cluster stops[^']*' 'accept'/],
    ['from when to when', rooms, 'site East', /begins at 22:00, these are off:'\s+Write-Host ' {2}Desk: 22:00 to 23:\d\d'/],
    ['who is off in the patch night', databases, undefined, /Write-Host ' {2}Orders: \d+:\d\d /],
    ['why a command is run', pair, 'site East', /Write-Host 'Remove the witness\. The remaining nodes would lose quorum/],
    ['nothing about a console while a domain controller runs', rooms, 'cluster', /^(?![^]*at the console)/],
    ['to resume at a console if all domain controllers stop', rooms.replace('[AD1, AD2]', '[AD2]'), 'cluster', /Read-Answer 'Check that you can sign in at the console of each node [^']* copy it to E2,/],
    ['to shut an array down before its site', `${pair}\nstorage Twin { mirrored = [East, West] }`, 'site East', /Shut down the array of Twin in East[^']*' 'off'[^]*Shut down Box, and turn off site East\.[^']*' 'off'/],
    ['to wait for the arrays at the end', `${pair}\nstorage Twin { mirrored = [East, West] }`, 'site East', /Resume-ClusterNode[^]*of Twin shows both arrays as synchronized\.' 'done'/],
    ['the steps for 2008, which has no cmdlets', pair.replace('2022', '2008'), 'site East', /# Shut down A\.[^]*# Shut down Box, and turn off site East\.[^]*# Turn on site East: Box, then A\./],
  ])('say %s', (_, design, element, expected) => {
    expect(checklistFor(design, element)).toMatch(expected);
  });
});

it('waits for the only domain controller before it moves a role back', () => {
  const design = `cluster C { version = "2022"  domain_controllers = [DC]  quorum { witness = "account" } }
    defaults { node { memory = 64GB } }  node A  node B
    virtual_machine DC { host = A  memory = 4GB }
    group M { owner = A  virtual_machine M { memory = 8GB } }`;
  expect(checklistFor(design, 'node A')).toMatch(/DC has started and serves\.[^]*'Move M to A\./);
});

it('puts only the drives of the first node into maintenance mode', () => {
  const script = checklistFor(racks.replace('2025', '2019').replace('four_copies', 'three_way_mirror'), 'rack Left');
  expect(script.match(/\$drives \| \w+-StorageMaintenanceMode/g)).toHaveLength(2);
});
