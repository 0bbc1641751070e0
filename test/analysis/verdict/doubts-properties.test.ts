/** No command and no page is green for a design with a doubt. */
// @module-tag slow
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sizeDesign } from '../../../src/analysis/capacity/answers';
import { planMaintenance } from '../../../src/analysis/maintenance/planner';
import { runScenario } from '../../../src/analysis/scenarios';
import { designDoubts } from '../../../src/analysis/verdict/doubts';
import { blockingFindings } from '../../../src/checks/check';
import type { Design } from '../../../src/model/design';
import { maintenanceSettingsOf } from '../../../src/model/maintenance';
import { capacitySummary, verdictWithPriority } from '../../../src/presentation/capacity/verdict';
import { combinationsView } from '../../../src/presentation/grid/combinations';
import { analyzeDesign, failuresPage } from '../../../src/presentation/grid/page';
import { previewOfRun } from '../../../src/presentation/impact/preview';
import { maintenanceView } from '../../../src/presentation/maintenance/plan';
import { verdictOnMoves } from '../../../src/presentation/moves';
import { simulateSingleFaults } from '../../../src/presentation/overview';
import { clusterReport } from '../../../src/presentation/report/content';
import { reportedFailures } from '../../../src/analysis/report/failures';
import { simulatorOf } from '../../../src/analysis/result/result';
import { statedResult } from '../../../src/presentation/result/headline';
import { capacityVerdict } from '../../../src/presentation/side-bar/verdicts';
import { verdictView } from '../../../src/presentation/stated-verdict';
import { availabilityAnswerOf } from '../../../src/server/features/availability';
import { testScenario } from '../../../src/server/jobs/scenario-test';
import { runToEnd } from '../../../src/util/slices';
import { put, run, runInTerminal, temporaryFolder } from '../../cli/run';
import { designOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { anyPlainDesign } from '../any-design';
import { anySoundDesign, plainShape, soundDesign, spoilers } from './sound-design';

const folder = temporaryFolder();

const gates = ['verify', 'targets', 'test', 'maintenance'];

function commandsFor(file: string, { cluster }: Design): readonly (readonly string[])[] {
  return [
    ['verify', file],
    ...(cluster.applications.all.some(({ values }) => values.tier) ? [['targets', file]] : []),
    ['test', file],
    ['maintenance', file],
    ['simulate', file, '--at', `0s fail node ${cluster.nodes.all[0]?.name ?? ''}`],
    ['capacity', file, '--no-alternatives'],
    ['cutsets', file, '--order', '1'],
    ['availability', file],
    ['compare', file, file],
  ];
}

function pagesOf(design: Design): Readonly<Record<string, unknown>> {
  const { cluster } = design;
  const { overview, sideBar, machines, outcomes } = runToEnd(simulateSingleFaults(design));
  const plan = runToEnd(planMaintenance(cluster, maintenanceSettingsOf(cluster)));
  const runs = cluster.scenarios.all.flatMap((scenario) => {
    const attempt = runScenario(cluster, scenario);
    return 'run' in attempt ? attempt.run : [];
  });
  return {
    overview,
    sideBar: [...sideBar, capacityVerdict(runToEnd(capacitySummary(cluster)))],
    table: machines,
    choices: [...outcomes.ofAction.values()],
    failures: failuresPage(runToEnd(analyzeDesign(design)), []).verdict,
    combinations: runToEnd(combinationsView(cluster, { failures: 1, kinds: ['node'], words: '' })).verdict,
    availability: runToEnd(availabilityAnswerOf(cluster)).verdict,
    capacity: verdictView(verdictWithPriority(cluster, runToEnd(sizeDesign(design, {})), [])),
    maintenance: maintenanceView(cluster, plan).verdict,
    moves: verdictOnMoves(cluster, { done: 1, total: 1, run: 1, failed: 0, failedRows: 0 }),
    results: runs.map((simulated) => verdictView(statedResult(cluster, simulated))),
    impact: runs.map((simulated) => runToEnd(previewOfRun(cluster, simulated)).impact.notes),
    tests: runs.map(({ input }) => runToEnd(testScenario({ design, name: input.scenario, coverage: false }))),
    report: { mark: clusterReport({ design, failures: runToEnd(reportedFailures(simulatorOf(cluster))) }).mark },
  };
}

function greenPages(design: Design): readonly string[] {
  return Object.entries(pagesOf(design))
    .filter(([, view]) => /"mark":"green"|"state":"online"|"tone":"good"/.test(JSON.stringify(view)))
    .map(([name]) => name);
}

interface VerdictJson {
  readonly mark: string;
  readonly passes: boolean;
  readonly doubts: readonly { readonly code: string; readonly text: string }[];
}

async function answerOf(args: readonly string[]) {
  const { status, stdout } = await run([...args, '--format', 'json']);
  const { verdict } = JSON.parse(stdout) as { verdict: VerdictJson };
  return { status, verdict, terminal: (await runInTerminal(args)).stdout };
}

it('a sound design is green in the commands and pages that judge it', async () => {
  const text = soundDesign(plainShape);
  const design = designOf(text);
  const file = put(folder, 'sound.hacluster', text);
  for (const command of gates) {
    const { status, verdict, terminal } = await answerOf([command, file]);
    expect([command, status, verdict.mark, terminal[0]]).toEqual([command, 0, 'green', '√']);
  }
  expect(greenPages(design)).toEqual(
    expect.arrayContaining(['overview', 'sideBar', 'choices', 'failures', 'combinations', 'capacity', 'maintenance']),
  );
  expect(greenPages(design)).toEqual(expect.arrayContaining(['moves', 'results', 'tests', 'report']));
});

describe.each(Object.entries(spoilers))('the doubt %s', (code, { spoil, names, blocks }) => {
  const isIt = (doubt: VerdictJson['doubts'][number]): boolean => doubt.code === code && doubt.text.includes(names);

  async function expectNoGreenAnswer(text: string): Promise<void> {
    const design = designOf(text);
    const file = put(folder, 'spoiled.hacluster', text);
    expect(greenPages(design)).toEqual([]);
    for (const args of commandsFor(file, design)) {
      const [command = ''] = args;
      const { status, verdict, terminal } = await answerOf(args);
      // A remedy can end the doubt.
      const [ownLines = ''] = terminal.split(/What would (?:help|shorten it):/);
      expect([command, verdict.mark === 'green', ownLines.includes('√')]).toEqual([command, false, false]);
      expect(verdict.doubts.some(isIt), command).toBe(true);
      if (blocks) expect(verdict.passes, command).toBe(false);
      if (gates.includes(command)) expect(status, command).toBe(verdict.passes ? 0 : 1);
    }
  }

  it('keeps a sound design from being green', async () => {
    const property = fc.asyncProperty(anySoundDesign.map(spoil), async (text) => {
      expect(designDoubts(designOf(text).cluster).map((doubt) => [doubt.code, doubt.blocks])).toContainEqual([
        code,
        blocks,
      ]);
      await expectNoGreenAnswer(text);
    });
    await fc.assert(property, { numRuns: propertyRuns(1) });
  });

  it('keeps any design from being green', async () => {
    const property = fc.asyncProperty(anyPlainDesign.map(spoil), async (text) => {
      const design = designOf(text);
      // A change can collide with a random design, or lack the elements that it needs.
      fc.pre(blockingFindings(design).length === 0 && designDoubts(design.cluster).some(isIt));
      await expectNoGreenAnswer(text);
    });
    await fc.assert(property, { numRuns: propertyRuns(1) });
  });
});
