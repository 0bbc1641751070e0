import { describe, expect, it } from 'vitest';
import { assumptionsOf } from '../../src/analysis/failures/assumptions';
import { possibleFaults } from '../../src/analysis/failures/faults';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { untestedAmong } from '../../src/analysis/failures/untested';
import { scenarioQuestions } from '../../src/analysis/questions/scenarios';
import { verificationQuestions } from '../../src/analysis/questions/survival';
import { simulationFindings } from '../../src/analysis/rules/rules';
import { verifyTolerance } from '../../src/analysis/tolerance/verify';
import { checkDesign } from '../../src/checks/check';
import {
  clusterKinds,
  connectionChoices,
  defaultAnswers,
  isOnSan,
  maxMachinesThatFit,
  nodeChoices,
  protectionChoices,
  releaseChoices,
  releases,
  storageChoices,
  witnessChoices,
  type ClusterKind,
  type NewDesignAnswers,
  type Release,
} from '../../src/templates/choices';
import { newDesignText } from '../../src/templates/design-text';
import { format } from '../../src/language/format/format';
import { readDesign } from '../../src/model/design';
import { faultKinds, type FaultKind } from '../../src/model/kinds';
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

/** Large clusters take long, so only two releases try them. */
const releasesWithLargeClusters: readonly string[] = ['2008R2', '2025'];

function machineCounts(
  release: Release,
  nodes: NewDesignAnswers['nodes'],
  storage: NewDesignAnswers['storage'],
): readonly number[] {
  const max = maxMachinesThatFit({ kind: 'hyper-v', release, nodes, storage });
  return [0, 1, 5, ...(nodes.count <= 16 ? [max] : [])];
}

/** Returns the answers with each connection and witness that they allow. */
function variantsOf(answers: NewDesignAnswers): readonly NewDesignAnswers[] {
  const witnesses = witnessChoices(answers);
  return (isOnSan(answers) ? connectionChoices(answers) : [answers.connection]).flatMap((connection) =>
    (witnesses.length > 0 ? witnesses : [answers.witness]).map((witness) => ({ ...answers, connection, witness })),
  );
}

/** The small clusters are tried with every connection and witness; the others take turns. */
function answersFor(release: Release): readonly NewDesignAnswers[] {
  return sizes
    .filter(
      ({ count }) => count <= release.maxNodes && (count <= 4 || releasesWithLargeClusters.includes(release.version)),
    )
    .flatMap((nodes): readonly NewDesignAnswers[] => {
      const common = { ...defaultAnswers, release, nodes };
      return [
        { ...common, kind: 'sql-server', storage: 'disks', machines: 0 },
        { ...common, kind: 'file-server', storage: 'disks', machines: 0 },
        ...storageChoices(common).flatMap((storage) =>
          machineCounts(release, nodes, storage).map((machines) => ({ ...common, storage, machines })),
        ),
      ];
    })
    .flatMap((answers, index) => {
      const variants = variantsOf(answers);
      const { nodes, machines, kind } = answers;
      const isSmall = nodes.count <= 3 && nodes.memoryGb > 16 && (machines === 1 || kind === 'sql-server');
      return isSmall ? variants : (variants[index % variants.length] ?? []);
    });
}

/** Returns the values in a nested result that are neither empty nor false. */
function contentsOf(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(contentsOf);
  return value === undefined || value === false ? [] : [value];
}

/** Returns what is wrong with the design for some answers. */
function problemsOf(answers: NewDesignAnswers): readonly string[] {
  const document = documentOf(newDesignText(answers));
  const design = readDesign([document]);
  const checked = checkDesign(design);
  const findings = [...checked, ...runToEnd(simulationFindings(design, checked))];
  const runs = design.cluster.scenarios.all.map((scenario) => simulate(design.cluster, inputOfScenario(scenario)));
  const verdicts = runs.flatMap((run) => run.verdicts);
  // Either site of Storage Replica or of a mirror can run everything.
  const ofKind: Partial<Record<ClusterKind, readonly FaultKind[]>> = {
    'storage-replica': ['site'],
    'mirrored-arrays': ['site', 'array', 'link'],
  };
  const kinds = ['node', ...(ofKind[answers.kind] ?? (['switch'] as const))] as const;
  const verification = runToEnd(
    verifyTolerance(new FailureSimulator(design.cluster), { failures: 1, kinds, ordered: false }),
  );
  const { cluster } = design;
  const untested = untestedAmong(cluster, possibleFaults(cluster, faultKinds));
  // The language cannot state that the replicas of an availability group are on local drives.
  const { onLocalDrives, ...others } = assumptionsOf(cluster, faultKinds);
  // Nor can it state which node owns the witness, or which array of a mirror wins.
  const assumed = {
    ...others,
    dependingOnWitnessOwner: undefined,
    losingArray: [],
    withWitnessDisk: [],
    onLocalDrives: onLocalDrives.filter(({ kind }) => kind !== 'availability_group'),
  };
  return [
    ...untested.map(({ missing }) => `Not tested: ${missing}`),
    ...(contentsOf(assumed).length === 0 ? [] : ['Something is assumed.']),
    ...findings.filter(({ severity }) => severity === 'error' || severity === 'warning').map(({ message }) => message),
    ...(format(document) === document.text() ? [] : ['It is not formatted.']),
    ...(verdicts.length > 0 && verdicts.every(({ passed }) => passed) ? [] : ['Its scenario does not pass.']),
    ...[verificationQuestions(cluster, verification), ...runs.map((run) => scenarioQuestions(cluster, run))].flatMap(
      (work) => runToEnd(work).map(() => 'A question is open.'),
    ),
    ...(verification.counterexamples.length === 0 ? [] : ['It does not survive every failure.']),
  ];
}

describe('a new design has no errors or warnings, leaves nothing untested or assumed, passes its scenario and survives the failure of any node or switch', () => {
  it.each(releases)('$name', { timeout: 300_000 }, (release) => {
    const problems = answersFor(release).flatMap((answers) =>
      problemsOf(answers).map((problem) => `${JSON.stringify({ ...answers, release: undefined })}: ${problem}`),
    );
    expect(problems).toEqual([]);
  });
});

it.each(releases)('so does a new design with copies: $name', (release) => {
  const common = { ...defaultAnswers, release, storage: release.storage[0] ?? 'csv' };
  const all: readonly NewDesignAnswers[] = [
    { ...common, machines: 0 },
    {
      ...common,
      nodes: { count: 4, memoryGb: 16 },
      machines: 30,
      witness: 'share',
      witnessShare: String.raw`\\backup-01\W`,
    },
    ...(release === releases[0]
      ? [{ ...common, kind: 'storage-replica', nodes: { count: 4, memoryGb: 64 } } as const]
      : []),
  ];
  expect(
    all.flatMap((answers) =>
      protectionChoices(answers).flatMap((protection) => problemsOf({ ...answers, protection })),
    ),
  ).toEqual([]);
});

it.each(releaseChoices('storage-replica'))('so does a new design with two sites: $name', (release) => {
  const replicated = [
    { count: 4, memoryGb: 16 },
    { count: 6, memoryGb: 64 },
    ...(release === releases[0] ? [{ count: 64, memoryGb: 64 }] : []),
  ].flatMap((nodes) => {
    const common = { ...defaultAnswers, kind: 'storage-replica', release, nodes } as const;
    if (nodes.count === 64) return { ...common, witness: 'cloud' } as const;
    return [...variantsOf(common), ...[0, maxMachinesThatFit(common)].map((machines) => ({ ...common, machines }))];
  });
  const nodes = { count: 3, memoryGb: 64 };
  const databases = variantsOf({ ...defaultAnswers, kind: 'availability-group', release, nodes, machines: 0 });
  const problems = [...replicated, ...databases].flatMap((answers) =>
    problemsOf(answers).map((problem) => `${JSON.stringify({ ...answers, release: undefined })}: ${problem}`),
  );
  expect(problems).toEqual([]);
});

it.each(releaseChoices('mirrored-arrays'))('so does a new design with mirrored arrays: $name', (release) => {
  const all = [
    { count: 2, memoryGb: 16 },
    { count: 6, memoryGb: 64 },
  ].flatMap((nodes): readonly NewDesignAnswers[] => {
    const common = { ...defaultAnswers, kind: 'mirrored-arrays', release, nodes } as const;
    const sized = [0, maxMachinesThatFit(common)].map((machines) => ({ ...common, machines }));
    return [...variantsOf(common), ...sized, { ...common, protection: 'both' }];
  });
  const problems = all.flatMap((answers) =>
    problemsOf(answers).map((problem) => `${JSON.stringify({ ...answers, release: undefined })}: ${problem}`),
  );
  expect(problems).toEqual([]);
});

it.each([
  String.raw`\\10.0.0.9\Quorum$`,
  String.raw`\\sofs.contoso.com\Our Witness`,
  String.raw`\\SAN\W`,
  String.raw`\\VMs\Zeugen-ü`,
])('a typed share can be the witness or the storage: %s', (path) => {
  const answers = { ...defaultAnswers, witness: 'share', witnessShare: path } as const;
  const onShare = { ...answers, storage: 'smb' } as const;
  const all = [answers, onShare, { ...onShare, storageShare: path.replace(/[^\\]+$/, 'Machines') }];
  expect(all.flatMap(problemsOf)).toEqual([]);
});

it.each([
  ['the storage fails too', defaultAnswers, 'at 0s fail storage SAN'],
  ['the other node fails too', { ...defaultAnswers, kind: 'sql-server', storage: 'disks' }, 'at 0s fail node SQL-02'],
  ['the witness fails too', { ...defaultAnswers, machines: 0 }, 'at 0s fail witness'],
] as const)('the scenario of a new design fails if %s', (_, answers, action) => {
  const { cluster } = readDesign([documentOf(newDesignText(answers).replace('  expect', `  ${action}\n  expect`))]);
  const verdicts = cluster.scenarios.all.flatMap((one) => simulate(cluster, inputOfScenario(one)).verdicts);
  expect(verdicts[0]?.passed).toBe(false);
});

it.each(clusterKinds)('the lines of a %s design fit half a window', (kind) => {
  const lines = newDesignText({ ...defaultAnswers, kind, nodes: nodeChoices(kind)[0] ?? defaultAnswers.nodes }).split(
    '\n',
  );
  expect(lines.filter((line) => line.length > 54)).toEqual([]);
});
