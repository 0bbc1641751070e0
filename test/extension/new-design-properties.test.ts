import { describe, expect, it } from 'vitest';
import { simulationFindings } from '../../src/analysis/rules/rules';
import { checkDesign } from '../../src/checks/check';
import {
  designText,
  readMachines,
  releases,
  storageFor,
  type Answers,
} from '../../src/extension/features/new-design/template';
import { format } from '../../src/language/format/format';
import { readDesign } from '../../src/model/design';
import { inputOfScenario } from '../../src/run/input';
import { simulate } from '../../src/simulation/simulate';
import { runToEnd } from '../../src/util/slices';
import { documentOf } from '../support/design';

const sizes = [
  { hosts: 1, memory: 64 },
  { hosts: 2, memory: 8 },
  { hosts: 3, memory: 64 },
  { hosts: 16, memory: 64 },
  { hosts: 17, memory: 512 },
  { hosts: 64, memory: 64 },
];

/**
 * Large numbers of virtual machines take long to check. They are tested with two releases, on the highest number of
 * hosts that every storage type supports.
 */
const hundreds = { releases: ['2008R2', '2025'], hosts: 16 };

const machineCounts = (release: string, hosts: number): readonly number[] => [
  ...[0, 1, 5, 30],
  ...(hundreds.releases.includes(release) && hosts === hundreds.hosts ? [300] : []),
];

/** Returns every combination of answers for a release, with only the valid numbers of virtual machines. */
const answersOf = (release: (typeof releases)[number]): readonly Answers[] =>
  sizes
    .filter(({ hosts }) => hosts <= release.hosts)
    .flatMap((size) =>
      storageFor(release, size.hosts).flatMap((storage) =>
        machineCounts(release.version, size.hosts)
          .filter((machines) => typeof readMachines(String(machines), release, size) === 'number')
          .map((machines) => ({ release: release.version, ...size, storage, machines })),
      ),
    );

/** Returns the errors and warnings of the design that results from some answers. */
function faultsOf(answers: Answers): readonly string[] {
  const document = documentOf(designText(answers));
  const design = readDesign([document]);
  const findings = checkDesign(design);
  // The failover checks run simulations, which take long with hundreds of virtual machines.
  const late = answers.machines > 30 ? [] : runToEnd(simulationFindings(design, findings));
  const grave = [...findings, ...late].filter(({ severity }) => severity === 'error' || severity === 'warning');
  const [scenario] = design.cluster.scenarios.all;
  const input = scenario && inputOfScenario(scenario);
  const verdicts = input ? simulate(design.cluster, input).verdicts : [];
  return [
    ...grave.map(({ message }) => message),
    ...(format(document) === document.text() ? [] : ['is not in canonical layout']),
    ...(verdicts.length > 0 && verdicts.every(({ passed }) => passed) ? [] : ['its scenario does not pass']),
  ];
}

describe('a new design has no errors and warnings, and a scenario that passes', () => {
  it.each(releases.map((release) => [release.name, release] as const))('%s', { timeout: 120_000 }, (_, release) => {
    const faults = answersOf(release).flatMap((answers) =>
      faultsOf(answers).map((fault) => `${JSON.stringify(answers)}: ${fault}`),
    );
    expect(faults).toEqual([]);
  });
});
