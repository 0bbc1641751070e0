/** Law 4 for the fields of the planning pages: whatever a saved answer depends on is in the design. */
// @module-tag slow

import { expect, it } from 'vitest';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { verifyRequired } from '../../src/analysis/tolerance/required';
import { blocks } from '../../src/language/schema/schema';
import { readDesign, type Design } from '../../src/model/design';
import { faultKinds } from '../../src/model/kinds';
import { capacitySummary } from '../../src/presentation/capacity/verdict';
import { clusterReport } from '../../src/presentation/report/content';
import { simulateForReport } from '../../src/presentation/report/report';
import { maintenanceSettingsOf, type MaintenanceSettings } from '../../src/model/maintenance';
import type { PlanAction, PlanValues } from '../../src/protocol/planning';
import { CapacityPlanner } from '../../src/server/features/capacity';
import { FailuresPlanner } from '../../src/server/features/failures';
import { MaintenancePlanner } from '../../src/server/features/maintenance';
import type { PlanActionContext } from '../../src/server/features/planner';
import { planAction } from '../../src/server/features/planning';
import { runToEnd } from '../../src/util/slices';
import { designOf, documentOf } from '../support/design';

const metro = (settings = '', gb = 40, networks = 'network LAN { speed = 10Gbps }'): string => `
cluster C { version = "2022"  ${settings}  quorum { witness = "account" } }
site N
site S
${networks}
${['N1', 'N2', 'S1', 'S2'].map((name) => `node ${name} { memory = 64GB  cores = 8  site = ${name[0]} }`).join('\n')}
storage A { kind = sas  site = N  nodes = [N1, N2] }
storage B { kind = sas  site = S  nodes = [S1, S2] }
disk D { storage = A  size = 2TB  shared_volume = true  volume "C:/ClusterStorage/D"  replica B }
${['X', 'Y', 'Z'].map((name) => `group ${name} { virtual_machine ${name} { memory = ${gb}GB  processors = 12  vhd "C:/ClusterStorage/D/${name}.vhdx" { size = 160GB } } }`).join('\n')}
`;

/** Returns the design after an action of a page. */
function edited(text: string, action: PlanAction, given?: number | readonly string[], values: PlanValues = {}): Design {
  let document = documentOf(text);
  const design = readDesign([document]);
  const edit: PlanActionContext['edit'] = (edits) => {
    document = edits
      .toSorted(
        ({ range: one }, { range: other }) =>
          one.start.line - other.start.line || one.start.character - other.start.character,
      )
      .reduceRight((one, { range, newText }) => one.change(range, newText), document);
    return { kind: 'edit', files: [] };
  };
  const planners = {
    failures: new FailuresPlanner(design),
    capacity: new CapacityPlanner(design),
    maintenance: new MaintenancePlanner(design),
  };
  const entered = typeof given === 'object' ? { typed: undefined, texts: given } : { typed: given };
  runToEnd(planAction(planners, action, { values, ...entered, document, edit }));
  return readDesign([document]);
}

function reportOf(design: Design) {
  return clusterReport(runToEnd(simulateForReport(design, [])));
}

const pageOf = (design: Design) => runToEnd(new CapacityPlanner(design).nodes.hosts({}));

it.each<readonly [PlanAction, number, string]>([
  ['setTolerance', 0, 'runs while no node fails'],
  ['setTolerance', 1, 'are enough, and the data needs 750 GB in each site'],
  ['setTolerance', 2, 'of memory to each node'],
  ['setGrowth', 20, 'needs 900 GB in each site'],
  ['setFreeSpace', 0, 'needs 600 GB in each site'],
  ['setPerCore', 1, 'Add 1 node of'],
])('after %s %d, page, side bar and report say "%s"', (action, typed, need) => {
  const design = edited(metro(), action, typed);
  const { title, detail } = pageOf(design).verdict;
  expect(`${title}. ${detail}`).toContain(need);
  expect(runToEnd(capacitySummary(design.cluster)).sentence).toContain(need);
  expect(JSON.stringify(reportOf(design).sections)).toContain(need);
});

it.each([metro(), metro('', 8), metro('must_survive = [node, witness]')])(
  'every choice of Must survive is stored (%#)',
  (text) => {
    const { tolerances } = pageOf(designOf(text)).form;
    for (const [index, { failures, kinds }] of tolerances.entries())
      expect(pageOf(edited(text, 'setTolerance', index)).form).toMatchObject({ failures, kinds, tolerances });
  },
);

it.each([
  ['', 40, false],
  ['must_survive = [node, site]', 40, true],
  ['must_survive = [site]  tolerates = 0', 40, true],
  ['must_survive = [node, site]  tolerates = 2', 8, false],
  ['must_survive = [disk]', 8, true],
])('verify and the verdict agree on "%s" with %d GB', (settings, gb, isRed) => {
  const design = designOf(metro(settings, gb));
  const choices = { failures: undefined, kinds: undefined, ordered: false };
  const { counterexamples } = runToEnd(verifyRequired(new FailureSimulator(design.cluster), choices));
  expect([counterexamples.length > 0, reportOf(design).mark === 'red']).toEqual([isRed, isRed]);
});

it('a failure that must be survived and is not tested makes the verdict amber', () => {
  const { mark, verdict } = reportOf(
    designOf(`${metro('must_survive = [site]  domain_controllers = [DC1, DC2]', 8).replace('[N1, N2]', '[N1, N2, X1]')}node X1 { memory = 64GB }
      server DC1 { site = N }  server DC2 { site = S }`),
  );
  expect([mark, verdict]).toEqual(['amber', 'C must survive the loss of site N or site S, which is not tested']);
});

it('must_survive takes every kind of failure', () => {
  expect(blocks.cluster.attributes.must_survive.words).toEqual(faultKinds);
});

it.each<[PlanAction, number | readonly string[], Partial<MaintenanceSettings>]>([
  ['setStart', ['8:05'], { start: '08:05' }],
  ['setStart', ['25:00'], { start: '22:00' }],
  ['setDuration', ['45 min'], { update_ms: 45 * 60_000 }],
  ['setOrder', ['S2', 'N1', 'S1', 'N2'], { order: ['S2', 'N1', 'S1', 'N2'] }],
  ['setMoveFirst', 1, { moveFirst: true }],
])('%s of Maintenance stores %j', (action, given, expected) => {
  expect(maintenanceSettingsOf(edited(metro('', 8), action, given).cluster)).toMatchObject(expected);
});

it('further virtual machines are written with the size that the page shows', () => {
  const { cluster } = edited(metro('', 8), 'addMachines', undefined, { vmMemory: 32, vmProcessors: 3 });
  expect(cluster.virtualMachines.get('new-1')?.values).toMatchObject({ memory: 32 * 1024 ** 3, processors: 3 });
});
