/** The laws for the figures of capacity: saying less is never silent, further VMs do no harm, and one design has one answer. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { answerMore, answerSizing, sizeDesign } from '../../../src/analysis/capacity/answers';
import { extraMachines } from '../../../src/analysis/capacity/extra-machines';
import { uncountedIn } from '../../../src/analysis/capacity/uncounted';
import { possibleFaults, type Fault } from '../../../src/analysis/failures/faults';
import { isFatal, needingRepair } from '../../../src/analysis/failures/outcome';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { worstWithRecovery } from '../../../src/analysis/recovery/recoverable';
import { sizeUnits } from '../../../src/language/schema/units';
import { faultKinds } from '../../../src/model/kinds';
import { capacitySummary, sizingVerdict } from '../../../src/presentation/capacity/verdict';
import { CapacityPlanner } from '../../../src/server/features/capacity';
import { runToEnd } from '../../../src/util/slices';
import { run } from '../../cli/run';
import { clusterOf, designOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';

/** Two sites or one, with a disk that may have a replica. Every size and number of processors is stated. */
const anySizedDesign = fc
  .record({
    remote: fc.integer({ min: 0, max: 2 }),
    mode: fc.constantFrom('synchronous', 'asynchronous'),
    cores: fc.constantFrom(2, 16),
    machines: fc.array(fc.tuple(fc.constantFrom(4, 8, 16), fc.constantFrom(2, 4)), { minLength: 1, maxLength: 4 }),
  })
  .map(({ remote, mode, cores, machines }) => {
    const far = ['W1', 'W2'].slice(0, remote);
    const node = (site: string) => (name: string) => `node ${name} { memory = 64GB  cores = ${cores}  site = ${site} }`;
    return [
      'cluster C { version = "2022"  quorum { witness = "cloud" } }\nnetwork LAN\nnetwork HB { role = cluster }\nsite E',
      ...['E1', 'E2'].map(node('E')),
      'storage SE { site = E  nodes = [E1, E2] }',
      ...(remote > 0 ? ['site W', ...far.map(node('W')), `storage SW { site = W  nodes = [${far.join(', ')}] }`] : []),
      `disk D { storage = SE  shared_volume = true  volume "C:\\ClusterStorage\\D"  ${remote > 0 ? `replica SW { mode = ${mode} }` : ''} }`,
      ...machines.map(
        ([gb, processors], at) =>
          `group V${at} { owner = E${(at % 2) + 1}  virtual_machine V${at} { memory = ${gb}GB  processors = ${processors}  vhd "C:\\ClusterStorage\\D\\${at}.vhdx" { size = ${gb * 10}GB  used_size = 10GB } } }`,
      ),
    ].join('\n');
  });

/** From best to worst: survived, recovered by an administrator, repaired. */
function levelOf(simulator: FailureSimulator, fault: Fault): number {
  const [outcome] = runToEnd(worstWithRecovery(simulator, simulator.outcomes([fault]), undefined));
  return Number(isFatal(outcome)) + Number(needingRepair(outcome).length > 0);
}

describe('the figures of capacity', () => {
  it('say what they do not count, if a design says less', () => {
    const omissions = [
      / size = \d+GB/,
      /\{ size = .*?\}/,
      /vhd .*?\}/,
      /processors = \d+/,
      /cores = \d+/,
      /cores = \d+/g,
      /(?<=SW \{ )site = W/,
    ];
    const figuresOf = (text: string) => {
      const design = designOf(text);
      const { count = Infinity, totals } = runToEnd(answerSizing(design, {})).needed;
      const missing = uncountedIn(design.cluster, totals)
        .map((one) => one.missing)
        .filter((one) => one !== 'replica_log');
      return { count, toBuy: totals.toBuy, processors: totals.processors, missing };
    };
    const property = fc.property(anySizedDesign, fc.constantFrom(...omissions), (text, omitted) => {
      const [all, less] = [figuresOf(text), figuresOf(text.replace(omitted, ''))];
      expect(all.missing).toEqual([]);
      if (less.toBuy < all.toBuy) expect(less.missing).toContain('vhd_size');
      if (less.processors < all.processors) expect(less.missing).toContain('processors');
      if (less.count < all.count && !omitted.source.includes('site')) expect(less.missing).not.toEqual([]);
    });
    fc.assert(property, { numRuns: propertyRuns(25) });
  });

  it('offer no further VM that makes a single failure worse', () => {
    const property = fc.property(anySizedDesign, fc.constantFrom(8, 24), (text, gb) => {
      const design = designOf(text);
      const { now, request } = runToEnd(answerMore(design, { vmMemory: gb * sizeUnits.GB }));
      const owners = Array.from({ length: now.more }, (_, at) => now.placement[at]);
      const extended = clusterOf(`${text}\n${extraMachines(design.cluster, owners, request).join('')}`);
      const [before, after] = [new FailureSimulator(design.cluster), new FailureSimulator(extended)];
      const worse = possibleFaults(design.cluster, faultKinds).filter(
        (fault) => levelOf(after, fault) > levelOf(before, fault),
      );
      expect(worse.map(({ kind, name }) => `${kind} ${name}`)).toEqual([]);
    });
    fc.assert(property, { numRuns: propertyRuns(20) });
  });

  it('are the same on the page, in the side bar, the report and the command, and as with options', async () => {
    const margins = fc.tuple(fc.constantFrom(0, 25, 80), fc.constantFrom(0, 30), fc.constantFrom(1, 2.5));
    const property = fc.asyncProperty(anySizedDesign, margins, async (plain, [growth, free, perCore]) => {
      const text = plain.replace(
        'quorum',
        `growth = ${growth}  free_space = ${free}  processors_per_core = ${perCore}  quorum`,
      );
      const design = designOf(text);
      // A medium can put the headline into a sentence, which changes its first letter.
      const need = sizingVerdict(design.cluster, runToEnd(sizeDesign(design, {}))).headline.slice(1);
      const options = ['--growth', `${growth}`, '--free-space', `${free}`, '--per-core', `${perCore}`];
      const said = [
        runToEnd(new CapacityPlanner(design).nodes.hosts({})).verdict.title,
        runToEnd(capacitySummary(design.cluster)).sentence,
        (await run(['capacity', '-', '--no-alternatives'], text)).stdout,
        (await run(['capacity', '-', '--no-alternatives', ...options], plain)).stdout,
        (await run(['export', '-', '--to', 'markdown'], text)).stdout.replaceAll('\\', ''),
      ];
      for (const one of said) expect(one).toContain(need);
    });
    await fc.assert(property, { numRuns: propertyRuns(6) });
  });
});
