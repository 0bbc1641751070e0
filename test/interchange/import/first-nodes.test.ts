import { expect, it } from 'vitest';
import { run } from '../../cli/run';
import { clusterOf } from '../../support/design';

const list = [
  'Name,vCPU,RAM (GB),Disk (GB)',
  ...[900, 700, 500, 300, 200, 100].map((gb, at) => `VM${at},2,16,${gb}`),
].join('\n');

function hardwareIn(text: string): object {
  const { nodes, disks, networks, switches, quorum, virtualMachines } = clusterOf(text);
  return {
    nodes: nodes.all.map(({ name, values, adapters }) => [name, values.memory, values.memory_reserve, adapters.length]),
    disks: disks.all.map(({ name, values }) => [name, values.size, values.resiliency]),
    cabling: [...networks.all, ...switches.all].map(({ name }) => name),
    witness: quorum?.values.witness?.text,
    files: virtualMachines.all.flatMap(({ vhds }) => vhds.map(({ path }) => path.text)),
  };
}

it.each([
  ['pool', '2', '192GB'],
  ['pool', '3', '96GB'],
  ['san', '3', '64GB'],
])('a chosen row builds what import builds: a %s with %s nodes', async (storage, count, memory) => {
  const command = ['import', '-', '--storage', storage];
  const size = ['--host-memory', memory];
  const withoutNodes = await run(command, list);
  const chosen = await run(['capacity', '-', '--format', 'design', ...size], withoutNodes.stdout);
  const imported = await run([...command, '--hosts', count, ...size], list);
  expect(clusterOf(chosen.stdout).nodes.all, chosen.stderr).toHaveLength(Number(count));
  expect(hardwareIn(chosen.stdout), imported.stderr).toEqual(hardwareIn(imported.stdout));
});

it('the volumes of a chosen row have space for the growth', async () => {
  const { stdout } = await run(['import', '-'], list);
  const chosen = await run(['capacity', '-', '--format', 'design', '--growth', '100'], stdout);
  // 2 × (2,700 GB + 96 GB of saved memory) ÷ 0.8
  expect(chosen.stdout).toMatch(/size += 6990GB/);
});

it.each([
  ['NTNX-BLOCK01-A-CVM', true],
  ['NTNX-FILES-1', false],
])('%s is left out as a Nutanix controller: %s', async (name, isLeftOut) => {
  const { stdout, stderr } = await run(['import', '-'], `${list}\n${name},12,32,100`);
  expect(clusterOf(stdout).virtualMachines.all).toHaveLength(isLeftOut ? 6 : 7);
  expect(stderr.includes('Nutanix controller VMs')).toBe(isLeftOut);
});
