import { describe, expect, it } from 'vitest';
import { planMaintenance } from '../../../src/analysis/maintenance/planner';
import { runToEnd } from '../../../src/util/slices';
import { smallDesign } from '../../analysis/small-design';
import { databases, pair, racks, replicas, rooms } from '../../interchange/export/work-designs';
import { clusterOf } from '../../support/design';
import { viewsOfPlan } from '../../support/plan-steps';
import { run } from '../run';

const mirrored = `${pair}\nstorage Twin { mirrored = [East, West] }`;

it.each([
  [rooms, 'site East'],
  [racks, 'cluster'],
  [databases, undefined],
  [replicas, 'site East'],
  [mirrored, 'array Twin in East'],
])('all views have the same checks and steps in the same order (%#)', (design, element) => {
  const cluster = clusterOf(design);
  const request = { of: element === undefined ? undefined : [element], order: undefined, update_ms: 3_600_000 };
  const { page, ...others } = viewsOfPlan(cluster, runToEnd(planMaintenance(cluster, request)));
  expect(page.length).toBeGreaterThan(5);
  expect(others).toEqual({ terminal: page, html: page, markdown: page, script: page });
});

// prettier-ignore
it.each([
  ['the handover of one array, after the check of its mirror', mirrored, ['array Twin in East'], /both arrays are synchronized[^]*Shut down the array of Twin in East in its management tool\. It then hands over/],
  ['an application that is off with its server', `${pair}\napplication Votes { needs = Box }`, ['server Box'], /^× Without server Box, Votes is off for 20 min/],
  ['that no domain controller runs', pair, ['server AD'], /No domain controller runs during the work[^]*This relies on:[^]*Without AD, no domain controller is left/],
  ['the other paths before an array', mirrored, ['array Twin in East'], /paths that do not use the array of Twin in East are up/],
  ['no word about a domain that has a controller left', rooms, ['site East'], /^(?![^]*No domain controller runs)/],
  ['the virtual machines that a design lacks', smallDesign(2, []), ['cluster'], /Check that no virtual machine runs\.\s+Stop the cluster/],
  ['the members of a guest cluster before its witness', smallDesign(2, ['4@H1', '4@H2'], 'server NAS  guest_cluster G { members = [V1, V2]  quorum { witness = "//NAS/G" } }'), ['server NAS'], /Check that all members and the witness of G are up[^]*Turn off server NAS/],
  ['the direction of a replica before its source goes', replicas, ['site East'], /Switch Data over[^]*Check that the source of Data is now on[^]*turn off site East/i],
  ['the order in which a site returns', mirrored, ['site East'], /Turn on site East: the array of Twin in East, then Box, then A\./],
  ['a pool before its volumes', racks, ['cluster'], /Wait until the pool is healthy\.\s+Bring all shared volumes online/],
  ['another place for the witness', `${smallDesign(4, ['4@H1']).replaceAll(/node H([12]) \{/g, '$& site = East ').replaceAll(/node H([34]) \{/g, '$& site = West ')}\nsite East  site West  server FS { site = East }`, ['site East'], /To keep its vote, first move it to a share in West/],
])('the text of a plan has %s', async (_, design, elements, expected) => {
  const { stdout } = await run(['maintenance', '-', ...elements.flatMap((element) => ['--of', element])], design);
  expect(stdout).toMatch(expected);
});

it.each(['html', 'markdown'])('the checklist as %s keeps names as text', async (format) => {
  const design = smallDesign(2, ['4@H1']).replaceAll('V1', '"<b>*S*</b>"');
  const { stdout } = await run(['maintenance', '-', '--of', 'cluster', '--format', format], design);
  const words = stdout.replaceAll(/```[^]*?```/g, '');
  expect([stdout.includes('Stop-ClusterGroup'), words.includes('<b>*S*')]).toEqual([true, false]);
});

describe('a large plan in a terminal', () => {
  const large = smallDesign(
    4,
    Array.from({ length: 60 }, (_, index) => `1@H${(index % 4) + 1}`),
  );

  it.each([
    ['green', large, '√'],
    [
      'amber because of a second failure',
      large.replace('quorum', 'tolerates = 2  quorum').replaceAll('64GB', '28GB'),
      '!',
    ],
  ])('that is %s has its mark only after its steps', async (_, design, mark) => {
    const text = `${design.replace('quorum', 'domain_controllers = [DC]  quorum')}\nserver DC`;
    const { stdout } = await run(['maintenance', '-'], text, { columns: 200, hasColor: false });
    expect(stdout).toMatch(new RegExp(`^All 4 nodes are updated[^√!×]*Drain H4[^√!×]*^${mark} All 4 nodes`, 'm'));
  });
});
