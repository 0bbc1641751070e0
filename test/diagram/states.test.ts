import { describe, expect, it } from 'vitest';
import { inputOfActions } from '../../src/cli/commands/common';
import type { Diagram, Shape } from '../../src/diagram/diagram';
import { stateLook } from '../../src/diagram/paint/states';
import type { Cluster } from '../../src/model/cluster';
import { sourceInRun } from '../../src/presentation/diagram-source';
import { historyOf } from '../../src/run/history';
import { inputOfScenario } from '../../src/run/input';
import { statusesAt } from '../../src/run/status/statuses';
import { subjectOf, type Run } from '../../src/run/trace';
import { simulate } from '../../src/simulation/simulate';
import { clusterOf } from '../support/design';
import { sampleOf } from '../support/sample';
import { twoSubnets } from '../support/two-subnets';
import { contains, diagramAfter, diagramOf, draw, shapeOf, stepsOf } from './draw';
import { examples, exampleText } from './examples';
import { threeNodes } from './three-nodes';

const isGreen = ({ state }: Shape): boolean => stateLook(state)?.glyph === 'online';
const isRed = ({ state }: Shape): boolean => stateLook(state)?.glyph === 'failed';

/** The scenarios of a design, and the failure of its first node, storage, site and rack. */
function runsOf(cluster: Cluster): readonly Run[] {
  const first = [cluster.nodes, cluster.storages, cluster.sites, cluster.racks].flatMap(({ all }) => all[0] ?? []);
  return [
    ...cluster.scenarios.all.map(inputOfScenario),
    ...first.map(({ kind, name }) => inputOfActions([`0s fail ${kind} "${name}"`], '--at')),
  ].map((input) => simulate(cluster, input));
}

/** Green shapes inside failed hardware, and green shapes whose only need has failed. */
function wronglyGreen({ shapes }: Diagram): readonly string[] {
  const failed = shapes.filter(
    (one) => isRed(one) && ['node', 'storage', 'site', 'rack', 'network'].includes(one.kind),
  );
  const isOn = (shape: Shape, hardware: Shape): boolean =>
    (contains(hardware, shape) && shape.isReference !== true) ||
    shape.accessibleName.endsWith(`needs ${hardware.name}`);
  return shapes.filter((one) => isGreen(one) && failed.some((hardware) => isOn(one, hardware))).map(({ id }) => id);
}

describe.each(sampleOf(examples))('the diagrams of %s', (name) => {
  const cluster = clusterOf(exampleText(name));

  it('show nothing green on failed hardware, and no queue at the end', async () => {
    const wrong: string[] = [];
    for (const run of runsOf(cluster)) {
      const { events } = run;
      // The first instants of a run, when the cluster has not noticed yet, and its end.
      const instants = events.filter(({ time_ms }, index) => events[index + 1]?.time_ms !== time_ms);
      for (const { id: step } of new Set([...instants.slice(0, 2), ...instants.slice(-1)])) {
        const source = sourceInRun(cluster, [], run, { step, state: historyOf(run).at(step) });
        for (const view of ['overview', 'dependencies', 'storage', 'network'] as const) {
          const diagram = await draw(source, { view });
          const queued = diagram.shapes.filter(({ state }) => stateLook(state)?.glyph === 'queued');
          const ids = [...wronglyGreen(diagram), ...(step === events.length ? queued.map(({ id }) => id) : [])];
          wrong.push(...ids.map((id) => `${events[0]?.text ?? ''}, step ${step}, ${view}: ${id}`));
        }
      }
    }
    expect(wrong).toEqual([]);
  }, 120_000);
});

const tooFull = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 32GB }
node B { memory = 32GB }
group One { owner = A  virtual_machine One { memory = 20GB } }
group Two { owner = B  virtual_machine Two { memory = 20GB } }`;

describe('the state of a role', () => {
  it('does not depend on findings', async () => {
    const broken = exampleText('three-node-lab').replace('priority = low', 'priority = lowest');
    const diagram = await diagramOf(broken, { view: 'overview' });
    expect(shapeOf(diagram, 'resource:BUILD-01')).toMatchObject({ state: 'online', findings: { severity: 'error' } });
    expect(diagram.sentence.lead).toBe('4 roles run on 3 nodes');
  });

  it.each([
    [['0s fail node A'], 'stays_down', 'queued'],
    [['0s fail node A', '1h repair node A'], 'queued', 'stays_down'],
  ])('after %j is %s for lack of memory, and never %s', async (actions, shown, never) => {
    const diagrams = await Promise.all(stepsOf(tooFull, actions).map((step) => draw(step, { view: 'overview' })));
    const states = diagrams.map((diagram) => shapeOf(diagram, 'resource:One').state);
    expect(states).toContain(shown);
    expect(states).not.toContain(never);
  });
});

describe('the folded cards below the nodes', () => {
  it.each([
    ['0s fail storage SAN1', 'witness', 'failed'],
    ['0s fail node HostA', 'storage', 'online'],
  ])('right after “%s” show the %s as %s', async (action, kind, state) => {
    const steps = stepsOf(exampleText('two-nodes-2008'), [action]);
    const diagrams = await Promise.all(steps.slice(0, 12).map((step) => draw(step, { view: 'overview', height: 100 })));
    const states = diagrams.flatMap(({ shapes }) => shapes.filter((one) => one.kind === kind).map((one) => one.state));
    expect(states.at(-1)).toBe(state);
  });
});

describe('the votes', () => {
  const lab = exampleText('three-node-lab');
  const lost = ['0s fail node LAB-01', '0s fail node LAB-02', '0s fail witness'];

  it.each([
    [exampleText('guests'), ['0s fail node APP-HV1'], 'now 3 of 3 votes'],
    [threeNodes, ['0s fail node A'], 'now 3 of 3 votes'],
    [lab, [...lost, '10m force quorum on node LAB-03'], 'forced quorum'],
  ])('say why they differ from the design, case %#', async (text, actions, expected) => {
    const { shapes } = await diagramAfter(text, actions, { view: 'overview' });
    expect(shapes.find(({ kind }) => kind === 'witness')?.accessibleName).toContain(expected);
  });
});

describe('what is lost with a disk or its storage', () => {
  it('includes the mount points of that disk in Storage', async () => {
    const diagram = await diagramAfter(twoSubnets, ['0s fail disk Root'], { view: 'storage' });
    expect(shapeOf(diagram, 'disk:Data').state).toBe('stays_down');
  });

  it('includes a disk witness before the cluster has noticed', () => {
    const cluster = clusterOf(`cluster C { version = "2022"  quorum { witness = Q } }
      network LAN
      network Paths { role = none }
      node A { memory = 8GB }
      node B { memory = 8GB }
      storage SAN { kind = iscsi  networks = [Paths] }
      disk Q { storage = SAN  size = 1GB }`);
    const run = simulate(cluster, inputOfActions(['0s fail network Paths'], 'test'));
    const step = run.events.find(({ subject, to }) => subject.name === 'Paths' && to === 'down')?.id;
    expect(statusesAt(cluster, run, step).of(subjectOf('witness', 'Q'))?.state).toBe('unreachable');
  });
});
