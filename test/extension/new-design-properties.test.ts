import { describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { simulationFindings } from '../../src/analysis/rules/rules';
import { verifyTolerance } from '../../src/analysis/tolerance/verify';
import { checkDesign } from '../../src/checks/check';
import {
  defaultAnswers,
  maxMachinesThatFit,
  releases,
  storageChoices,
  type NewDesignAnswers,
  type Release,
} from '../../src/extension/features/new-design/choices';
import { newDesignText } from '../../src/extension/features/new-design/design-text';
import { format } from '../../src/language/format/format';
import { readDesign } from '../../src/model/design';
import { inputOfScenario } from '../../src/run/input';
import { simulate } from '../../src/simulation/simulate';
import { runToEnd } from '../../src/util/slices';
import { documentOf } from '../support/design';

const sizes = [
  { count: 2, memoryGb: 16 },
  { count: 2, memoryGb: 64 },
  { count: 3, memoryGb: 128 },
  { count: 4, memoryGb: 32 },
  { count: 16, memoryGb: 512 },
  { count: 64, memoryGb: 64 },
];

/** Hundreds of virtual machines take long, so the maximum on large clusters is tried with two releases only. */
function machineCounts(release: Release, nodes: NewDesignAnswers['nodes']): readonly number[] {
  const max = maxMachinesThatFit({ release, nodes });
  const triesMax = nodes.count <= 4 || (nodes.count === 16 && ['2008R2', '2025'].includes(release.version));
  return [0, 1, 5, ...(triesMax ? [max] : [])];
}

function answersFor(release: Release): readonly NewDesignAnswers[] {
  return sizes
    .filter(({ count }) => count <= release.maxNodes)
    .flatMap((nodes): readonly NewDesignAnswers[] => {
      const common = { ...defaultAnswers, release, nodes };
      return [
        { ...common, kind: 'sql-server', storage: 'disks', machines: 0 },
        { ...common, kind: 'file-server', storage: 'disks', machines: 0 },
        ...storageChoices(common).flatMap((storage) =>
          machineCounts(release, nodes).map((machines) => ({ ...common, storage, machines })),
        ),
      ];
    });
}

/** Returns what is wrong with the design for some answers. */
function problemsOf(answers: NewDesignAnswers): readonly string[] {
  const document = documentOf(newDesignText(answers));
  const design = readDesign([document]);
  const checked = checkDesign(design);
  const findings = [...checked, ...runToEnd(simulationFindings(design, checked))];
  const [scenario] = design.cluster.scenarios.all;
  const input = scenario && inputOfScenario(scenario);
  const verdicts = input ? simulate(design.cluster, input).verdicts : [];
  const { counterexamples } = runToEnd(
    verifyTolerance(new FailureSimulator(design.cluster), { failures: 1, kinds: ['node', 'switch'], ordered: false }),
  );
  return [
    ...findings.filter(({ severity }) => severity === 'error' || severity === 'warning').map(({ message }) => message),
    ...(format(document) === document.text() ? [] : ['It is not formatted.']),
    ...(verdicts.length > 0 && verdicts.every(({ passed }) => passed) ? [] : ['Its scenario does not pass.']),
    ...(counterexamples.length === 0 ? [] : ['It does not survive every failure.']),
  ];
}

describe('a new design has no errors or warnings, passes its scenario and survives the failure of any node or switch', () => {
  it.each(releases)('$name', { timeout: 120_000 }, (release) => {
    const problems = answersFor(release).flatMap((answers) =>
      problemsOf(answers).map((problem) => `${JSON.stringify({ ...answers, release: undefined })}: ${problem}`),
    );
    expect(problems).toEqual([]);
  });
});

it.each(['hyper-v', 'sql-server', 'file-server'] as const)('the lines of a %s design fit half a window', (kind) => {
  const lines = newDesignText({ ...defaultAnswers, kind }).split('\n');
  expect(lines.filter((line) => line.length > 54)).toEqual([]);
});
