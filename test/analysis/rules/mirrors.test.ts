import { describe, expect, it } from 'vitest';
import { describeReason, lossFor, settingsBehind } from '../../../src/analysis/failures/losses';
import { servicesOf } from '../../../src/analysis/failures/services';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { simulationFindings } from '../../../src/analysis/rules/rules';
import { checkDesign } from '../../../src/checks/check';
import type { Finding } from '../../../src/language/declaration';
import type { Design } from '../../../src/model/design';
import { inputOfScenario } from '../../../src/run/input';
import { answerEdits } from '../../../src/server/features/questions';
import { simulate } from '../../../src/simulation/simulate';
import { present } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf, designOf, editedDesign } from '../../support/design';
import { answersOf } from '../../support/questions';
import { remediesOfScenario } from '../../support/remedies';
import { verdictsOn } from '../../support/single-failures';

const mirror = 'mirrored = [East, West]';

/** Two sites with a node each. WEB is on a Cluster Shared Volume, and Files on a disk of its own. */
function rooms(storage: string, settings = 'domain_controllers = []  quorum { witness = "account" }'): string {
  return `cluster C { version = "2022"  ${settings} }
site East
site West
site Gate
node E { memory = 128GB  site = East }
node W { memory = 128GB  site = West }
storage SAN { ${storage} }
disk CSV { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/V" }
disk Data { storage = SAN  volume "F:" }
group WEB { owner = E  virtual_machine WEB { memory = 8GB  vhd "C:/ClusterStorage/V/WEB.vhdx" } }
group Files { owner = E  physical_disk Data  generic_service Sync { depends_on = Data } }
`;
}

function withWitnessDisk(storage: string): string {
  return `${rooms(storage, 'domain_controllers = []  quorum { witness = Q }')}disk Q { storage = SAN }\n`;
}

/** The only domain controller is on the mirror, and the witness needs it. */
const withDomainOnMirror = rooms(
  `${mirror}  arbiter = East`,
  'domain_controllers = [WEB]  quorum { witness = "//FS/Witness" }',
);

const splitLink = 'at 0s disconnect site East from site West';

// prettier-ignore
it.each([
  ['WEB', rooms(`${mirror}  arbiter = East`), 'at 0s fail site East', 'disk CSV is unavailable: the array of SAN in West reaches neither the other array nor the arbiter', 'arbiter'],
  ['WEB', withDomainOnMirror, 'at 0s fail site East', 'disk CSV is unavailable: the array of SAN in West reaches neither the other array nor the arbiter', 'arbiter'],
  ['WEB', withWitnessDisk(`${mirror}  arbiter = East`), 'at 0s fail site East', 'the cluster has lost quorum: its witness is unavailable, and the array of SAN in West reaches neither the other array nor the arbiter', 'witness,arbiter'],
  ['WEB', rooms(`${mirror}  arbiter = none`), 'at 0s fail array SAN', 'disk CSV is unavailable: the array of SAN in West may not serve alone without an arbiter', 'arbiter'],
  ['WEB', rooms('mirrored = true  site = East  arbiter = none'), 'at 0s fail array SAN', 'disk CSV is unavailable: the second array of SAN may not serve alone without an arbiter', 'arbiter'],
  ['WEB', rooms('mirrored = true  arbiter = none'), 'at 0s fail array SAN in West', 'disk CSV is unavailable: the array of SAN in East may not serve alone without an arbiter, unless a list in mirrored names it first', 'mirrored'],
  ['WEB', rooms(mirror), 'at 0s fail array SAN  at 1m repair array SAN  at 2m fail array SAN in West', 'disk CSV is unavailable: only the array of SAN in East is left, and not up to date', 'repair_time'],
  ['WEB', rooms(mirror), splitLink, 'disk CSV is unavailable: the nodes with quorum do not reach the array of SAN in West, which serves alone', 'witness'],
  ['Files', rooms(mirror), splitLink, 'disk Data is unavailable: the nodes with quorum do not reach the array of SAN in West, which serves alone', 'witness'],
  ['WEB', rooms(mirror), 'at 0s fail storage SAN', 'disk CSV is unavailable', ''],
])('case %#: the reason why %s stays down names the mirror and its setting', (name, text, steps, reason, settings) => {
  const cluster = clusterOf(`${text}scenario S {\n${steps.replaceAll('  ', '\n')}\n}`);
  const outages = cluster.scenarios.all.flatMap((scenario) => simulate(cluster, inputOfScenario(scenario)).outages);
  const wait = outages.findLast(({ subject }) => subject.name === name)?.waits.at(-1);
  const losses = servicesOf(cluster).flatMap((service) => (wait && service.name === name ? lossFor(service, wait) : []));
  expect([describeReason(losses), settingsBehind(losses).map(({ attribute }) => attribute).join()]).toEqual([reason, settings]);
});

function findingsOf(design: Design): readonly Finding[] {
  const all = [...checkDesign(design), ...runToEnd(simulationFindings(design))];
  return all.filter(({ code }) => /^(?:storage|quorum|design|value)\//.test(code));
}

const beside = 'storage/arbiter-beside-array';
const differ = 'storage/mirror-and-quorum-differ';
const inRacks =
  `${withWitnessDisk('mirrored = [R1, R2]  arbiter = Judge').replaceAll(/^site .*\n/gm, '')}rack R1\nrack R2\n`
    .replace('site = East', 'rack = R1')
    .replace('site = West', 'rack = R2');

describe('the findings about a mirror', () => {
  it('accept a witness disk on it, with an arbiter in a third place', () => {
    expect(findingsOf(designOf(withWitnessDisk(`${mirror}  arbiter = Gate`)))).toEqual([]);
  });

  // prettier-ignore
  it.each([
    [beside, 'Move the arbiter of SAN to Gate', withWitnessDisk(`${mirror}  arbiter = East`)],
    [beside, 'Move the arbiter of SAN to Gate', `${withWitnessDisk(`${mirror}  arbiter = Judge`)}server Judge { site = West }`],
    [beside, 'Move the arbiter of SAN to a third place', withWitnessDisk(`${mirror}  arbiter = East`).replace('site Gate', '')],
    [beside, 'Move the arbiter of SAN to a third place', `${inRacks}server Judge { rack = R2 }`],
    ['design/single-point-of-failure', 'Give SAN an arbiter in Gate', withWitnessDisk(`${mirror}  arbiter = none`)],
    [differ, 'Use a witness disk on SAN', rooms(`${mirror}  arbiter = Gate`)],
    [differ, 'Use a witness disk on SAN', `${rooms(mirror, 'witness_site = Gate  quorum { model = node_and_file_share_majority  witness = "//FS/W"  local_account = true }')}defaults { disk { shared_volume = false } }`],
    [differ, 'Accept this single point of failure', rooms(mirror)],
  ])('case %#: %s is the only one, and "%s" ends it', (code, title, text) => {
    const design = designOf(text);
    const findings = findingsOf(design);
    expect(findings.map((finding) => finding.code)).toEqual([code]);
    const fix = findings[0]?.fixes.find((offered) => offered.title === title);
    expect(findingsOf(editedDesign(design, fix?.edits ?? []))).toEqual([]);
  });

  it('do not advise mirroring it', () => {
    const text = withWitnessDisk(mirror).replace('version', 'must_survive = [storage]  version');
    const point = findingsOf(designOf(text)).find(({ code }) => code === 'design/single-point-of-failure');
    expect(point?.detail).toBe('Keep a backup or replica of its data on another storage.');
  });
});

// prettier-ignore
it.each([
  ['Move the arbiter of SAN to Gate', `${mirror}  arbiter = East`, 'at 0s fail site East'],
  ['Give SAN an arbiter in Gate', `${mirror}  arbiter = none`, 'at 0s fail array SAN'],
  ['Use a witness disk on SAN', `${mirror}  arbiter = Gate`, splitLink],
  ['Mirror SAN to a second array in West', 'site = East', 'at 0s fail site East'],
])('the first remedy is "%s"', (title, storage, steps) => {
  expect(remediesOfScenario(`${rooms(storage)}scenario S { ${steps} }`)[0]?.title).toBe(title);
});

// prettier-ignore
it.each([
  ['true', true, 'not tested, not tested'],
  ['[East, West]', true, 'not tested, survived'],
  ['true', false, 'fatal, fatal'],
  ['[East, West]', false, 'fatal, survived'],
  ['[West, East]', false, 'survived, fatal'],
])('mirrored = %s, no arbiter, unknown files: %s. The loss of the array in East, West is %s', (places, lacksFiles, expected) => {
  const text = rooms(`mirrored = ${places}  arbiter = none`);
  const withoutFiles = `${text.replaceAll(/^group .*/gm, '')}virtual_machine V { host = E  memory = 2GB }`;
  const { failures } = verdictsOn(new FailureSimulator(clusterOf(lacksFiles ? withoutFiles : text)), { kinds: ['array'] });
  const states = ['East', 'West'].map((site) => {
    const verdict = failures.get(`array SAN in ${site}`);
    if (verdict?.isFatal) return 'fatal';
    return verdict?.notTested.length === 0 ? 'survived' : 'not tested';
  });
  expect(states.join(', ')).toBe(expected);
});

describe('the question about the arbiter', () => {
  const design = (kind: string): Design =>
    designOf(`${rooms(mirror).replace('version', `must_survive = [${kind}]  version`)}server Judge { site = Gate }`);

  it.each([
    ['site', ['arbiter']],
    ['array', ['arbiter']],
    ['node', []],
  ])('for the loss of any %s: %j', (kind, expected) => {
    expect(answersOf(design(kind).cluster).ofSurvival.map(({ attribute }) => attribute)).toEqual(expected);
  });

  it.each([
    ['Gate', true],
    ['Judge', true],
    ['', true],
    ['West', false],
    ['none', false],
  ])('ends with the answer "%s", and the design survives: %s', (text, survives) => {
    const asked = design('site');
    const edits = present(answersOf(asked.cluster).ofSurvival[0])
      .map((question) => answerEdits(asked, { ...question, action: 'setValue', texts: [text] }))
      .flatMap((change) => ('edits' in change ? change.edits : []));
    expect(answersOf(editedDesign(asked, edits).cluster)).toMatchObject({ survives, ofSurvival: [] });
  });
});
