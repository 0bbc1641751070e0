/** Every verdict knows what ties a virtual machine to a node. */
import { layOut } from '../../src/cli/terminal/layout';
import { nodeAssumptions } from '../../src/presentation/capacity/assumptions';
import { wordsOf } from '../checks/support';
import { runOf } from '../simulation/support';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { explainSizing, sizeCluster } from '../../src/analysis/capacity/sizing';
import { possibleFaults } from '../../src/analysis/failures/faults';
import { downReasonTexts } from '../../src/analysis/failures/reasons';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { planMaintenance } from '../../src/analysis/maintenance/planner';
import { tryMoves } from '../../src/analysis/moves/moves';
import { placementSnapshot } from '../../src/analysis/placement/snapshot';
import { placementExists } from '../../src/analysis/failures/placement-problem';
import { simulationFindings } from '../../src/analysis/rules/rules';
import { checkDesign } from '../../src/checks/check';
import { maintenanceText } from '../../src/presentation/maintenance/text';
import { runToEnd } from '../../src/util/slices';
import { clusterOf, designOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { reasonsIn } from '../support/result';
import { cad, desktop, gpu, localTpm, machine, outside, render, withGpus } from '../support/ties';
import { anyPlainDesign } from './any-design';

describe('verdicts about a TPM or a device', () => {
  // prettier-ignore
  it.each([
    ['a free device', withGpus([cad]), [], true],
    ['a local TPM', withGpus([desktop]), ['Desktop local_tpm'], false],
    ['a device in use', withGpus([cad, render]), ['CAD no_device'], false],
    ['a device in use outside the cluster', withGpus([cad, outside]), ['CAD no_device'], false],
    ['a device before 2025', withGpus([cad], '2022'), ['CAD tied_by_device'], false],
    ['two that need the one free device', withGpus([cad, machine('Two', 'owner = A', gpu)]).replace('[GPU] }', '[GPU, GPU] }'), ['Two no_device'], false],
    ['a free device on a full node', withGpus([cad, 'virtual_machine Big { host = B  memory = 60GB }']), ['CAD memory'], false],
  ])('the loss of a node with %s', (_, design, reasons, exists) => {
    const simulator = new FailureSimulator(clusterOf(design));
    const faults = possibleFaults(simulator.cluster, ['node']).slice(0, 1);
    const { down, whyDown } = simulator.fail(faults);
    expect(down.map((one) => `${one.name} ${whyDown(one)}`)).toEqual(reasons);
    expect(down.map(({ unprotected }) => unprotected)).toEqual(reasons.map(() => undefined));
    const snapshot = placementSnapshot(simulator.cluster, simulator.atRest.run.initial);
    expect(placementExists(snapshot, faults, new Set())).toBe(exists);
  });

  it.each([
    [withGpus([cad, render, machine('Third', '', gpu)]), 'no_device'],
    [withGpus([machine('Lost', 'owner = A', 'assigned_devices = [FPGA]')]), 'no_device'],
    [withGpus([outside.replace('host = B', 'host = P')]), 'no_device'],
    [withGpus([machine('Lost', 'owner = A', `${localTpm}  possible_owners = [B, P]`)]), 'local_tpm'],
  ])('names the reason without a failure (%#)', (design, reason) => {
    const { down, whyDown } = new FailureSimulator(clusterOf(design)).atRest;
    expect(down.map(whyDown)).toEqual([reason]);
  });

  it.each([
    [withGpus([desktop]), [], 'the certificates of its virtual TPM are only on its first owner'],
    [withGpus([desktop]), ['1h repair node A'], 'waited for the node with its TPM certificates until “repair node A”'],
    [
      withGpus([cad, render]),
      ['1h offline group Render'],
      'waited for a node with a free device until “offline group Render”, then came back on B',
    ],
  ])('the table of outages does not blame memory (%#)', (design, actions, why) => {
    const cluster = clusterOf(design);
    const reasons = reasonsIn(cluster, runOf(cluster, ['0s fail node A', ...actions]));
    expect(Object.entries(reasons).find(([name]) => name !== 'Render')?.[1]).toBe(why);
  });

  it('gives equivalent moves the results of their own runs', { tags: 'slow' }, () => {
    const designs = anyPlainDesign.filter((text) => /assigned_devices|virtual_tpm = local/.test(text));
    const property = fc.property(designs, (text) => {
      const cluster = clusterOf(text);
      const results = (reuse: boolean) => runToEnd(tryMoves(cluster, reuse)).map(({ why }) => why);
      expect(results(true)).toEqual(results(false));
    });
    fc.assert(property, { numRuns: propertyRuns(30) });
  });

  it('does not take a move to a free device for one to a device in use', () => {
    const cluster = clusterOf(withGpus([cad, render, 'node D { memory = 64GB  devices = [gpu] }']));
    const moves = runToEnd(tryMoves(cluster)).filter(({ group }) => group.name === 'CAD');
    expect(moves.map(({ why }) => why)).toEqual(['no_device', 'no_device', undefined]);
  });

  it.each([
    ['keeps the nodes with devices', withGpus([cad]), 2],
    ['does not count on devices in new nodes', withGpus([cad, render]), undefined],
    [
      'unless every node has them',
      withGpus([cad, render, machine('Third', '', gpu)]).replace('256GB', '64GB  devices = [GPU]'),
      4,
    ],
    ['finds no number for a local TPM', withGpus([desktop]), undefined],
  ])('capacity %s', (_, design, count) => {
    expect(runToEnd(explainSizing(clusterOf(design), { makesEqual: true })).needed.count).toBe(count);
  });

  it('capacity says which devices it counts on', () => {
    const cluster = clusterOf(withGpus([cad]));
    expect(nodeAssumptions(cluster, runToEnd(sizeCluster(cluster)).needed).at(-1)?.text).toContain(
      'This counts on 2 nodes with GPU',
    );
  });

  it.each([
    ['2019', 'The role Two is tied to A: add a device to that node, or give the role another owner.'],
    ['2025', 'Add a device to another node, so that one is free for a failover.'],
  ])('the advice on a lacking device can help on %s', (version, advice) => {
    const design = designOf(withGpus([cad, machine('Two', 'owner = A', gpu)], version));
    const messages = runToEnd(simulationFindings(design, checkDesign(design))).filter(
      ({ code }) => code === 'design/not-tolerant',
    );
    expect(messages.map(wordsOf)).toEqual([expect.stringContaining(advice)]);
  });

  it.each([
    [[cad], '1 VM stays down: no node that could run it has a free device for it'],
    [[desktop, machine('Two', 'owner = A', localTpm)], '2 VMs stay down: the certificates of their virtual TPMs'],
    [[cad, desktop], `1 VM stays down: ${downReasonTexts.no_device}; 1 VM stays down: ${downReasonTexts.local_tpm}`],
  ])('maintenance counts the losses of a second failure by reason (%#)', (groups, text) => {
    const cluster = clusterOf(withGpus(groups));
    const plan = runToEnd(planMaintenance(cluster, { order: undefined, update_ms: 600_000 }));
    expect(layOut(maintenanceText(cluster, { plan, questions: [] }))).toMatch(new RegExp(`If \\w does, ${text}`));
  });

  it.each([
    [withGpus([cad]), true, 'it is shut down, and starts on the other node'],
    [
      withGpus([cad, render]),
      false,
      'CAD and Render cannot move because no node that could run them has a free device',
    ],
    [withGpus([desktop]), false, 'the certificates of its virtual TPM are only on its first owner'],
    [
      withGpus([desktop, machine('Two', 'owner = A', localTpm)]),
      false,
      'Desktop and Two cannot move because the certificates of their',
    ],
    [withGpus([outside]), false, 'is shut down with its node'],
  ])('maintenance gives the reason (%#)', (design, isPossible, text) => {
    const cluster = clusterOf(design);
    const plan = runToEnd(planMaintenance(cluster, { order: undefined, update_ms: 600_000 }));
    expect(plan.isPossible).toBe(isPossible);
    expect(layOut(maintenanceText(cluster, { plan, questions: [] }))).toContain(text);
  });
});
