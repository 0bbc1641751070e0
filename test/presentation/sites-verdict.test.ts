import { describe, expect, it } from 'vitest';
import { findCutSets } from '../../src/analysis/availability/cut-sets';
import { possibleFaults } from '../../src/analysis/failures/faults';
import { SurvivalProof } from '../../src/analysis/failures/proof';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { planMaintenance } from '../../src/analysis/maintenance/planner';
import { simulationFindings } from '../../src/analysis/rules/rules';
import { designFailures, listSingleFaults } from '../../src/analysis/tolerance/single-faults';
import { verifyTolerance } from '../../src/analysis/tolerance/verify';
import { layOut } from '../../src/cli/terminal/layout';
import type { FaultKind } from '../../src/model/kinds';
import { designAssumptions } from '../../src/presentation/assumptions';
import { failuresPage, analyzeDesign } from '../../src/presentation/grid/page';
import { maintenanceText } from '../../src/presentation/maintenance/text';
import { failureVerdicts } from '../../src/presentation/side-bar/verdicts';
import { singleFaultRows, verdictOnFailures } from '../../src/presentation/tolerance/single-faults';
import { verificationText, verifyVerdict } from '../../src/presentation/tolerance/text';
import { runToEnd } from '../../src/util/slices';
import { wordsOf } from '../checks/support';
import { machineOn, stretched } from '../simulation/infrastructure-designs';
import { clusterOf, designOf } from '../support/design';
import { cellIn, gridViewOf } from '../support/grid';

const sql = `cluster SQL { version = "2025"  quorum { witness = "account" } }
site London
site Leeds
defaults { node { memory = 256GB } }
node DB1 { site = London }
node DB2 { site = London }
node DR { site = Leeds  node_weight = 0 }
group Sales { owner = DB1  availability_group AG { replica DB1  replica DB2  replica DR { mode = asynchronous } } }`;

/** Two nodes in each site, and a storage in West. */
const wide = (
  settings: string,
): string => String.raw`cluster Wide { version = "2022"  ${settings}  quorum { witness = "\\FILES\Witness" } }
site East
site West
defaults { node { memory = 128GB } }
node E1 { site = East }
node E2 { site = East }
node W1 { site = West }
node W2 { site = West }
storage SAN { site = West }
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
${machineOn('APP', 'W1')}`;

const replicated = stretched.replace('network LAN\n', '');

const withSingleArray = String.raw`${replicated}storage Old { site = South }
disk CSV3 { storage = Old  shared_volume = true  volume "C:\ClusterStorage\Volume3" }
${machineOn('Legacy', 'S1', '8GB', '', 3)}`;

function answersOf(design: string) {
  const cluster = clusterOf(design);
  const simulator = new FailureSimulator(cluster);
  const failures = runToEnd(designFailures(simulator));
  const verdict = verdictOnFailures(cluster, failures);
  return {
    verdict,
    rows: singleFaultRows(cluster, failures),
    sideBar: failureVerdicts(cluster, failures, () => false),
  };
}

describe('the verdict on a design with sites', () => {
  // prettier-ignore
  it.each([
    ['an availability group', sql, 'Survives any one node. The loss of London needs an administrator'],
    ['an asynchronous replica', replicated, 'Survives any one node. 3 other failures need an administrator'],
    ['a storage that nothing replaces', withSingleArray, 'Survives any one node, but not the loss of Old or 4 other failures'],
  ])('is the same on the page and in the side bar: %s', (_, design, headline) => {
    const { verdict, sideBar } = answersOf(design);
    const page = failuresPage(runToEnd(analyzeDesign(designOf(design))), []);
    expect(verdict).toMatchObject({ mark: 'amber', headline });
    expect(page).toMatchObject({ verdict: { title: headline }, remarks: verdict.sentence });
    expect(sideBar[0]?.detail).toContain(headline);
  });

  it('says what can cost data, also if another failure is worse', () => {
    expect(answersOf(withSingleArray).verdict.sentence).toMatch(
      /^If Old fails.*; the loss of NorthSAN.* can cost data\.$/,
    );
  });

  it('is short in the side bar', () => {
    expect(answersOf(sql).sideBar[0]).toMatchObject({
      label: 'Survives any one node',
      tone: 'warning',
      detail: expect.stringContaining('London needs an administrator') as string,
    });
  });

  // prettier-ignore
  it.each([
    [sql, 'London', 'Sales stays down: manual steps recover it, data may be lost', true],
    [sql, 'Leeds', 'No outage; the replica on DR falls behind', false],
    [sql, 'Link of the sites', 'No outage; the replica on DR falls behind', false],
    [wide('witness_site = West'), 'Link of the sites', 'No outage', false],
    [wide(''), 'Link of the sites', 'APP stays down (if East keeps quorum)', false],
    [wide('witness_site = West'), 'West', 'APP stays down', false],
    [wide('witness_site = East'), 'East', 'APP stays down: manual steps recover it', true],
    [`${wide('witness_site = West')}\nsite North`, 'Link East to North', 'No outage', false],
  ].map(([design, ...rest]) => [...rest, design] as [string, string, boolean, string]))('has the row %s: %s', (label, text, needsAdministrator, design) => {
    expect(answersOf(design).rows.find((row) => row.label === label)).toMatchObject({ text, needsAdministrator });
  });

  it('says in the grid which failures need an administrator', () => {
    const { downtime, dataLoss } = cellIn(gridViewOf(sql), 'Sales', 'London');
    expect([downtime.tone, dataLoss.text]).toEqual(['amber', '?']);
    expect(downtime.sentence).toContain('manual steps');
  });

  it.each<[readonly FaultKind[], string | undefined]>([
    [['node'], 'node,witness,site,link'],
    [['link', 'node'], 'link,node,witness,site'],
    [['site', 'link'], 'site,link,node,witness'],
    [['site', 'link', 'node', 'witness'], undefined],
  ])('says what verify leaves out with the kinds %s', (kinds, sentence) => {
    const simulator = new FailureSimulator(clusterOf(sql));
    const verification = runToEnd(verifyTolerance(simulator, { failures: 1, kinds, ordered: false }));
    const verified = { verification, questions: [] };
    const text = verificationText(simulator, verified, verifyVerdict(simulator.cluster, verified), 'a');
    expect(/--kinds (.*)\./.exec(layOut(text))?.[1]).toBe(sentence);
  });

  it.each([
    ['', true],
    ['witness_site = West', false],
  ])('names a link after whose loss either site can keep quorum (%s)', (settings, isNamed) => {
    const texts = designAssumptions(clusterOf(wide(settings)), ['link']).map(({ text }) => text);
    expect(texts.some((text) => text.includes('either site can keep quorum'))).toBe(isNamed);
  });
});

describe('a link after whose loss either site can keep quorum', () => {
  const [east, west] = [
    'node E1 { site = East }\nnode E2 { site = East }\n',
    'node W1 { site = West }\nnode W2 { site = West }\n',
  ];
  const designs = ['East', 'West'].flatMap((home) =>
    [east + west, west + east].flatMap((nodes) =>
      ['', 'site North\nnode N1 { site = North }\n'].map((third) => ({
        other: home === 'East' ? 'West' : 'East',
        design: wide('')
          .replace(east + west, nodes + third)
          .replace('SAN { site = West }', `SAN { site = ${home}  nodes = [${home[0]}1, ${home[0]}2] }`)
          .replace(/owner = W1/, `owner = ${home[0]}1`),
        home,
        nodes: (nodes + third).match(/\w\d/g)?.join(),
      })),
    ),
  );

  it.each(designs)('has the worse outcome: storage in $home, nodes $nodes', ({ design, home, other }) => {
    const simulator = new FailureSimulator(clusterOf(design));
    const text = `disconnect site ${other} from site ${home}`;
    for (const ordered of [false, true]) {
      const { counterexamples } = runToEnd(verifyTolerance(simulator, { failures: 1, kinds: ['link'], ordered }));
      expect(counterexamples[0]?.actions).toMatchObject([{ text }]);
    }
    const { results } = runToEnd(listSingleFaults(simulator, ['link']));
    expect(results[0]).toMatchObject({
      actions: [{ text }],
      continuingSite: other,
      lost: [{ service: { name: 'APP' } }],
    });
  });

  it('is a cut set of the services in both sites', () => {
    const simulator = new FailureSimulator(
      clusterOf(String.raw`${wide('')}
storage Near { site = East }
disk CSV2 { storage = Near  shared_volume = true  volume "C:\ClusterStorage\Volume2" }
${machineOn('WEB', 'E1', '8GB', '', 2)}`),
    );
    for (const name of ['APP', 'WEB']) {
      const request = { of: { kind: 'virtual_machine', name }, order: 1, kinds: ['link'] } as const;
      expect(runToEnd(findCutSets(simulator, request)).sets).toHaveLength(1);
    }
  });
});

describe('what a verdict leaves out', () => {
  it('includes where virtual machines are that name no files', () => {
    const design = wide('witness_site = West').replace(
      /^group .*/ms,
      'group APP { virtual_machine APP { memory = 8GB } }',
    );
    expect(designAssumptions(clusterOf(design), ['storage']).map(({ text }) => text)).toEqual([
      'APP names no files, so it counts as on CSV1.',
    ]);
  });

  it('is named in a maintenance plan', () => {
    const cluster = clusterOf(wide(''));
    const plan = runToEnd(planMaintenance(cluster, { order: undefined, update_ms: 60_000 }));
    expect(layOut(maintenanceText(cluster, { plan, questions: [] }))).toContain(
      'Only nodes are tried as a second failure.',
    );
  });

  it.each(
    [
      [sql, 'No node outside it has a vote'],
      [wide('witness_site = West'), 'APP stays down. It also fails with site West.'],
      [wide('').replace('E2 { site = East }', 'E2'), 'Node E2 has no site'],
    ].map(([design = '', text = '']) => [text, design]),
  )('is a finding: %s', (text, design) => {
    const findings = runToEnd(simulationFindings(designOf(design), []));
    expect(findings.map(wordsOf).join('\n')).toContain(text);
  });
});

describe('the shortcuts', () => {
  const simulator = new FailureSimulator(clusterOf(wide('witness_site = East')));

  it('prove nothing about a link', () => {
    const [proof] = SurvivalProof.fromStarts(simulator) ?? [];
    const isProved = (kind: FaultKind) => proof?.addsNoLoss(possibleFaults(simulator.cluster, [kind]).slice(0, 1));
    expect([isProved('node'), isProved('link')]).toEqual([true, false]);
  });

  it('leave a link among the cut sets', () => {
    const of = { kind: 'virtual_machine', name: 'APP' } as const;
    const { sets } = runToEnd(findCutSets(simulator, { of, order: 1, kinds: ['witness', 'link'] }));
    expect(sets).toMatchObject([[{ kind: 'link', name: 'East to West' }]]);
  });
});
